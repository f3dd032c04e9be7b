// Turns the breaches of Raft's rules into a violation if the store is held to them. Any other breach, and any suspicion, is unknown.

import type { CheckResult } from '../../../checkers/checker.ts';
import { type CountedItem, met, notShown, violated } from '../../../checkers/checklist.ts';
import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import { type ItemEvidence, noEvidence } from '../../../checkers/item-evidence.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { plural } from '../../../checkers/plural.ts';
import {
  checkRaft,
  type Doubt,
  type RaftFindings,
  type Suspicion,
} from '../../../checkers/raft/check-raft.ts';
import { independentBreaches } from '../../../checkers/raft/consequences.ts';
import type { RaftRecording } from '../../../checkers/raft/events.ts';
import {
  type Breach,
  breachSentence,
  type RaftRuleName,
  raftRuleNames,
} from '../../../checkers/raft/rule-names.ts';
import { situations } from '../../../checkers/raft/situations.ts';
import { isHeldToRaft } from '../../facts/raft-roles.ts';
import type { StatusLine } from '../../facts/status-lines.ts';
import { withStalls } from '../checks/stall-activity.ts';
import type { JudgedRun } from '../excuses/excuse.ts';
import type { Ruling } from '../excuses/excuses.ts';
import {
  idleRaftRules,
  raftDoubt,
  undeclaredRaft,
  unreadRaft,
  unseenRaft,
} from '../excuses/listed-excuses.ts';
import { asOneCheck, excusedEvent, type Judgement, toleratedEvent, withItems } from '../judgement.ts';
import { raftCheck } from '../signatures.ts';
import { circumstancesOf } from './circumstances.ts';
import { withStaleSenders } from './stale-terms.ts';
import { noMessagesText, unreadKindsText, unreadMessagesText, withClientsOnlyAdvice } from './unread-raft.ts';

export function raftFindingsOf(
  recording: RaftRecording | undefined,
  run: JudgedRun,
  statusLines: readonly StatusLine[] | undefined,
): RaftFindings | undefined {
  if (recording === undefined) return undefined;
  const findings = checkRaft(recording, circumstancesOf(run, statusLines));
  return withStaleSenders(withStalls(findings, recording, run), recording, run);
}

interface RaftOutcome {
  /** Absent unless the rules count toward the verdict. */
  readonly judgement?: Judgement;
  readonly events?: readonly ExcusedEvent[];
}

/** `ofClients` is the result of the workload's checker, unless it has a plain cause. */
export function judgeRaft(
  findings: RaftFindings | undefined,
  run: JudgedRun,
  ofClients?: CheckResult,
): RaftOutcome {
  const { plan, raftUnseen, raftObstacle } = run;
  if (!isHeldToRaft(plan)) return findings === undefined ? {} : judgeUndeclared(findings, run, ofClients);
  const judgement = findings === undefined ? judgeSilence(run) : judgeFindings(findings, run);
  if (judgement.result.validity !== 'unknown' || suspicionsOf(findings, run).length > 0) return { judgement };
  const hasUnread = raftObstacle !== undefined || (findings?.unread ?? 0) > 0;
  if (raftUnseen !== undefined && !hasUnread) return notChecked(raftUnseen);
  // The remedies are for the author of an adapter.
  return plan.isKnownRaft ? notChecked('too few messages between the nodes could be read') : { judgement };
}

function notChecked(reason: string): RaftOutcome {
  return { events: gap("Raft's rules", { ...unseenRaft, reason }) };
}

function gap(what: string, ruling: Ruling): readonly ExcusedEvent[] {
  return excusedEvent(what, `not checked: ${what}`, ruling);
}

function judgeSilence({ plan, raftObstacle }: JudgedRun): Judgement {
  const summary = withClientsOnlyAdvice(noMessagesText(raftObstacle), plan);
  return asOneCheck(raftCheck, { validity: 'unknown', summary }, noEvidence);
}

