// Turns a run's plan, history and recorded facts into its result and checklist. The end of a run and `faultline check` both call this.

import { actions } from '../../checkers/actions/steps.ts';
import { type Budget, type Checker, type CheckResult, checkSafely } from '../../checkers/checker.ts';
import type { Goal } from '../../checkers/checklist.ts';
import { withMissingData } from '../../checkers/consistency/missing-data.ts';
import { withConsistency } from '../../checkers/consistency/with-consistency.ts';
import { successfulOperations } from '../../checkers/coverage/call-coverage.ts';
import { coverage } from '../../checkers/coverage/coverage.ts';
import { liveness } from '../../checkers/faults/liveness.ts';
import { unrecoveredNodesResult } from '../../checkers/faults/unrecovered-nodes.ts';
import type { History } from '../../checkers/history/history.ts';
import { checkDespiteIgnoredStatuses } from '../../checkers/ignored-statuses.ts';
import { type ItemEvidence, noEvidence, oneRun } from '../../checkers/item-evidence.ts';
import type { RaftFindings } from '../../checkers/raft/check-raft.ts';
import { stats } from '../../checkers/stats.ts';
import { stableLine } from '../core/crash-logs/crash-site.ts';
import type { MessageCount } from '../core/environment.ts';
import type { System } from '../core/system.ts';
import { forbiddenPatterns } from '../core/system-roles.ts';
import { type Assertion, assertionChecker, assertionsPart } from '../facts/assertions.ts';
import type { LeaderLine } from '../facts/leader-claims.ts';
import type { PlanSummary } from '../facts/plan-summary.ts';
import type { BrokenCheck, JudgedPlan, RecordedFacts } from '../facts/recorded-facts.ts';
import type { StatusLine } from '../facts/status-lines.ts';
import { costsOf } from './checks/costs.ts';
import { crashesOf, judgeExits } from './checks/crashes.ts';
import { judgeActions } from './checks/judge-actions.ts';
import { eventsOfControl, judgeControl, unhealthyControl } from './checks/judge-control.ts';
import { harmlessEvents } from './checks/judge-events.ts';
import { judgeFailover } from './checks/judge-failover.ts';
import { judgeIdleReads } from './checks/judge-idle-reads.ts';
import { judgeLargeValues, withSizes } from './checks/judge-large-values.ts';
import { judgeLogs } from './checks/judge-logs.ts';
import { judgeMajority } from './checks/judge-majority.ts';
import { judgeUnreadable } from './checks/judge-unreadable.ts';
import { loggedAssertions } from './checks/logged-assertions.ts';
import { withRecordedRecovery } from './checks/recorded-recovery.ts';
import { judgeRecovery, type Recovery } from './checks/recovery.ts';
import { refusedAdditions } from './checks/refused-additions.ts';
import { withActivity } from './checks/stall-activity.ts';
import { judgeLeaderTargets } from './checks/unknown-leader.ts';
import { unseenFollowers } from './checks/unseen-followers.ts';
import type { JudgedRun } from './excuses/excuse.ts';
import {
  addUpJudgements,
  asItems,
  asOneCheck,
  excusedEvent,
  type Judgement,
  resultsOf,
  withItems,
  withOpenItems,
} from './judgement.ts';
import { withKillsFirst } from './notes/kills-without-files.ts';
import { operatorRestarts } from './notes/operator-restarts.ts';
import { replicationGaps } from './notes/replication-gaps.ts';
import { judgeRaft } from './raft/judge-raft.ts';
import { staleTermWarnings } from './raft/stale-terms.ts';
import { internalChecks } from './signatures.ts';
import { invariantChecker, invariants } from './status/invariant-checker.ts';
import { memberComparisons } from './status/member-invariant.ts';
import { Timeline } from './timeline.ts';

