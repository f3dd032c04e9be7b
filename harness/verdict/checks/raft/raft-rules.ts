// Turns the breaches of Raft's rules into a violation if the store is held to them. Any other breach, and any suspicion, is unknown.

import type { CheckResult } from '../../../../checkers/checker.ts';
import { type CountedItem, type Goal, met, notShown, violated } from '../../../../checkers/checklist.ts';
import type { ExcusedEvent } from '../../../../checkers/excused-event.ts';
import { type ItemEvidence, noEvidence } from '../../../../checkers/item-evidence.ts';
import { list } from '../../../../checkers/linearizability/explain/describe-operation.ts';
import { plural } from '../../../../checkers/plural.ts';
import type { Doubt, RaftFindings, Suspicion } from '../../../../checkers/raft/check-raft.ts';
import { independentBreaches } from '../../../../checkers/raft/consequences.ts';
import {
  type Breach,
  breachSentence,
  type RaftRuleName,
  raftRuleNames,
} from '../../../../checkers/raft/rule-names.ts';
import { situations } from '../../../../checkers/raft/situations.ts';
import { type UncheckedItem, unchecked } from '../../../../checkers/unchecked-item.ts';
import { isHeldToRaft } from '../../../facts/raft-roles.ts';
import type { Ruling } from '../../excuses/excuse.ts';
import { raftCheck } from '../../names/signatures.ts';
import type { CheckedRun } from '../../outcomes/check.ts';
import { asOneCheck, excusedEvent, nothingToSay, type Outcome, withItems } from '../../outcomes/outcome.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { killedWithoutFiles } from '../workload/kills-without-files.ts';
import { noMessagesText, unreadKindsText, unreadMessagesText, withClientsOnlyAdvice } from './unread-raft.ts';

export function checkRaftRules(run: CheckedRun, earlier: Required<Outcome>): Outcome {
  const [workload] = Object.values(earlier.parts);
  // A store that keeps nothing on disk needs no broken rule of Raft to lose data.
  const isExplained = workload === undefined || killedWithoutFiles(workload, run).length > 0;
  return judgeRaft(run.raftFindings, run, isExplained ? undefined : workload);
}

/** `ofClients` is the result of the workload's checker, unless it has a plain cause. */
export function judgeRaft(
  findings: RaftFindings | undefined,
  run: JudgedRun,
  ofClients?: CheckResult,
): Outcome {
  const { plan, raftUnseen, raftObstacle } = run;
  if (!isHeldToRaft(plan))
    return findings === undefined ? nothingToSay : judgeUndeclared(findings, run, ofClients);
  const outcome = findings === undefined ? judgeSilence(run) : judgeFindings(findings, run);
  if (outcome.parts?.[raftCheck]?.validity !== 'unknown' || suspicionsOf(findings, run).length > 0)
    return outcome;
  const hasUnread = raftObstacle !== undefined || (findings?.unread ?? 0) > 0;
  if (raftUnseen !== undefined && !hasUnread) return notChecked(raftUnseen);
  // The remedies are for the author of an adapter.
  return plan.isKnownRaft ? notChecked('too few messages between the nodes could be read') : outcome;
}

const raftGoal: Goal = { kind: 'check', name: raftCheck };

/** The store's author can do nothing about it, so the run can pass. */
function notChecked(why: string): Outcome {
  return { items: [unchecked({ level: 'warning', name: "Raft's rules", why, closedBy: raftGoal })] };
}

function judgeSilence({ plan, raftObstacle }: JudgedRun): Outcome {
  const summary = withClientsOnlyAdvice(noMessagesText(raftObstacle), plan);
  return asOneCheck(raftCheck, { validity: 'unknown', summary }, noEvidence);
}