function judgeFindings(findings: RaftFindings, run: JudgedRun): Judgement {
  const { cases, situationCounts } = findings;
  const result = resultOf(findings, run);
  const items = [
    ...raftRuleNames.flatMap((name) => ruleItem(name, findings, run) ?? []),
    ...findings.situations.map((name) =>
      met({ kind: 'situation', name }, situations[name], inCases(situationCounts[name])),
    ),
  ];
  const total = raftRuleNames.reduce((sum, name) => sum + cases[name], 0);
  const isSuspected = result.validity === 'unknown' && suspicionsOf(findings, run).length > 0;
  const judgement = withItems(
    isSuspected ? unsettled(result) : asOneCheck(raftCheck, result, inCases(total)),
    items,
  );
  if (result.validity !== 'valid') return judgement;
  const excused = [...allowedText(findings).flatMap(toleratedEvent), ...gapsOf(findings, run)];
  return { ...judgement, excused, listsCaveat: true };
}

/** No other run makes up for it. */
function unsettled(result: CheckResult): Judgement {
  const item = notShown({ kind: 'check', name: raftCheck }, result.summary, 'stall');
  return { name: raftCheck, result, items: [item] };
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

function gapsOf(findings: RaftFindings, { plan, raftObstacle }: JudgedRun): readonly ExcusedEvent[] {
  const { cases, doubts, unread } = findings;
  const unreadDoubt: Doubt = {
    what: 'the messages that were not understood',
    why: unreadMessagesText(findings, raftObstacle),
    isWide: true,
  };
  const idle = raftRuleNames.filter((name) => cases[name] === 0);
  const all = unread === 0 || plan.isKnownRaft ? doubts : [...doubts, unreadDoubt];
  return [
    ...(idle.length === 0 ? [] : gap(rulesText(idle), { ...idleRaftRules, reason: noCaseText })),
    ...all.flatMap(({ what, why, isWide }) =>
      gap(`Raft's rules for ${what}`, { ...(isWide ? unreadRaft : raftDoubt), reason: why }),
    ),
  ];
}

export const noCaseText = 'no case could be decided';

export function rulesText(names: readonly RaftRuleName[]): string {
  return `Raft's ${names.length === 1 ? 'rule' : 'rules'} ${names.join(', ')}`;
}

function judgeUndeclared(
  findings: RaftFindings,
  run: JudgedRun,
  ofClients: CheckResult | undefined,
): RaftOutcome {
  const { allow = [], config } = run.plan;
  const breaches = findings.breaches.filter(({ rule }) => !allow.includes(rule));
  const [first] = [...breaches, ...suspicionsOf(findings, run)];
  if (first === undefined) return {};
  const seen =
    'fact' in first ? `${first.rule}: ${breachSentence(first)}` : `Raft's rule ${first.rule} may be broken`;
  const advice =
    config !== undefined && 'bin' in config
      ? `pass --raft if the nodes implement Raft, and otherwise --allow ${first.rule}`
      : 'set `raft: true` in the adapter if the store implements Raft, and otherwise `raft: false`';
  return {
    judgement: unsettled({
      validity: 'unknown',
      summary: `${seen}; ${advice}`,
      details: { unreadKinds: [] },
    }),
    events: undeclaredBreaches(breaches, ofClients),
  };
}

function undeclaredBreaches(
  breaches: readonly Breach[],
  ofClients: CheckResult | undefined,
): readonly ExcusedEvent[] {
  // A store that had a violation before the breach needs none to have another.
  const [violatedAt] = (ofClients?.counterexamples ?? []).map(({ to }) => to).toSorted((a, b) => a - b);
  const ruling = {
    ...undeclaredRaft,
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
  const unchecked = `Raft's rules were not checked for ${details.doubts.join('; nor for ')}`;
  if (messages === 0) return { validity: 'unknown', summary: unchecked, details };
  const allowed = allowedText(findings);
  const caveat = [...allowed, ...(details.doubts.length === 0 ? [] : [unchecked])].join('; ');
  return {
    validity: 'valid',
    summary: [evidenceText(findings), ...allowed].join('; '),
    ...(caveat !== '' && { caveat }),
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