export interface RunChecks extends RecordedFacts {
  readonly plan: PlanSummary;
  readonly checker: Checker;
  /** Additional checkers, reported after the main one. */
  readonly besides?: readonly Checker[];
  /** The signatures and kinds of the violations behind which the checks look for others. */
  readonly knownViolations?: readonly string[] | undefined;
  readonly isPartial: boolean;
  /** Compute only the verdict, and skip finding out which weaker guarantees still hold. */
  readonly verdictOnly?: boolean;
  /** Absent if the system has no `status`. */
  readonly statusLines?: readonly StatusLine[] | undefined;
  /** Absent if the run has no directory. */
  readonly leaderLines?: readonly LeaderLine[] | undefined;
  /** Absent if no message of Raft was seen. */
  readonly raftFindings?: RaftFindings | undefined;
  /** Absent if the store wrote none. */
  readonly assertions?: readonly Assertion[] | undefined;
  /** Absent if the environment saw no messages. */
  readonly messageCounts?: readonly MessageCount[] | undefined;
}

/** The checks that every run gets. They must not overwrite a user's checker with the same name. */
const standardParts = [...internalChecks.filter((name) => name !== actions), 'stats', 'coverage', 'costs'];

const partName = ({ name }: Checker): string => (standardParts.includes(name) ? `custom ${name}` : name);

/** The checks that a run of this system must pass, besides the workload's own, which `faultline check` may replace. */
export function checkGoals(system: System, nodes: readonly string[]): readonly Goal[] {
  const names = [
    'crashes',
    ...(forbiddenPatterns(system, nodes).size > 0 ? ['logs'] : []),
    ...(system.status ? [invariants] : []),
  ];
  return names.map((name) => ({ kind: 'check', name }));
}

/** What the table of excuses looks at. A running test passes what it has recorded so far. */
export function judgedRun(
  plan: JudgedPlan,
  history: History,
  facts: RecordedFacts,
  isPartial: boolean,
): JudgedRun {
  return { ...facts, plan, isPartial, timeline: new Timeline(history, plan, facts.exits) };
}

export async function checkRun(history: History, checks: RunChecks, budget: Budget): Promise<CheckResult> {
  const { plan, checker, besides = [], statusLines, isPartial, leaderLines = [] } = checks;
  const run = judgedRun(plan, history, checks, isPartial);
  const { recordedChecks: recorded = {} } = checks;
  const recovery = withRecordedRecovery(judgeRecovery(run), recorded);
  // Only a property waits for background work. Any other checker sees a node answer with data missing, which nothing excuses.
  const deadlineExcuse = checker.name === actions ? recovery.deadline : undefined;
  const recording = { isPartial, deadlineExcuse, known: checks.knownViolations };
  const check = async (each: Checker, ops = history) =>
    withMissingData(each.name, await checkSafely(each, ops, budget, recording), ops);
  const { checked, served } = successfulOperations(history);
  const judgements: Judgement[] = [];
  const judge = async (each: Checker) =>
    judgeWorkload(
      partName(each),
      withKillsFirst(await checkDespiteIgnoredStatuses(history, (ops) => check(each, ops)), run),
      recovery,
      checked,
    );
  for (const each of [checker, ...besides])
    judgements.push(
      await (each.name === actions && plan.checker?.checker === actions
        ? judgeActions(plan.checker, run, deadlineExcuse !== undefined, judge)
        : judge(each)),
    );
  const workloadResult = judgements[0]?.result;
  const crashes = crashesOf(run);
  const nodes = nodesOf(history, { ...checks, exits: crashes });
  const returns = recovery.nodes && withOpenItems(recovery.nodes, unseenFollowers(run));
  const ofNodes = [recovery.stall ?? caveatOnNodes(history, recovery), returns];
  judgements.push(
    judgeExits(run, nodes),
    ...ofNodes.flatMap((each) => each ?? []),
    ...judgeLogs(run, crashes, nodes),
  );
  // A system that never recovered is reported as that.
  const hasRecovered =
    recovery.stall === undefined && (recovery.nodes?.result.validity ?? 'valid') === 'valid';
  const unreadable = hasRecovered && checker.name !== actions ? judgeUnreadable(run) : undefined;
  if (unreadable) judgements.push(unreadable);
  const majority = recovery.stall?.result.validity === 'invalid' ? {} : judgeMajority(run);
  if (majority.judgement) judgements.push(majority.judgement);
  const idleReads = judgeIdleReads(run);
  if (idleReads.judgement) judgements.push(idleReads.judgement);
  if (statusLines || memberComparisons(history).count > 0)
    judgements.push(selfCounted(invariants, await check(invariantChecker(statusLines, plan.allow ?? []))));
  // A store that keeps nothing on disk needs no broken rule of Raft to lose data.
  const unexplained =
    workloadResult && withKillsFirst(workloadResult, run) === workloadResult ? workloadResult : undefined;
  const raft = judgeRaft(checks.raftFindings, run, unexplained);
  if (raft.judgement) judgements.push(raft.judgement);
  const assertions = [...(checks.assertions ?? []), ...loggedAssertions(run)];
  if (assertions.length > 0)
    judgements.push(selfCounted(assertionsPart, await check(assertionChecker(assertions, plan.allow ?? []))));
  const failover = judgeFailover(run, leaderLines);
  const leaderTargets = judgeLeaderTargets(run, leaderLines);
  const covered = asItems('coverage', await check(coverage(plan, recovery.stall?.items[0])), served);
  const large = judgeLargeValues(run);
  judgements.push(
    asOneCheck('stats', await check(stats()), served),
    withItems(withOpenItems(covered, leaderTargets.items), [
      ...failover.items,
      ...large.items,
      ...refusedAdditions(run),
      ...unhealthyControl(run),
    ]),
    ...[...Map.groupBy(checks.brokenChecks ?? [], ({ check }) => check)].map(judgeBroken),
  );
  const { messageCounts, failoverMessages } = checks;
  const { costs = costsOf(resultsOf(judgements), history, { ...plan, messageCounts, failoverMessages }) } =
    recorded;
  if (costs) judgements.push(asOneCheck('costs', costs, checked));
  judgements.push(...judgeControl(run, judgements));
  const described = judgements.map((each) => withSizes(withActivity(each, checks.raftFindings), run));
  const result = addUpJudgements(described, [
    ...(raft.events ?? []),
    ...staleTermWarnings(checks.raftFindings),
    ...(majority.events ?? []),
    ...(idleReads.events ?? []),
    ...failover.events,
    ...large.events,
    ...(failover.items.length === 0 ? replicationGaps(run, raft.judgement?.items) : []),
    ...operatorRestarts(run),
    ...leaderTargets.events,
    ...harmlessEvents(run),
    ...eventsOfControl(run, judgements),
  ]);
  return checks.verdictOnly === true
    ? result
    : withConsistency(result, history, { model: plan.model, isPartial, faults: plan.faults }, budget);
}

