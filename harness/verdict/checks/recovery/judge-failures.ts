// Judges the end of a run from its record alone: whether the cluster and each node serve, with the acknowledged writes.

import { type CheckResult, type DeadlineExcuse, distinctViolations } from '../../../../checkers/checker.ts';
import { met } from '../../../../checkers/checklist.ts';
import { liveness, recoveryGoal } from '../../../../checkers/faults/liveness.ts';
import { noEvidence } from '../../../../checkers/item-evidence.ts';
import { clientNodes } from '../../../core/roles.ts';
import type { NodeReturn } from '../../../facts/recorded-facts.ts';
import { type Ruling } from '../../excuses/excuse.ts';
import { excuseEndFailure, excuseOutage } from '../../excuses/excuses.ts';
import { nodeGoal } from '../../names/goals.ts';
import { nodesCheck } from '../../names/signatures.ts';
import { excusedEvent, itemOfFailure, type Outcome } from '../../outcomes/outcome.ts';
import { type JudgedRun, withUsed } from '../../record/judged-run.ts';
import { withPowerDamage } from '../../record/power-damage.ts';
import { restartsOf } from '../../record/restarts.ts';
import { failuresAtEnd } from './end-failures.ts';
import type { Failure } from './failure.ts';

export type NodesDetails = {
  /** The nodes that did not come back, or did not catch up. */
  readonly down: readonly string[];
  /** Those of them that are up, and did not catch up. Absent if there are none. */
  readonly behind?: readonly string[];
};

export interface Recovery {
  /** Present if no node accepted a write. */
  readonly stall?: Outcome | undefined;
  readonly nodes?: Outcome | undefined;
  /** Why work that is late at the end of the run is no violation. */
  readonly deadline?: (Ruling & DeadlineExcuse) | undefined;
}

export function judgeRecovery(run: JudgedRun, all: readonly Failure[] = failuresAtEnd(run)): Recovery {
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
    deadline: deadline && { ...deadline, isStall: deadline.effect === 'stall' },
  };
}

type RuleOn = (failure: Failure, subject: 'cluster' | NodeReturn) => Ruling | undefined;

/** A node is judged by the worst of its failures. */
function judgeReturn(seen: NodeReturn, all: readonly Failure[], ruleOn: RuleOn, run: JudgedRun) {
  const { node, role, detail } = seen;
  const own: readonly Failure[] =
    seen.state === 'back'
      ? all.filter((each) => each.node === node)
      : [{ kind: 'outage', claim: 'did not come back', detail }];
  const judged = own.map((failure) => {
    const { kind, claim } = failure;
    const state: NodeReturn['state'] = seen.state === 'crashed' ? 'crashed' : 'down';
    const ruling = ruleOn(failure, seen);
    const why = state === 'down' ? withPowerDamage(failure.detail, run.timeline.history, node) : detail;
    const sentence = `${node} ${claim}: ${why}`;
    return {
      state: ruling?.effect === 'valid' ? seen.state : state,
      isBehind: kind === 'stale',
      isSlow: kind === 'slow',
      // A system that serves, but with data missing, has no excuse in the faults.
      outageRuling: kind === 'outage' ? ruling : undefined,
      // A crash is reported by itself.
      excused: excusedEvent(`${role} ${claim}`, sentence, state === 'down' ? ruling : undefined),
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

/** Whether clients use the node, directly or not, or it works on something that they use. */
function isNeeded(node: string, run: JudgedRun): boolean {
  const reached = withUsed(clientNodes(run.plan), run);
  return withUsed([node], run).some((each) => reached.includes(each));
}

function judgeStall({ detail, evidence }: Failure, ruling: Ruling | undefined): Outcome {
  const item = itemOfFailure(recoveryGoal, detail, ruling);
  const seen = { summary: item.detail, details: { ...evidence } };
  const result: CheckResult = ruling
    ? { validity: 'unknown', ...seen, lacks: [{ of: 'recovery' }] }
    : { validity: 'invalid', ...seen };
  const excused = excusedEvent('did not recover', `the system ${detail}`, ruling);
  return { parts: { [liveness]: result }, items: [item, ...excused] };
}

/** `isPartOfStall`: the whole cluster has stalled, which is the violation to report. */
function judgeNodes(returns: readonly ReturnType<typeof judgeReturn>[], isPartOfStall: boolean): Outcome {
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
  const summary = open.join('; ') || 'every node is up at the end';
  const result: CheckResult =
    violations.length > 0 && !isPartOfStall
      ? { validity: 'invalid', summary, violations, details }
      : { validity: open.length === 0 ? 'valid' : 'unknown', summary, details };
  return { parts: { [nodesCheck]: result }, items: [...items, ...returns.flatMap(({ excused }) => excused)] };
}
