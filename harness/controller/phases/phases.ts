// What a test does, from its warm-up to its final reads. Clients keep working throughout, so damage from one phase can be
// observed in the next.

import { type OpGenerator, pipe } from '../../generator/generator.ts';
import { concat, phases } from '../../generator/order.ts';
import { during } from '../../generator/parallel.ts';
import { none } from '../../generator/sources.ts';
import { onNemesis } from '../../generator/threads.ts';
import { closingLapsOf, traffic } from './client-traffic.ts';
import { begin, calm, firstFailover, healing, mainPhase, waitingForStore } from './fault-script.ts';
import { endingEarly, thenFinalReads, thenQuietTime, thenReadBack, thenScriptReads } from './final-phase.ts';
import type { ScheduleOptions } from './schedule-options.ts';
import { warmUp } from './warm-up.ts';

export function runPhases(test: ScheduleOptions): OpGenerator {
  if (test.executor?.replaces === 'run') return test.executor.generator;
  const course = concat(
    // The last, empty phase waits for the call before it.
    onNemesis(phases(begin('warm-up'), warmUp(test), begin('main'), firstFailover(test), none)),
    mainPhase(test),
    onNemesis(phases(...healing(test), calm(test))),
  );
  const nemesis = concat(pipe(course, ...waitingForStore(test)), closingLapsOf(test));
  return pipe(
    during(nemesis, traffic(test.workload.generator, test)),
    thenFinalReads(test),
    thenScriptReads(test),
    thenQuietTime(test),
    ...endingEarly(test),
    thenReadBack(test),
  );
}
