// Judges the end of a run from its record alone: whether the cluster and each node serve as before, with the acknowledged writes.

import { type CheckResult, type DeadlineExcuse, distinctViolations } from '../../../checkers/checker.ts';
import { type Goal, met } from '../../../checkers/checklist.ts';
import {
  type LostService,
  liveness,
  recoveryGoal,
  type StallEvidence,
} from '../../../checkers/faults/liveness.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { noEvidence } from '../../../checkers/item-evidence.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { plural } from '../../../checkers/plural.ts';
import type { ActivityScope } from '../../../checkers/raft/activity.ts';
import { bytesText } from '../../core/bytes-text.ts';
import { clientNodes } from '../../core/roles.ts';
import type { LaggingFollower, NodeReturn } from '../../facts/recorded-facts.ts';
import { refusingNodes } from '../../facts/refusals.ts';
import { withoutFaults } from '../excuses/end-excuses.ts';
import { type EndFailure, type JudgedRun, type Outage, roleOf, withUsed } from '../excuses/excuse.ts';
import { excuseEndFailure, excuseOutage, type Ruling } from '../excuses/excuses.ts';
import { withPowerDamage } from '../excuses/power-damage.ts';
import { restartsOf } from '../excuses/restarts.ts';
import { excusedEvent, itemOfFailure, type Judgement } from '../judgement.ts';
import { errorKind, isAnswer, isReply } from '../laps/call-errors.ts';
import { shortfallOf, stalledWrite } from '../laps/compare-laps.ts';
import { callsBetween, writesAmong } from '../laps/ended-calls.ts';
import { isOpen, type Loss, lostSignature } from '../laps/lost-services.ts';
import type { Slowdown } from '../laps/slowdowns.ts';
import type { Lap } from '../timeline.ts';
import { staleReplicasOf } from './stale-replicas.ts';

/** The name of the check of single nodes, and of its kind of violation. */
export const nodesCheck = 'nodes';

export type NodesDetails = {
  /** The nodes that did not come back, or did not catch up. */
  readonly down: readonly string[];
  /** Those of them that are up, and did not catch up. Absent if there are none. */
  readonly behind?: readonly string[];
};

export const nodeGoal = (name: string): Goal => ({ kind: 'node', name });

export interface Recovery {
  /** Present if no node accepted a write. */
  readonly stall?: Judgement | undefined;
  readonly nodes?: Judgement | undefined;
  /** The nodes that did not catch up. */
  readonly behind: readonly string[];
  /** Why work that is late at the end of the run is no violation. */
  readonly deadline?: (Ruling & DeadlineExcuse) | undefined;
}

/** Without a node, it is the stall of the whole cluster. */
interface Failure
  extends EndFailure,
    Pick<Outage, 'isPrompt' | 'isFollower' | 'unseen' | 'untried' | 'isCutShort'> {
  readonly node?: string;
  readonly detail: string;
  readonly evidence?: StallEvidence;
  /** The node served nothing in the last lap, but did after it. */
  readonly hasServedLater?: boolean;
}

/** A shorter silence may be an ordinary failover. */
const minStallMs = 5_000;
const slowSyncAdvice = 'if replicas sync more slowly, raise --final-timeout';
const hang = { kind: 'hang', signature: '' } as const;

/** What was wrong when the time was up, before any excuse. */
export function failuresAtEnd(run: JudgedRun): { all: readonly Failure[]; lost: readonly LostService[] } {
  const { plan, timeline } = run;
  const laps = timeline.lastLaps.map((lap) => ({ lap, stall: stalledWrite(lap, plan, timeline) }));
  const lost = laps.flatMap((each) => (each.stall ? [] : shortfallOf(each.lap, plan, timeline).lost));
  const slow = timeline.slowLaps.flatMap((lap) =>
    shortfallOf(lap, plan, timeline).lastingSlowdowns.map(slowFailure),
  );
  const { lap, stall: lastWrite } = laps.find(({ stall }) => stall !== undefined) ?? {};
  const stall = stallFailure(lap && stallEvidence(lap, run), lastWrite?.error, run);
  const later = callsBetween(timeline.history, plan, laps.at(-1)?.lap.to ?? Infinity, Infinity).filter(
    isAnswer,
  );
  const nodes = lost.map((each) => ({
    ...nodeFailure(each),
    hasServedLater:
      each.partial === undefined && later.some(({ node, f }) => node === each.node && f === each.f),
  }));
  const stale = staleFailures(run);
  const followers = (run.laggingFollowers ?? [])
    .filter(({ node }) => !stale.some((failure) => failure.node === node))
    .map((follower) => followerFailure(follower, run));
  return { all: [...stall, ...nodes, ...stale, ...followers, ...slow], lost };
}

