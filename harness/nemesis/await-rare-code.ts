// Chooses the target `rare-code`: the next node that reaches code which seldom runs. The fault then hits it inside that code.

import type { NodeName } from '../core/environment.ts';
import type { Random } from '../core/random.ts';
import { rareCodeTarget } from '../core/rare-code.ts';
import { elapsedMs } from '../core/time/clock.ts';
import type { FaultContext } from './fault-context.ts';
import type { FaultTargets } from './fault-targets.ts';
import { parseRoleTarget } from './roles/role-target.ts';
import { chooseTargets, preferring, type Targets } from './targets.ts';

/** Rare functions come in bursts of up to this many. Each order of magnitude is equally likely, so short bursts get hit too. */
const maxPlaces = 64;
/** No other fault can begin or end during the wait. */
const maxWaitMs = 1_500;

/** Watching for rare code costs CPU time, so only these runs do it. */
export function needsRareCode(faults: readonly string[], faultTargets: FaultTargets = {}): boolean {
  const targets = Object.values(faultTargets).flat();
  return (
    faults.includes('slow-thread') ||
    targets.some((value) => (parseRoleTarget(value)?.target ?? value) === rareCodeTarget)
  );
}

export async function awaitRareCode(
  { simulator: { rareCode }, timer, pace }: FaultContext,
  nodes: readonly NodeName[],
  random: Random,
  isEligible: (node: NodeName) => boolean,
): Promise<Targets> {
  const startedAt = timer.now();
  const count = Math.floor(maxPlaces ** (random.next() ** 2));
  const halfMs = Math.min(pace.intervalMs, maxWaitMs) / 2;
  const candidates = preferring(isEligible, nodes);
  // Where rare code is scarce, the next place will do.
  const caught =
    (await rareCode?.awaitPlace(candidates, count, halfMs)) ??
    (await rareCode?.awaitPlace(candidates, 1, halfMs));
  const waitedMs = elapsedMs(timer, startedAt);
  if (caught !== undefined) return { nodes: [caught.node], reached: caught.place, waitedMs };
  const note = 'no node reached rare code, so a random node was chosen';
  return { ...chooseTargets('one', nodes, [], random, isEligible), note, waitedMs };
}
