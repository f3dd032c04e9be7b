// Each client's last call at the end of a run, which shows the final state on each node.

import type { Call } from '../checkers/history/operation.ts';
import { onUpdate, untilOk } from '../harness/generator/feedback.ts';
import { type OpGenerator, pipe } from '../harness/generator/generator.ts';
import { limit } from '../harness/generator/order.ts';
import { repeat } from '../harness/generator/sources.ts';
import { eachThread } from '../harness/generator/threads.ts';
import { delay, timeLimit } from '../harness/generator/timing.ts';

/** So that a node that is still starting is not flooded with requests. */
const pauseMs = 100;
/** Five seconds of refusals. A slow node does not reach this number. */
const maxTries = 50;
/** How long the other clients keep trying once one has a result, since followers in some stores reject all reads. */
const othersMs = 1_000;

/** Each client makes the call until it succeeds. */
export function answerOfEachClient(call: Call): OpGenerator {
  return pipe(
    eachThread(pipe(repeat(call), delay(pauseMs), limit(maxTries), untilOk)),
    onUpdate((rest, _context, { type }) => (type === 'ok' ? pipe(rest, timeLimit(othersMs)) : rest)),
  );
}
