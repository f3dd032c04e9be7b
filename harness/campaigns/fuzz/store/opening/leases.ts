// The part of the opening that tests leases. It cuts off the leader, and makes it or its followers wrong about how long its
// lease lasts. Clients then write at its successor, and read at the old leader.

import { awaitWriteCall } from '../../../../nemesis/await-write.ts';
import { leaseJumpMs } from '../../../../nemesis/clock/aimed-skew.ts';
import { maxJumpMs } from '../../../../nemesis/clock/clock-amounts.ts';
import { affordableMs, electionMsOf } from '../draw-load.ts';
import { aimAt, atLeader, firstAim, type OpeningSearch } from './aims.ts';
import { briefMs, lengthOf, type Script, type Step, strike } from './parts.ts';

/** The old leader may serve for only a moment after its successor's first write, so clients are busy, and the cuts are repeated. */
const callsPerElection = 100;
const maxRate = 100;
const maxRounds = 3;
/** Long enough to get early timeouts, which keep a writer ready for the successor. */
const opTimeoutMs = 1_500;

export function leases(search: OpeningSearch): Script {
  const cut = search.roles.length < 2 ? firstAim(search, ['partition'], atLeader) : undefined;
  const whileCut = (steps: readonly Step[]): readonly Step[] =>
    cut === undefined || steps.length === 0 ? [] : [...strike(cut, ...steps), briefMs];
  const skewed = whileCut(skew(search, leaseJumpMs));
  const round = [...skewed, ...whileCut(restartFollowers(search)), ...skewed];
  if (round.length === 0) return { steps: [] };
  const affordable = Math.floor(affordableMs(search) / lengthOf(search, round));
  const rounds = Array.from({ length: Math.min(maxRounds, Math.max(1, affordable)) }, () => round);
  // This jump also outlasts most keys and sessions that expire. It comes last, since a store may stall for as long after it.
  const expiry = whileCut(skew(search, maxJumpMs));
  const rate = Math.min(maxRate, Math.ceil((1_000 * callsPerElection) / electionMsOf(search)));
  // With a load of its own, it shares its cluster with no other part, whose deadlines the skew would extend.
  return { steps: [...rounds.flat(), ...expiry], workloads: ['register', 'kv'], load: { rate }, opTimeoutMs };
}

/** The writes after the reset show whether a timestamp from the future outranks them. */
function skew(search: OpeningSearch, forwardMs: number): readonly Step[] {
  const back = aimAt(search, 'clock', { targets: 'primaries', byMs: -leaseJumpMs });
  const forward = aimAt(search, 'clock', { targets: 'followers', byMs: forwardMs });
  if (back === undefined || forward === undefined) return [];
  return [{ inject: back }, { inject: forward }, awaitWriteCall, briefMs, { heal: forward }];
}

/** A follower that restarts no longer knows when it last heard from the leader. */
function restartFollowers(search: OpeningSearch): readonly Step[] {
  const kill = aimAt(search, 'kill', 'followers');
  return kill === undefined ? [] : [...strike(kill), briefMs];
}