/** The period in which the healed cluster accepted no write; undefined if it recovered. */
export function finalStall({ plan, timeline }: JudgedRun): ActivityScope | undefined {
  const lap = timeline.lastLaps.find((each) => stalledWrite(each, plan, timeline) !== undefined);
  return (
    lap && { nodes: plan.nodes, from: timeline.recoveringSince(lap, true), to: timeline.history.time(lap.to) }
  );
}

function staleFailures(run: JudgedRun): readonly Failure[] {
  const replicas = staleReplicasOf(run.timeline.history, run.plan);
  return replicas.map(({ node, missing, writes }, i) => ({
    node,
    kind: 'stale',
    signature: `${roleOf(node, run)} lacks acknowledged writes`,
    share: missing / writes,
    detail: `its last reads still lack ${missing} of ${plural(writes, 'acknowledged write')} at the final timeout${i === replicas.length - 1 ? `; ${slowSyncAdvice}` : ''}`,
  }));
}

export function slowFailure(slowdown: Slowdown): Failure {
  const { node, f, usualMs, ms } = slowdown;
  return {
    node,
    kind: 'slow',
    slowdown,
    signature: `"${f}" stayed slow`,
    detail: `the median latency of "${f}" was ${usualMs} ms before the faults, and still ${ms} ms after the recovery timeout; if that is acceptable, give a test the limit --at-most median=DURATION, or list this in expectedViolations`,
  };
}

function remarkOn({ sentBytes = 0, snapshots = 0, refusals = 0 }: LaggingFollower): string {
  const clauses = [
    ...(snapshots > 0 ? [`it was sent a snapshot ${plural(snapshots, 'time')}`] : []),
    ...(refusals > 0 ? [`it refused at least ${plural(refusals, 'append')}`] : []),
    ...(sentBytes > 0 ? [`${bytesText(sentBytes)} were sent to it in vain`] : []),
  ];
  if (clauses.length === 0) return slowSyncAdvice;
  const remark = `${list(clauses)} in that time`;
  // Bytes alone may belong to a single transfer that has yet to end.
  return snapshots + refusals > 0
    ? remark
    : `${remark}; if one snapshot is that large, raise --final-timeout`;
}

function followerFailure(follower: LaggingFollower, run: JudgedRun): Failure {
  const { node, index, owed, waitedMs, unseen } = follower;
  const although = `although index ${owed} was committed before the last heal`;
  return {
    node,
    kind: 'stale',
    isFollower: true,
    unseen,
    signature: `${roleOf(node, run)} lacks committed entries`,
    share: 1,
    detail:
      unseen !== undefined
        ? `it was last seen at index ${index}, ${although}`
        : `it stayed at index ${index} for ${Math.floor(waitedMs / 1000)} s, ${although}; ${remarkOn(follower)}`,
  };
}

function stallEvidence(lap: Lap, { plan, timeline }: JudgedRun): StallEvidence {
  const since = timeline.recoveringSince(lap, true);
  const healed = callsBetween(timeline.history, plan, timeline.healIndex, lap.to);
  const calls = healed.filter(({ time }) => time > since);
  const writes = writesAmong(calls, plan);
  const tried = new Set(writes.flatMap((op) => [op.node, ...refusingNodes(op, op)]));
  const lastCalls = new Map(calls.map((op) => [op.node, isAnswer(op)]));
  // A node that fails reads too is not the leader.
  const untried = clientNodes(plan).filter((node) => !tried.has(node) && lastCalls.get(node) !== false);
  const { timeoutMs, lastLines } = lap as Lap & StallEvidence;
  const relapse = since > timeline.recoveringSince(lap, false) && { isRelapse: true as const };
  return {
    timeoutMs,
    attempts: writes.length,
    lastLines,
    ...(untried.length > 0 && { untried }),
    ...relapse,
  };
}