function judgeWorkload(
  name: string,
  result: CheckResult,
  { deadline }: Recovery,
  checked: ItemEvidence,
): Judgement {
  const excused = (result.lacks ?? []).flatMap((lack) =>
    lack.of === 'deadline'
      ? excusedEvent(
          `${stableLine(lack.subject ?? name)} missed its deadline`,
          lack.sentence ?? result.summary,
          deadline,
        )
      : [],
  );
  return { ...(name === actions ? asItems : asOneCheck)(name, result, checked), excused };
}

/** For a check of something other than the operations. Its count moves from the result to the item. */
function selfCounted(name: string, { evidence = noEvidence, ...result }: CheckResult): Judgement {
  return asOneCheck(name, result, evidence);
}

/** A node that another has replaced may refuse all calls, and the verdict says so. */
function caveatOnNodes(history: History, { nodes }: Recovery): Judgement | undefined {
  const result =
    (nodes?.result.validity ?? 'valid') === 'valid' ? unrecoveredNodesResult(history) : undefined;
  return result && asOneCheck(liveness, result, oneRun);
}

function judgeBroken([check, broken]: readonly [string, readonly BrokenCheck[]]): Judgement {
  const violations = broken.flatMap(({ rule, sentence }) =>
    rule === undefined ? [] : { name: rule, sentence },
  );
  const summary = broken[0]?.sentence ?? '';
  return asOneCheck(
    check,
    { validity: 'invalid', summary, ...(violations.length > 0 && { violations }) },
    noEvidence,
  );
}

type OfNodes = readonly { readonly node: string }[];

/** The node names that a crash or a forbidden line may mention. */
export function nodesOf(
  history: History,
  seen: { exits: OfNodes; forbiddenLines?: OfNodes },
): readonly string[] {
  const nodes = new Set([...seen.exits, ...(seen.forbiddenLines ?? [])].map(({ node }) => node));
  if (nodes.size > 0)
    for (let index = 0; index < history.length; index++) nodes.add(history.node(index) ?? '');
  return [...nodes];
}
