// Says who leads, from the best evidence that the run has. Faults, the wait after the last heal, and the record for reports all ask here.

import type { Environment, Node, NodeName } from '../../core/environment.ts';
import type { LeaderClaim, System } from '../../core/system.ts';
import { type Timer, withTimeout } from '../../core/time/clock.ts';
import type { RaftMessages } from '../raft-messages.ts';
import type { WriteEvidence } from './write-evidence.ts';

const timeoutMs = 2_000;

/** From sure to doubtful: the adapter's `leads` or `status`, the outcomes of writes, and the pattern of the traffic. */
export type LeaderBasis = 'claim' | 'writes' | 'traffic';

export interface Leaders {
  /** Highest term first. There may be several if a deposed leader has not noticed yet. */
  readonly claims: readonly LeaderClaim[];
  /** Absent if the system cannot report its leader, and nothing else shows one. With `appends`, nodes have made the claims to each other. */
  readonly basis?: LeaderBasis | 'appends';
}

/** What a running test shows about its leader, besides the adapter's own word. */
export interface LeaderEvidence {
  /** Which nodes send Raft's appends. */
  readonly appends?: Pick<RaftMessages, 'leadersAmong'>;
  /** Which nodes acknowledge writes, and which refuse them. */
  readonly writes?: WriteEvidence;
}

/** The system and the environment of one role. */
export interface LeaderSources {
  readonly system: Pick<System, 'leaders' | 'status' | 'leaderless'>;
  readonly environment: Pick<Environment, 'nodes' | 'likelyLeaders'>;
  readonly timer: Timer;
  readonly leaderEvidence: LeaderEvidence;
}

/** The leaders among `asked`. Never rejects. */
export async function findLeaders(
  sources: LeaderSources,
  asked: readonly Node[],
  signal?: AbortSignal,
): Promise<Leaders> {
  const { system, environment } = sources;
  const { appends, writes } = sources.leaderEvidence;
  if (system.leaderless) return { claims: [], basis: 'claim' };
  const claims = await askForClaims(sources, asked, signal);
  // A `status` may have no role, or its own word for the leader.
  if (claims.length > 0 || system.leaders !== undefined) return { claims, basis: 'claim' };
  const names = environment.nodes.map(({ name }) => name);
  const senders = appends?.leadersAmong(names);
  if (senders !== undefined)
    return {
      claims: senders.filter(({ node }) => asked.some(({ name }) => name === node)),
      basis: 'appends',
    };
  const inferred = (basis: LeaderBasis, nodes: readonly NodeName[]): Leaders => ({
    claims: asked.flatMap(({ name }) => (nodes.includes(name) ? { node: name, term: 0 } : [])),
    basis,
  });
  const writer = writes?.leaderAmong(names);
  if (writer !== undefined) return inferred('writes', [writer]);
  const centers = (await environment.likelyLeaders?.(names).catch(() => undefined)) ?? [];
  return centers.length > 0 ? inferred('traffic', centers) : { claims: [] };
}

async function askForClaims(
  { system, timer }: LeaderSources,
  nodes: readonly Node[],
  signal: AbortSignal | undefined,
): Promise<readonly LeaderClaim[]> {
  const within = async (ask: (late: AbortSignal) => Promise<readonly LeaderClaim[]>) =>
    (await withTimeout(timer, timeoutMs, ask, signal).catch(() => undefined)) ?? [];
  const byStatus = (node: Node) =>
    within(async (late) => {
      const { role, term = 0 } = (await system.status?.(node, late)) ?? {};
      return role === 'leader' ? [{ node: node.name, term }] : [];
    });
  if (nodes.length === 0 || (system.leaders === undefined && system.status === undefined)) return [];
  const claims =
    system.leaders === undefined
      ? (await Promise.all(nodes.map(byStatus))).flat()
      : await within(async (late) => (await system.leaders?.(nodes, late)) ?? []);
  return claims.toSorted((a, b) => b.term - a.term || (a.node < b.node ? -1 : 1));
}
