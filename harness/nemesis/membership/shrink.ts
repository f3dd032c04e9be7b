// The ways to remove nodes.
//
// A node is removed only if a majority of the remaining voters is running. Two changes overlap only if at least three other
// voters are running, which are a majority whatever becomes of the two. A leader that is cut off may be asked to remove all
// other nodes, since it can commit nothing.

import { errorMessage } from '../../../checkers/error-message.ts';
import type { Json } from '../../../checkers/json.ts';
import type { Node } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { runningLeaders, runningNodes } from '../choose-nodes.ts';
import { recordIntent } from '../fault-context.ts';
import type { FaultOutcome } from '../nemesis.ts';
import { failed, skipped } from '../outcomes.ts';
import type { LeaderCutOff } from './cut-off-leader.ts';
import { allFinished, awaitsCalm, electionMs, type Roster } from './roster.ts';

export const minVotersForOverlap = 5;
/** The second of two overlapping changes begins up to this long after the first. */
const maxOverlapDelayMs = 20;

export async function shrink(
  roster: Roster,
  spec: Json | undefined,
  random: Random,
  signal: AbortSignal,
): Promise<FaultOutcome> {
  const startedAt = roster.context.timer.now();
  try {
    const voters = await roster.administration.voters(runningNodes(roster.context), signal);
    const pending = voters.find((name) => roster.unconfirmed.has(name));
    const [leader] = spec === 'primaries' ? await runningLeaders(roster.context, signal) : [];
    const candidates = runningNodes(roster.context).filter(
      ({ name }) =>
        voters.includes(name) && (pending ?? name) === name && (!Array.isArray(spec) || spec.includes(name)),
    );
    if (pending !== undefined && candidates.length === 0)
      return skipped(`the removal of ${pending} may still take effect`, { voters });
    const node = candidates.find(({ name }) => name === leader) ?? random.shuffle(candidates)[0];
    if (node === undefined || !roster.canBeRemoved(node.name, voters))
      return skipped(roster.whyNoneRemovable(voters), {
        voters,
        ...(roster.removed.size === 0 && awaitsCalm),
      });
    const refused = await recordIntent(roster.context, { f: 'shrink', targets: [node.name] });
    if (refused !== undefined) return refused;
    if (!(await roster.removeMember(node, signal))) {
      const others = candidates.filter((other) => other !== node).map(({ name }) => name);
      if (others.length > 0) return await shrink(roster, others, random, signal);
      return skipped(`the system refused to remove ${node.name}`, { voters });
    }
    return await verifyRemoval(roster, [node.name], startedAt, signal);
  } catch (error) {
    // The cluster may be unable to commit while other faults are active. The next grow finishes the job.
    return skipped(errorMessage(error), awaitsCalm);
  }
}

/** Requests a second removal before the first is committed. Removes only one node if the cluster cannot spare two. */
export async function shrinkTwice(
  roster: Roster,
  spec: Json | undefined,
  random: Random,
  signal: AbortSignal,
): Promise<FaultOutcome> {
  const { timer } = roster.context;
  const startedAt = timer.now();
  try {
    const delayMs = random.integer(maxOverlapDelayMs);
    const voters = await roster.administration.voters(runningNodes(roster.context), signal);
    const [leader] = spec === 'primaries' ? await runningLeaders(roster.context, signal) : [];
    const shuffled = random.shuffle(voters);
    const preferred = Array.isArray(spec) ? spec : [leader, ...shuffled.filter((name) => name !== leader)];
    const pair = preferred
      .flatMap((name) => runningNodes(roster.context).filter((node) => node.name === name))
      .slice(0, 2);
    const canSpareTwo =
      roster.removed.size === 0 &&
      roster.runningVoters(voters) >= Math.max(minVotersForOverlap, voters.length);
    if (!canSpareTwo || pair.length < 2) return await shrink(roster, spec, random, signal);
    const refused = await recordIntent(roster.context, { f: 'shrink-twice', targets: namesOf(pair) });
    if (refused !== undefined) return refused;
    await allFinished(
      pair.map(async (node, i) => {
        if (i > 0) await timer.sleep(delayMs, signal);
        await roster.removeMember(node, signal);
      }),
    );
    roster.joinsOverlap = true;
    const targets = namesOf(pair).filter((name) => roster.removed.has(name));
    if (targets.length === 0) return skipped(`the system refused to remove ${namesOf(pair).join(' and ')}`);
    return await verifyRemoval(roster, targets, startedAt, signal);
  } catch (error) {
    return skipped(errorMessage(error), awaitsCalm);
  }
}

/** Undefined if this system's leader cannot be found, or cannot be cut off. */
export async function shrinkCutOff(
  roster: Roster,
  cutOff: LeaderCutOff,
  spec: Json | undefined,
  random: Random,
  signal: AbortSignal,
): Promise<FaultOutcome | undefined> {
  const { context } = roster;
  const { environment, nodeStates, linkRules } = context;
  const [leading] = await runningLeaders(context, signal);
  const leader = environment.nodes.find(({ name }) => name === leading);
  const requestRemoval = roster.administration.requestRemoval?.bind(roster.administration);
  const isIntact = environment.nodes.every(({ name }) => !nodeStates.has(name, 'damaged'));
  const isCalm = linkRules.all().length === 0 && runningNodes(context).length === environment.nodes.length;
  if (roster.removed.size > 0 || !isIntact) return skipped('a node was removed, or its data is corrupted');
  if (!isCalm) return skipped('other faults are active', awaitsCalm);
  if (requestRemoval === undefined) return undefined;
  if (leader === undefined)
    return context.system.leaders && skipped('no node claims to be the leader', awaitsCalm);
  const others = random.shuffle(environment.nodes.filter((node) => node !== leader));
  const leaving = Array.isArray(spec)
    ? others.filter(({ name }) => spec.includes(name))
    : others.slice(0, spec === 'all' ? Infinity : 1);
  const targets = namesOf(leaving);
  if (targets.length === 0) return skipped('no node was chosen');
  const refused = await recordIntent(context, { f: 'shrink-cut-off', targets });
  if (refused !== undefined) return refused;
  const requests = leaving.map((node) => async (late: AbortSignal) => {
    for (const nodes of [roster.removed, roster.unconfirmed, roster.doubtful]) nodes.add(node.name);
    nodeStates.set(node.name, 'removed', true);
    roster.joining.delete(node.name);
    if ((await requestRemoval(node, leader, late)) === 'declined') roster.forget(node.name);
  });
  const outcome = await cutOff.run(leader, requests, random, signal);
  if (outcome === undefined) return undefined;
  const asked = targets.filter((name) => roster.removed.has(name));
  if (outcome.status === 'applied' && asked.length === 0)
    return skipped(`the system refused to remove ${targets.join(', ')}`, outcome.evidence);
  return { ...outcome, evidence: { targets: asked, ...outcome.evidence } };
}

async function verifyRemoval(
  roster: Roster,
  targets: readonly string[],
  startedAt: number,
  signal: AbortSignal,
): Promise<FaultOutcome> {
  // A removed leader steps down, and the others elect the next one first.
  const voters = await roster.votersWithin(electionMs, signal);
  const evidence = { targets, voters, ms: elapsedMs(roster.context.timer, startedAt) };
  const stayed = targets.find((name) => voters.includes(name));
  if (stayed === undefined) return { status: 'applied', evidence };
  return failed(`${stayed} was removed, but is still a voter`, evidence);
}

function namesOf(nodes: readonly Node[]): readonly string[] {
  return nodes.map(({ name }) => name);
}
