// The pace of the clients' calls while the nemesis works.

import { clientNodes } from '../../core/roles.ts';
import { adds } from '../../facts/additions.ts';
import { startSearch } from '../../facts/large-values/size-search.ts';
import { type OpGenerator, pending, pipe, type Wrapper, wrapper } from '../../generator/generator.ts';
import { none } from '../../generator/sources.ts';
import { onClients, onNemesis } from '../../generator/threads.ts';
import { stagger } from '../../generator/timing.ts';
import { quietDuringOutages } from '../../nemesis/outages.ts';
import { pacedByStorms } from '../../nemesis/storm/storm-clients.ts';
import { backingOff } from './back-off.ts';
import { closingLaps, inLaps } from './laps.ts';
import { withLargeWrites } from './large-writes.ts';
import { markingFailover } from './mark-failover.ts';
import { quietInWaits } from './quiet-waits.ts';
import type { ScheduleOptions } from './schedule-options.ts';

export function traffic(calls: OpGenerator, test: ScheduleOptions): OpGenerator {
  const { lap, isStalled, warmUpMs, outages, faults, executor, failoverTimeoutMs = 0 } = test;
  const { progressCalls: writes } = test.workload;
  const paced = paceOf(test);
  const lapOpensAtMs = lap && isStalled === undefined ? Math.max(0, warmUpMs - lap.lengthMs) : undefined;
  const sizeSearch = startSearch(test);
  const wrappers = [
    withoutLateAnswers,
    onClients,
    lap ? inLaps(lap, paced, lapOpensAtMs) : paced,
    outages && quietDuringOutages(faults.map(({ band }) => band)),
    test.restraint,
    lap && backingOff,
    writes && adds(test, 'quiet-waits') ? quietInWaits({ nodes: test.nodes, writes }) : undefined,
    failoverTimeoutMs > 0 ? markingFailover : undefined,
    sizeSearch && withLargeWrites(sizeSearch),
    executor && unless(() => executor.holdsWorkload()),
  ];
  return pipe(calls, ...wrappers.filter((each) => each !== undefined));
}

/** A workload gets one completion for each call, which for a replaced client is a timeout. */
export const withoutLateAnswers: Wrapper = wrapper(undefined, {
  next: (self, context) => self.pass(self.inner.next(context)),
  update(self, context, event) {
    const isLate =
      event.type === 'ok' && context.processOf(context.threadOf(event.process)) !== event.process;
    return isLate ? self : self.around(self.inner.update(context, event));
  },
});

function unless(isHeld: () => boolean): Wrapper {
  return wrapper(undefined, {
    next: (self, context) => (isHeld() ? pending(self, Infinity) : self.pass(self.inner.next(context))),
  });
}

function paceOf(test: ScheduleOptions): Wrapper {
  const { rate, nodes, faults, workload } = test;
  const stream = test.stream.fork('stagger');
  return faults.some(({ takeover }) => takeover !== undefined)
    ? pacedByStorms({ rate, stream, nodes, servers: clientNodes(test), readOf: workload.readOf })
    : stagger(1000 / rate, stream);
}

/** The nemesis's calls during which `traffic` makes closing laps. */
export function closingLapsOf({ lap, isStalled }: ScheduleOptions): OpGenerator {
  const self: OpGenerator = {
    next: (context) =>
      (lap === undefined || isStalled?.() === false ? none : onNemesis(closingLaps)).next(context),
    update: () => self,
  };
  return self;
}
