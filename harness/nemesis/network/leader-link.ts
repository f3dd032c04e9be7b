// The partition `leader-link`, which has a second step in a storm. The leader still hears a majority while the node behind the cut link
// campaigns. If that node wins, the old leader is isolated before it learns of it, and so may still trust its lease.

import type { NodeName } from '../../core/environment.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { leaderTargets, runningNodes } from '../choose-nodes.ts';
import { type FaultContext, nodeNames } from '../fault-context.ts';
import { findLeaders } from '../leaders/find-leaders.ts';
import type { FaultOutcome } from '../nemesis.ts';
import { isolateOne } from './grudges.ts';
import type { Shape } from './partition-shapes.ts';

/** In elections. One node's timer may take twice as long as the first of several. */
const maxWait = 2;
const pollInterval = 1 / 40;
/** Within the timeout of a fault call. */
const maxWaitMs = 20_000;

export async function cutLeaderLink(
  context: FaultContext,
  cutBy: (shape: Shape) => Promise<FaultOutcome>,
  signal: AbortSignal,
): Promise<FaultOutcome> {
  const linkCut = await cutBy('leader-link');
  const electionMs = context.storm.conditions?.electionMs;
  const ends = Object.keys(linkCut.evidence.grudge ?? {});
  if (electionMs === undefined || linkCut.status !== 'applied' || ends.length !== 2) return linkCut;
  const [leader = ''] = (await leaderTargets(context, signal)).nodes;
  const rival = ends.includes(leader) ? ends.find((node) => node !== leader) : undefined;
  if (rival === undefined || !(await winsElection(context, rival, electionMs, signal))) return linkCut;

  const grudge = isolateOne(nodeNames(context.environment), leader);
  const isolation = await cutBy(Object.fromEntries([...grudge].map(([node, silent]) => [node, [...silent]])));
  // The history has both steps as one call.
  const { replaces: _, ...evidence } = isolation.evidence;
  const note = `the leader ${leader} lost its link to ${rival}, and was isolated once ${rival} was elected`;
  return { ...isolation, evidence: { ...evidence, shape: 'leader-link', candidates: [rival], note } };
}

async function winsElection(
  context: FaultContext,
  rival: NodeName,
  electionMs: number,
  signal: AbortSignal,
): Promise<boolean> {
  const { timer, leaderEvidence, environment } = context;
  const asked = runningNodes(context).filter(({ name }) => name === rival);
  const startedAt = timer.now();
  while (!signal.aborted && elapsedMs(timer, startedAt) < Math.min(maxWaitMs, maxWait * electionMs)) {
    // Reading the messages costs the store nothing.
    const claims =
      leaderEvidence.appends?.leadersAmong(nodeNames(environment)) ??
      (await findLeaders(context, asked, signal)).claims;
    if (claims.some(({ node }) => node === rival)) return true;
    await timer.sleep(Math.ceil(pollInterval * electionMs), signal);
  }
  return false;
}