function stallFailure(evidence: StallEvidence | undefined, error: Op['error'], run: JudgedRun): Failure[] {
  if (evidence === undefined) {
    // A stuck store often uses up a trial's CPU limit, with its own retries or its clients', before the recovery timeout.
    const quietMs = run.isPartial ? run.timeline.stalledAtEndMs : 0;
    const detail = `stalled: it accepted no write for ${Math.floor(quietMs / 1000)} s after all faults were healed`;
    return quietMs >= minStallMs ? [{ ...hang, isCutShort: true, detail }] : [];
  }
  const { timeoutMs, attempts, isRelapse, untried } = evidence;
  const since = isRelapse ? 'the last successful one, with all faults healed' : 'all faults were healed';
  const detail = `did not recover: ${plural(attempts, 'write')} attempted in the ${timeoutMs / 1000} s after ${since}, and none succeeded`;
  return [{ ...outageFailure(error), untried, evidence, detail }];
}

/** Only a system that still replies may be at a limit, such as a quota. */
function outageFailure(error: Op['error']): EndFailure {
  if (error === undefined || !isReply({ error })) return hang;
  return { kind: 'outage', signature: `all calls fail: ${errorKind({ error })}` };
}

export function nodeFailure(lost: Loss): Failure {
  const { node, f, error, partial, isLate, refusal, rises } = lost;
  const calls = partial === undefined ? 'these calls' : `${partial.failures} of ${partial.calls} such calls`;
  const how = error === undefined ? 'time out' : `fail: ${error}`;
  const detail = `its clients got answers to "${f}" before the faults, but ${isLate ? 'after the quiet time' : 'in the closing lap'} ${calls} ${how}`;
  if ((partial ?? isLate ?? refusal) === undefined)
    return { ...outageFailure(error === undefined ? undefined : { code: error }), node, detail };
  const isPrompt = partial !== undefined && partial.hasTimedOut === undefined;
  const share = partial && partial.failures / partial.calls;
  return {
    kind: 'errors',
    signature: lostSignature(lost),
    share,
    node,
    detail,
    isPrompt,
    isLate,
    ...(rises && { rises }),
  };
}

export function judgeRecovery(run: JudgedRun, all: readonly Failure[] = failuresAtEnd(run).all): Recovery {
  const ruleOn: RuleOn = (failure, subject) => {
    const outage =
      subject === 'cluster' ? { nodes: clientNodes(run.plan) } : { ...subject, nodes: [subject.node] };
    const byFaults = excuseOutage({ ...failure, ...outage }, run);
    // If a fault explains an outage, a control run could add nothing.
    const isExplained =
      failure.kind !== 'errors' &&
      failure.kind !== 'slow' &&
      byFaults !== undefined &&
      byFaults.id !== 'real-time';
    return isExplained ? byFaults : (excuseEndFailure(failure, run) ?? byFaults);
  };
  const stall = all.find(({ node }) => node === undefined);
  const stallRuling = stall && ruleOn(stall, 'cluster');
  const returns = run.nodeReturns?.map((seen) => judgeReturn(seen, all, ruleOn, run));
  const isMissing = (role: string) => !returns?.some((each) => each.role === role && each.state === 'back');
  const missingRole = returns?.find(
    (each) => each.outageRuling && isMissing(each.role) && isNeeded(each.node, run),
  );
  const deadline =
    excuseOutage({ nodes: [] }, run) ??
    (stall?.isCutShort ? undefined : stallRuling) ??
    missingRole?.outageRuling;
  return {
    stall: stall && judgeStall(stall, stallRuling),
    nodes: returns && judgeNodes(returns, stall !== undefined && stallRuling === undefined),
    behind: all.flatMap(({ kind, node }) => (kind === 'stale' ? (node ?? []) : [])),
    deadline: deadline && { ...deadline, isStall: deadline.effect === 'stall' },
  };
}

type RuleOn = (failure: Failure, subject: 'cluster' | NodeReturn) => Ruling | undefined;

