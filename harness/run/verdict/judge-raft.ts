// Turns the breaches of Raft's rules into a verdict if the store declares Raft, and into warnings if it does not.

import type { CheckResult } from '../../../checkers/checker.ts';
import { met } from '../../../checkers/checklist.ts';
import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import { list } from '../../../checkers/linearizability/explain/describe-operation.ts';
import { plural } from '../../../checkers/plural.ts';
import { checkRaft, type RaftFindings } from '../../../checkers/raft/check-raft.ts';
import type { RaftRecording } from '../../../checkers/raft/events.ts';
import { type Breach, breachSentence } from '../../../checkers/raft/rule-names.ts';
import { situations } from '../../../checkers/raft/situations.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { circumstancesOf } from '../raft/circumstances.ts';
import { raftLogVariable } from '../raft/file-source.ts';
import type { StatusLine } from '../status/status-file.ts';
import type { JudgedRun } from './excuse.ts';
import { asOneCheck, excusedEvent, type Judgement } from './judgement.ts';
import { undeclaredRaft } from './listed-excuses.ts';
import { raftCheck } from './signatures.ts';

export function raftFindingsOf(
  recording: RaftRecording | undefined,
  run: JudgedRun,
  statusLines: readonly StatusLine[] | undefined,
): RaftFindings | undefined {
  return recording && checkRaft(recording, circumstancesOf(run, statusLines));
}

export function judgeRaft(findings: RaftFindings | undefined, { plan }: JudgedRun): Judgement {
  const judgement = asOneCheck(
    raftCheck,
    findings ? resultOf(findings, plan.allow ?? []) : unreadable(plan.environment),
  );
  const reached = (findings?.situations ?? []).map((name) =>
    met({ kind: 'situation', name }, situations[name]),
  );
  return { ...judgement, items: [...judgement.items, ...reached] };
}

/** `ofClients` is the result of the workload's checker. */
export function raftWarnings(
  { breaches }: RaftFindings,
  ofClients: CheckResult | undefined,
): readonly ExcusedEvent[] {
  // A store that had a violation before the breach needs none to have another.
  const [violatedAt] = (ofClients?.counterexamples ?? []).map(({ to }) => to).toSorted((a, b) => a - b);
  const ruling = {
    ...undeclaredRaft,
    reason: 'the store is not declared with `raft: true`, which makes this a violation',
  };
  return breaches.flatMap((breach, i) =>
    excusedEvent(`broke the Raft rule ${breach.rule}`, breachSentence(breach), ruling).map((event) =>
      i === 0 && breach.time <= (violatedAt ?? -Infinity) ? { ...event, mayBeCause: true } : event,
    ),
  );
}

function unreadable(environment: string): CheckResult {
  const remedy = traitsOf(environment).hasVirtualTime
    ? "give the adapter a raftMessage function that maps their JSON to the paper's names"
    : 'use --env sim, which reads JSON from the network';
  return {
    validity: 'unknown',
    summary: `no Raft message could be read; ${remedy}, or have the nodes append them to the file in ${raftLogVariable}`,
  };
}

function resultOf(findings: RaftFindings, allow: readonly string[]): CheckResult {
  const { messages, breaches, doubts } = findings;
  const forbidden = breaches.filter(({ rule }) => !allow.includes(rule));
  if (forbidden.length > 0)
    return { ...invalidResult(forbidden), details: { ...findings, breaches: forbidden } };
  const unchecked =
    doubts.length === 0 ? [] : [`Raft's rules were not checked for ${doubts.join('; nor for ')}`];
  if (messages === 0) return { validity: 'unknown', summary: unchecked.join('; '), details: findings };
  const allowed =
    breaches.length === 0 ? [] : [`broken but allowed: ${list(breaches.map(({ rule }) => rule))}`];
  const caveats = [...allowed, ...unchecked];
  const held = breaches.length === 0 ? 'no rule was broken' : 'only allowed violations';
  return {
    validity: 'valid',
    summary: [`${plural(messages, 'Raft message')}: ${held}`, ...caveats].join('; '),
    ...(caveats.length > 0 && { caveat: caveats.join('; ') }),
    details: findings,
  };
}

/** The later breaches mostly follow from the first. */
function invalidResult(breaches: readonly Breach[]): CheckResult {
  const [first, ...later] = breaches as readonly [Breach, ...Breach[]];
  const besides = later.length === 0 ? '' : `; also broken: ${list(later.map(({ rule }) => rule))}`;
  return {
    validity: 'invalid',
    summary: `${first.rule}: ${breachSentence(first)}${besides}`,
    violations: breaches.map((breach) => ({
      name: breach.rule,
      sentence: breachSentence(breach),
      time: Math.max(0, breach.time),
    })),
  };
}