function judgeFindings(findings: RaftFindings, run: JudgedRun): Outcome {
  const { cases, situationCounts } = findings;
  const result = resultOf(findings, run);
  const items = [
    ...raftRuleNames.flatMap((name) => ruleItem(name, findings, run) ?? []),
    ...findings.situations.map((name) =>
      met({ kind: 'situation', name }, situations[name], inCases(situationCounts[name])),
    ),
    ...(result.validity === 'valid' ? gapsOf(findings, run) : []),
  ];
  const total = raftRuleNames.reduce((sum, name) => sum + cases[name], 0);
  const isSuspected = result.validity === 'unknown' && suspicionsOf(findings, run).length > 0;
  return withItems(isSuspected ? unsettled(result) : asOneCheck(raftCheck, result, inCases(total)), items);
}

/** No other run makes up for it. */
function unsettled(result: CheckResult): Outcome {
  return { parts: { [raftCheck]: result }, items: [notShown(raftGoal, result.summary, 'stall')] };
}

/** None if a whole kind of message was not understood, which is then the problem. */
function suspicionsOf(findings: RaftFindings | undefined, { plan }: JudgedRun): readonly Suspicion[] {
  if (findings === undefined || findings.unreadKinds.length > 0) return [];
  return (findings.suspicions ?? []).filter(({ rule }) => !plan.allow?.includes(rule));
}

function suspicionText({ rule, sentence }: Suspicion): string {
  return `Raft's rule ${rule} may be broken: ${sentence}`;
}

/** Undefined if the rule had no case. */
function ruleItem(name: RaftRuleName, findings: RaftFindings, run: JudgedRun): CountedItem | undefined {
  const { cases, breaches } = findings;
  const goal = { kind: 'rule', name } as const;
  const breach = breaches.find(({ rule }) => rule === name);
  if (breach !== undefined)
    return run.plan.allow?.includes(name)
      ? met(goal, `broken but allowed: ${breach.fact}`, noEvidence)
      : violated(goal, breach.fact);
  const suspicion = suspicionsOf(findings, run).find(({ rule }) => rule === name);
  if (suspicion !== undefined) return notShown(goal, suspicionText(suspicion), 'stall');
  if (cases[name] === 0) return undefined;
  return met(goal, `${name} was checked in ${plural(cases[name], 'case')}`, inCases(cases[name]));
}

function inCases(count: number): ItemEvidence {
  return { count, unit: 'cases' };
}

function gapsOf(findings: RaftFindings, { plan, raftObstacle }: JudgedRun): readonly UncheckedItem[] {
  const { cases, doubts, unread } = findings;
  const unreadDoubt: Doubt = {
    what: 'the messages that were not understood',
    why: unreadMessagesText(findings, raftObstacle),
    isWide: true,
  };
  const idle = raftRuleNames.filter((name) => cases[name] === 0);
  const all = unread === 0 || plan.isKnownRaft ? doubts : [...doubts, unreadDoubt];
  return [
    ...idle.map((name) =>
      unchecked({
        level: 'detail',
        kind: 'rule',
        name,
        why: 'no case could be decided',
        closedBy: { kind: 'rule', name },
      }),
    ),
    ...all.map(({ what, why, isWide }) =>
      unchecked({ level: isWide ? 'warning' : 'detail', name: `Raft's rules for ${what}`, why }),
    ),
  ];
}

function judgeUndeclared(
  findings: RaftFindings,
  run: JudgedRun,
  ofClients: CheckResult | undefined,
): Outcome {
  const { allow = [], config } = run.plan;
  const breaches = findings.breaches.filter(({ rule }) => !allow.includes(rule));
  const [first] = [...breaches, ...suspicionsOf(findings, run)];
  if (first === undefined) return nothingToSay;
  const seen =
    'fact' in first ? `${first.rule}: ${breachSentence(first)}` : `Raft's rule ${first.rule} may be broken`;
  const advice =
    config !== undefined && 'bin' in config
      ? `pass --raft if the nodes implement Raft, and otherwise --allow ${first.rule}`
      : 'set `raft: true` in the adapter if the store implements Raft, and otherwise `raft: false`';
  const outcome = unsettled({
    validity: 'unknown',
    summary: `${seen}; ${advice}`,
    details: { unreadKinds: [] },
  });
  return withItems(outcome, undeclaredBreaches(breaches, ofClients));
}

