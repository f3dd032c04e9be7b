// Waits after the last heal until the cluster agrees on a leader, so that the final reads can succeed.

import type { LeaderClaim } from '../core/system.ts';
import { rolesOf } from '../core/system-roles.ts';
import { elapsedMs, withTimeout } from '../core/time/clock.ts';
import type { NamedNemesis } from './compose.ts';
import { type FaultContext, nodeNames } from './fault-context.ts';
import { findLeaders, type LeaderSources } from './leaders/find-leaders.ts';
import { mayHaveLeader } from './leaders/may-have-leader.ts';
import type { FaultOutcome } from './nemesis.ts';
import { failed, skipped } from './outcomes.ts';
import { onlyNodes } from './roles/role-context.ts';

const POLL_MS = 200;
const TIMEOUT_MS = 60_000;
const SERVE_MS = 2_000;

/**
 * Call: `{f: 'await-leader'}`. Applied when two polls in a row find the same single node at the highest claimed term. Claims of
 * lower terms are ignored. Skipped when all nodes of a part of a cluster serve, and none of them leads. A system without
 * `leaders` may have none at all, so it gets only one look.
 */
export function awaitLeader(
  context: Pick<FaultContext, 'environment' | 'system' | 'timer' | 'leaderEvidence'>,
  limitMs = TIMEOUT_MS,
): NamedNemesis {
  const { environment, system: whole, timer } = context;
  const unreported = skipped(`${whole.name} cannot report its leader`);
  return {
    name: 'await-leader',
    nemesis: {
      fs: ['await-leader'],
      // The limit is checked below, so that the outcome contains the last claims. The last poll may exceed it.
      timeoutMs: limitMs + 10_000,
      invoke: (_call, signal) => pollRoles(signal),
      restore: async () => skipped('there is nothing to heal'),
    },
  };

  /** Each role has a leader of its own. */
  async function pollRoles(signal: AbortSignal): Promise<FaultOutcome> {
    const roles = rolesOf(whole, nodeNames(environment)).filter(mayHaveLeader);
    const outcomes = await Promise.all(
      roles.map(({ system, nodes }) => {
        const sources = {
          ...context,
          system,
          environment: onlyNodes(environment, (node) => nodes.includes(node)),
        };
        return (system.leaders === undefined ? look : poll)(sources, signal);
      }),
    );
    const first = (wanted: FaultOutcome['status']) => outcomes.find(({ status }) => status === wanted);
    return first('failed') ?? first('applied') ?? outcomes[0] ?? unreported;
  }

  async function look(sources: LeaderSources, signal: AbortSignal): Promise<FaultOutcome> {
    const { claims, basis = 'none' } = await findLeaders(sources, sources.environment.nodes, signal);
    const leader = onlyLeader(claims)?.node;
    return leader === undefined
      ? unreported
      : { status: 'applied', evidence: { leader, leaderBasis: basis } };
  }

  async function poll(sources: LeaderSources, signal: AbortSignal): Promise<FaultOutcome> {
    const begun = timer.now();
    let before: LeaderClaim | undefined;
    let servedWithoutIt = false;
    for (;;) {
      const { claims } = await findLeaders(sources, sources.environment.nodes, signal);
      const leader = onlyLeader(claims);
      if (leader !== undefined && leader.node === before?.node && leader.term === before.term) {
        const evidence = { leader: leader.node, term: leader.term, ms: elapsedMs(timer, begun) };
        return { status: 'applied', evidence };
      }
      const ms = elapsedMs(timer, begun);
      const evidence = { claims: claims.map(({ node, term }) => ({ node, term })), ms };
      if (signal.aborted) return skipped('interrupted', evidence);
      if (claims.length === 0 && servedWithoutIt)
        return skipped('all nodes are serving, and the leader is not one of them', evidence);
      servedWithoutIt = claims.length === 0 && whole.mayLeadElsewhere === true && (await allServe(signal));
      if (ms >= limitMs) return failed(`no single leader within ${limitMs} ms`, evidence);
      before = leader;
      await timer.sleep(POLL_MS, signal);
    }
  }

  async function allServe(signal: AbortSignal): Promise<boolean> {
    const ask = (late: AbortSignal) =>
      Promise.all(environment.nodes.map((node) => whole.awaitReady(node, late)));
    return (await withTimeout(timer, SERVE_MS, ask, signal).catch(() => undefined)) !== undefined;
  }
}

/** `claims` have the highest term first. */
function onlyLeader([first, second]: readonly LeaderClaim[]): LeaderClaim | undefined {
  return first !== undefined && first.term !== second?.term ? first : undefined;
}