/** A node is judged by the worst of its failures. */
function judgeReturn(seen: NodeReturn, all: readonly Failure[], ruleOn: RuleOn, run: JudgedRun) {
  const { node, role } = seen;
  const own =
    seen.state === 'back' ? all.filter((each) => each.node === node) : [{ ...hang, detail: seen.detail }];
  const judged = own.flatMap((failure: Failure) => {
    const { kind, signature, detail } = failure;
    const state: NodeReturn['state'] = seen.state === 'crashed' ? 'crashed' : 'down';
    const ruling = ruleOn(failure, seen.state === 'back' ? { ...seen, state, detail } : seen);
    const isUnproven = isOpen(failure) && ruling !== undefined;
    if (isUnproven && ruling.id === withoutFaults.id) return [];
    const why = state === 'down' ? withPowerDamage(detail, run.timeline.history, node) : detail;
    const claim = claimAbout(node, failure);
    const sentence = `${isUnproven ? `${node} may fail more calls than before` : claim}: ${why}`;
    // A crash is reported by itself.
    const excused = excusedEvent(
      `${role} ${signature || 'did not come back'}`,
      sentence,
      state === 'down' ? ruling : undefined,
    );
    // A system that serves, but with data missing, has no excuse in the faults.
    const outageRuling = kind === 'outage' || kind === 'hang' ? ruling : undefined;
    return {
      state: (isUnproven || kind === 'slow') && ruling?.effect === 'valid' ? seen.state : state,
      isBehind: kind === 'stale',
      isSlow: kind === 'slow',
      outageRuling,
      excused,
      item: itemOfFailure(nodeGoal(node), sentence, ruling),
    };
  });
  const [worst] = ['violated', 'not-shown', 'met'].flatMap((status) =>
    judged.filter(({ item }) => item.status === status),
  );
  // In a cluster that has stalled, a running process shows nothing.
  const hasStalled = all.some((failure) => failure.node === undefined);
  const back = {
    isBehind: false,
    isSlow: false,
    outageRuling: undefined,
    item: met(nodeGoal(node), `${node}: ${seen.detail}`, hasStalled ? noEvidence : restartsOf(node, run)),
  };
  return { ...seen, ...back, ...worst, excused: judged.flatMap(({ excused }) => excused) };
}

function claimAbout(node: string, { kind, unseen, hasServedLater }: Failure): string {
  if (kind === 'slow') return `${node} stayed slow`;
  if (kind === 'stale')
    return unseen === undefined ? `${node} did not catch up` : `${node} may not have caught up`;
  return `${node} did not come back${hasServedLater ? ' in time' : ''}`;
}

/** Whether clients use the node, directly or not, or it works on something that they use. */
function isNeeded(node: string, run: JudgedRun): boolean {
  const reached = withUsed(clientNodes(run.plan), run);
  return withUsed([node], run).some((each) => reached.includes(each));
}

function judgeStall({ detail, evidence }: Failure, ruling: Ruling | undefined): Judgement {
  const item = itemOfFailure(recoveryGoal, detail, ruling);
  const seen = { summary: item.detail, details: { ...evidence } };
  const result: CheckResult = ruling
    ? { validity: 'unknown', ...seen, lacks: [{ of: 'recovery' }] }
    : { validity: 'invalid', ...seen };
  const excused = excusedEvent('did not recover', `the system ${detail}`, ruling);
  return { name: liveness, result, items: [item], excused };
}

/** `isPartOfStall`: the whole cluster has stalled, which is the violation to report. */
function judgeNodes(returns: readonly ReturnType<typeof judgeReturn>[], isPartOfStall: boolean): Judgement {
  const items = returns.map(({ item }) => item);
  const open = items.flatMap(({ status, detail }) => (status === 'met' ? [] : detail));
  const down = returns.filter(({ state }) => state !== 'back').map(({ node }) => node);
  const behind = returns.filter(({ isBehind }) => isBehind).map(({ node }) => node);
  const details: NodesDetails = { down, ...(behind.length > 0 && { behind }) };
  const violated = returns.filter(({ item }) => item.status === 'violated');
  const violations = distinctViolations(
    violated.map(({ role, isSlow, item }) => ({
      name: isSlow ? `${role} (slow)` : role,
      sentence: item.detail,
    })),
  );
  const but = details.down.length === 0 ? '' : `, except ${details.down.join(', ')}, which need not`;
  const summary = open.join('; ') || `every node is up at the end${but}`;
  const result: CheckResult =
    violations.length > 0 && !isPartOfStall
      ? { validity: 'invalid', summary, violations, details }
      : { validity: open.length === 0 ? 'valid' : 'unknown', summary, details };
  return { name: nodesCheck, result, items, excused: returns.flatMap(({ excused }) => excused) };
}