function undeclaredBreaches(
  breaches: readonly Breach[],
  ofClients: CheckResult | undefined,
): readonly ExcusedEvent[] {
  // A store that had a violation before the breach needs none to have another.
  const [violatedAt] = (ofClients?.counterexamples ?? []).map(({ to }) => to).toSorted((a, b) => a - b);
  const ruling: Ruling = {
    id: 'undeclared-raft',
    level: 'detail',
    effect: 'stall',
    reason: 'nothing says whether the store implements Raft',
  };
  return breaches.flatMap((breach, i) =>
    excusedEvent(`broke the Raft rule ${breach.rule}`, breachSentence(breach), ruling).map((event) =>
      i === 0 && breach.time <= (violatedAt ?? -Infinity) ? { ...event, mayBeCause: true } : event,
    ),
  );
}

function resultOf(findings: RaftFindings, run: JudgedRun): CheckResult {
  const { plan, raftObstacle } = run;
  const { allow = [] } = plan;
  const { messages, unreadKinds, breaches } = findings;
  const {
    overview: _onlyForReports,
    stalls: _ofOtherChecks,
    staleSenders: _warnings,
    unreadExamples: _onlyForAdvice,
    ...published
  } = findings;
  const details = { ...published, doubts: findings.doubts.map(({ what, why }) => `${what}, since ${why}`) };
  const forbidden = breaches.filter(({ rule }) => !allow.includes(rule));
  if (forbidden.length > 0)
    return { ...invalidResult(forbidden), details: { ...details, breaches: forbidden } };
  const [suspicion] = suspicionsOf(findings, run);
  if (suspicion !== undefined) return { validity: 'unknown', summary: suspicionText(suspicion), details };
  if (unreadKinds.length > 0) {
    const summary = withClientsOnlyAdvice(unreadKindsText(findings, raftObstacle), plan);
    return { validity: 'unknown', summary, details };
  }
  if (messages === 0) {
    const summary = `Raft's rules were not checked for ${details.doubts.join('; nor for ')}`;
    return { validity: 'unknown', summary, details };
  }
  const allowed = allowedText(findings);
  return {
    validity: 'valid',
    summary: [evidenceText(findings), ...allowed].join('; '),
    ...(allowed.length > 0 && { caveat: allowed.join('; ') }),
    details,
  };
}

function allowedText({ breaches }: RaftFindings): readonly string[] {
  return breaches.length === 0 ? [] : [`broken but allowed: ${list(breaches.map(({ rule }) => rule))}`];
}

function evidenceText({ cases, messages, unread }: RaftFindings): string {
  const checked = list([
    plural(cases['leader-without-majority'], 'election'),
    plural(cases['two-votes'], 'vote'),
    plural(cases['commit-without-majority'], 'commit'),
  ]);
  const all = plural(messages + unread, 'message');
  const understood =
    unread === 0 ? `all ${all} understood` : `${unread.toLocaleString('en-US')} of ${all} not understood`;
  return `Raft: ${checked} checked; ${understood}`;
}

const membersAdvice =
  'if the store has changed its members, the entry that did so needs "type":"configuration"';

function invalidResult(breaches: readonly Breach[]): CheckResult {
  const [first, ...later] = breaches as readonly [Breach, ...Breach[]];
  const clauses = [
    `${first.rule}: ${breachSentence(first)}`,
    ...(first.fitsFewerMembers ? [membersAdvice] : []),
    ...(later.length === 0 ? [] : [`also broken: ${list(later.map(({ rule }) => rule))}`]),
  ];
  return {
    validity: 'invalid',
    summary: clauses.join('; '),
    violations: independentBreaches(breaches).map((breach) => ({
      name: breach.rule,
      sentence: breachSentence(breach),
      time: Math.max(0, breach.time),
    })),
  };
}
