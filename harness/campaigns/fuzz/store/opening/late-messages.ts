// One node after another gets its messages late. Nodes then give up on requests that still arrive, get answers that they no longer
// expect, and get a retry before its original.

import { aimAt, type OpeningSearch } from './aims.ts';
import { leaderlessLoad, repeated, type Script, type Step, strike } from './parts.ts';

/** The store's timeout is not known. A delay must often end after it, but before the store gives up on the call. */
const durationsMs = [300, 600, 300, 1_200, 600, 300, 2_400];
const restMs = 100;

export function lateMessages(maxRounds: number): (search: OpeningSearch) => Script {
  return (search) => {
    const { nodeNames, isLeaderless } = search;
    const delay = (round: number): readonly Step[] => {
      const node = nodeNames[round % nodeNames.length] as string;
      const aim = aimAt(search, 'long-delay', [[node], nodeNames.filter((other) => other !== node)]);
      return aim === undefined
        ? []
        : [...strike(aim, durationsMs[round % durationsMs.length] as number), restMs];
    };
    const steps = delay(0).length === 0 ? [] : repeated(search, delay, maxRounds);
    if (isLeaderless === true) return { steps, ...leaderlessLoad };
    return {
      steps,
      workloads: ['register', 'kv'],
      minRate: 60,
      opTimeoutMs: 2_000,
      hasSmallThresholds: true,
    };
  };
}
