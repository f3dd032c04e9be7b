// What a test does, from its warm-up to its final reads. Clients keep working throughout, so damage from one phase can be
// observed in the next.

import { type OpGenerator, pipe } from '../../generator/generator.ts';
import { concat, phases } from '../../generator/order.ts';
import { during } from '../../generator/parallel.ts';
import { onNemesis } from '../../generator/threads.ts';
import { sleep } from '../../generator/timing.ts';
import { closingLapsOf, traffic } from './client-traffic.ts';
import { begin, calm, firstFailover, healing, injectFaults, waitingForStore } from './fault-script.ts';
import { endingEarly, thenFinalReads, thenQuietTime, thenReadBack } from './final-phase.ts';
import type { ScheduleOptions } from './schedule-options.ts';

export function runPhases(test: ScheduleOptions): OpGenerator {
  const script = phases(
    begin('warm-up'),
    sleep(test.warmUpMs),
    begin('main'),
    firstFailover(test),
    injectFaults(test),
    ...healing(test),
    calm(test),
  );
  const nemesis = concat(pipe(script, onNemesis, ...waitingForStore(test)), closingLapsOf(test));
  return pipe(
    during(nemesis, traffic(test.workload.generator, test)),
    thenFinalReads(test),
    thenQuietTime(test),
    ...endingEarly(test),
    thenReadBack(test),
  );
}
