// A lull gives a node that is cut off the time to campaign. Some end as that node stores its new term on a slow disk, so that its
// peers' messages arrive in the middle of that step.

import type { Random } from '../../core/random.ts';
import type { StepWatch } from '../../core/step-watch.ts';
import type { OpGenerator } from '../../generator/generator.ts';
import { phases } from '../../generator/order.ts';
import { sequence } from '../../generator/sources.ts';
import { sleep } from '../../generator/timing.ts';
import { type Arsenal, nodesAway, replace, type Strike } from './strikes.ts';
import { afterDiskCall } from './waits.ts';

export interface LullOptions extends Pick<Arsenal, 'nodes' | 'faults'> {
  readonly electionMs: number;
  readonly steps: StepWatch | undefined;
}

/** In elections. */
const lengths = { min: 0.3, max: 1.4 };
const slowDiskShare = 2 / 3;

/** `then` gets what is still in force. */
export function afterLull(
  { nodes, faults, electionMs, steps }: LullOptions,
  strike: Strike,
  random: Random,
  then: (last: Strike) => OpGenerator,
): OpGenerator {
  const pause = sleep(Math.ceil(lengths.min * electionMs));
  const restMs = Math.ceil((lengths.max - lengths.min) * electionMs);
  const [node] = strike.stopped ? [] : nodesAway(nodes, strike);
  const slowsDisk = faults.includes('slow-disk') && random.next() < slowDiskShare;
  if (!slowsDisk || steps === undefined || node === undefined)
    return phases(pause, sleep(random.integer(restMs)), then(strike));

  const heal = replace(strike, {});
  const speedUp = sequence([{ f: 'speed-up-disk' }]);
  return phases(
    pause,
    sequence([{ f: 'slow-down-disk', value: [node] }]),
    afterDiskCall(steps, node, restMs, (step) =>
      step === undefined
        ? phases(speedUp, then(strike))
        : phases(sleep(1), sequence(heal.calls), pause, speedUp, pause, then(heal)),
    ),
  );
}
