// The steps that end a run. Each wraps all that comes before it, since most need the earlier events.

import { recheckMark } from '../../../checkers/actions/steps.ts';
import { finalTimeoutMark } from '../../../checkers/faults/final-timeout.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { exhausted, type OpGenerator, pipe, type Wrapper, wrapper } from '../../generator/generator.ts';
import { markedAs } from '../../generator/marks.ts';
import { informed, phases } from '../../generator/order.ts';
import { during } from '../../generator/parallel.ts';
import { deferred, none } from '../../generator/sources.ts';
import { onClients, onNemesis } from '../../generator/threads.ts';
import { delay, sleep, timeLimit } from '../../generator/timing.ts';
import { closingLapsOf, traffic } from './client-traffic.ts';
import { endingIfSilent } from './end-on-stall.ts';
import { begin, healing } from './fault-script.ts';
import { withLastLook } from './last-look.ts';
import { retryingReads } from './retry-reads.ts';
import type { ScheduleOptions } from './schedule-options.ts';

/** The time in which a deposed leader that is connected again learns of its successor, and gets its writes. */
const stepDownMs = 2_000;

export function thenFinalReads(test: ScheduleOptions): Wrapper {
  const { finalGenerator = none, finalSeesAll } = test.workload;
  const then = finalSeesAll === true ? informed : phases;
  return (earlier) =>
    then(phases(earlier, onNemesis(begin('final'))), withinFinalTimeout(finalGenerator, test));
}

/** A scenario's keys get final reads too. */
export function thenScriptReads(test: ScheduleOptions): Wrapper {
  const { executor, finalReadsOfScript } = test;
  if (executor === undefined || finalReadsOfScript === undefined) return (earlier) => earlier;
  const reads = pipe(
    deferred(() => finalReadsOfScript(executor.keys(), finalTimeoutMs(test))),
    whileSucceeding(() => finalTimeoutMs(test)),
  );
  return (earlier) => phases(earlier, finalCalls(reads));
}

/** After a time without calls, the workload checks again, and makes another lap. */
export function thenQuietTime(test: ScheduleOptions): Wrapper {
  const { recheck, lapGenerator } = test.workload;
  return (earlier) => {
    if (recheck === undefined) return earlier;
    const quiet = phases(earlier, sleep(recheck.quietTimeMs), onNemesis(begin(recheckMark)));
    const rechecked = informed(quiet, withinFinalTimeout(recheck.generator, test));
    if (lapGenerator === undefined || test.isStalled !== undefined) return rechecked;
    return informed(rechecked, during(closingLapsOf(test), traffic(lapGenerator, test)));
  };
}

/** The wrappers that cut a run short if the store is down, or has missed a write. */
export function endingEarly(test: ScheduleOptions): readonly Wrapper[] {
  const { stopOnCrash, doubtedKey, finalMs } = test;
  const { finalReadsOf } = test.workload;
  const endings = stopOnCrash === true ? [endingIfSilent] : [];
  if (doubtedKey === undefined || finalReadsOf === undefined) return endings;
  const heal = onNemesis(phases(...healing(test), sleep(stepDownMs), begin('final')));
  const lookAt = (keys: readonly string[]) =>
    phases(heal, finalCalls(pipe(phases(...keys.map(finalReadsOf)), timeLimit(finalMs))));
  return [...endings, withLastLook(doubtedKey, lookAt)];
}

export function thenReadBack(test: ScheduleOptions): Wrapper {
  const { workload, rate, stopOnCrash, failedReads = () => [], recoveryTimeoutMs = 0, extraMs } = test;
  const { readBacks = [], closingGenerator } = workload;
  if (closingGenerator) return (earlier) => informed(earlier, finalCalls(closingGenerator));
  const rounds = [
    ...readBacks.map(({ reads, copies = 1 }) =>
      pipe(
        reads,
        delay(1000 / rate / copies),
        whileSucceeding(() => finalTimeoutMs(test)),
      ),
    ),
    pipe(
      deferred(() => retryingReads(failedReads())),
      whileSucceeding(() => recoveryTimeoutMs + (extraMs?.() ?? 0)),
    ),
  ];
  return (earlier) => {
    const whole = rounds.reduce((before, calls) => informed(before, finalCalls(calls)), earlier);
    return stopOnCrash === true ? endingIfSilent(whole) : whole;
  };
}

/** Ends once no call has succeeded for this long. */
function whileSucceeding(timeoutMs: () => number): Wrapper {
  return wrapper<number | undefined>(undefined, {
    next(self, context) {
      const since = self.state ?? context.time;
      if (context.time >= since + timeoutMs() * nanosPerMs) return exhausted;
      return self.pass(self.inner.next(context), since);
    },
    track: (since, { type, time }) => (since !== undefined && type === 'ok' ? time : since),
  });
}

function finalTimeoutMs({ finalMs, extraMs }: ScheduleOptions): number {
  return finalMs + (extraMs?.() ?? 0);
}

function withinFinalTimeout(calls: OpGenerator, test: ScheduleOptions): OpGenerator {
  const { finalTimeLimit = timeLimit } = test.workload;
  const onTimeout = onNemesis(begin(finalTimeoutMark));
  return pipe(
    finalCalls(calls),
    finalTimeLimit(() => finalTimeoutMs(test), onTimeout),
  );
}

function finalCalls(calls: OpGenerator): OpGenerator {
  return pipe(calls, onClients, markedAs('final'));
}
