// The part of the opening whose clients write only after a read has succeeded. A wait for a write is thus a wait for such a read too.

import { type Conditions, stormFault } from '../../../../facts/storm-conditions.ts';
import { awaitWriteCall } from '../../../../nemesis/await-write.ts';
import { electionMsOf } from '../draw-load.ts';
import { affordableElections } from '../storm-trial.ts';
import { stormFaults } from '../trial-themes.ts';
import { aimAt, atAll, firstAim, type OpeningSearch } from './aims.ts';
import { awaitMajority, type Script, type Step, strike } from './parts.ts';

/** At `minRate`, long enough for about a hundred writes, one of which may trigger a snapshot. */
const singleWritesMs = 6_000;
const minRate = 40;
/** Long enough for the last write to reach every follower, and shorter than the pause before the next. */
const replicationMs = 25;
/** Long enough for the old leader to answer the read that follows its successor's write. */
const staleReadMs = 100;
/** A lease often runs out before the new leader has written, so a store gets as many cuts as its cost allows. */
const linkCuts = { min: 3, max: 6, perAffordableElection: 1 / 10 };

export function idleReads(search: OpeningSearch): Script {
  const hasRegister = search.workloads.some(({ name }) => name === 'register');
  if (!hasRegister || search.roles.length > 1 || stormFaults(search).length === 0) return { steps: [] };
  const snapshot = strike(aimAt(search, 'snapshot', 'all'));
  const affordable = Math.floor(linkCuts.perAffordableElection * affordableElections(search));
  const length = Math.min(linkCuts.max, Math.max(linkCuts.min, affordable));
  const cuts = Array.from({ length }, () => cutLeaderLink(search));
  const restart = strike(firstAim(search, ['kill', 'power'], atAll));
  // Each gets a storm of its own, since the next could repair what it has broken.
  const storms = [[singleWritesMs, ...snapshot], ...cuts, restart].filter((steps) => steps.length > 0);
  return {
    steps: storms.flatMap((steps) => inTurns(search, steps)),
    onlyWorkload: 'register',
    hasSmallThresholds: true,
    minRate,
  };
}

/** The writes after the storm show whether only reads were stuck. */
function inTurns(search: OpeningSearch, steps: readonly Step[]): readonly Step[] {
  const conditions: Conditions = { electionMs: electionMsOf(search), clients: 'turns' };
  const storm = { entry: stormFault, value: conditions };
  return [{ inject: storm }, awaitWriteCall, ...steps, awaitMajority, { heal: storm }, awaitMajority];
}

function cutLeaderLink(search: OpeningSearch): readonly Step[] {
  const aim = aimAt(search, 'partition', 'leader-link');
  if (aim === undefined) return [];
  const cut: readonly Step[] = [{ inject: aim }, awaitWriteCall, staleReadMs, { heal: aim }];
  // Writes from before the storm must be over. Without pre-votes, the heal may bring another election.
  return [awaitWriteCall, replicationMs, ...cut, electionMsOf(search)];
}
