// Describes a counterexample in words, the same in every report: a title, and sections of sentences.

import type { CheckResult } from '../../../checkers/checker.ts';
import { asSuspectedLoss, missedData } from '../../../checkers/consistency/missing-data.ts';
import type { Counterexample, ViolationShape } from '../../../checkers/counterexample.ts';
import type { History } from '../../../checkers/history/history.ts';
import { invocationsOn } from '../../../checkers/history/operation-kinds.ts';
import { isLostDelete, missedChange } from '../../../checkers/linearizability/explain/deleted-key.ts';
import { plural } from '../../../checkers/plural.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { keyText, valueText } from '../../text/operation-text.ts';
import { countText, safeLine, shortened } from '../../text/safe-text.ts';
import { shownViolation } from '../../violations/violation-kinds.ts';
import { describeFaultsBetween } from '../faults/faults-at-answer.ts';
import { describeNodeStates, nodeStates } from '../nodes/node-states.ts';
import { invalidKeysWithoutCounterexample } from '../operations/key-verdicts.ts';
import { withOperationNumbers } from '../operations/operation-numbers.ts';
import { isImported } from '../operations/run-facts.ts';
import { hypotheses } from './hypotheses.ts';
import { incidentOf } from './incident.ts';
import { mentionedOperations } from './mentioned-operations.ts';
import { certainAt } from './wrong-answers.ts';

/** Titles for the shapes whose identifiers do not read well. */
const shapeNames: Partial<Record<ViolationShape, string>> = {
  'never-written': 'Read of a value never written',
  'failed-took-effect': 'Failed operation that took effect',
  'reads-backwards': 'Reads going backwards',
  'double-cas': 'Two successful cas from one value',
  'failed-cas': 'Failed cas that should have succeeded',
  'taken-twice': 'Value taken twice',
  'out-of-order': 'Values out of order',
  'wrongly-empty': 'Empty result despite a stored value',
  'resurrected-element': 'Resurrected element',
  'reads-disagree': 'Reads that contradict each other',
  'two-holders': 'Lock held twice',
  'released-by-another': 'Lock released by a client that did not hold it',
  'token-went-back': 'Fencing token went backwards',
  'stale-write': 'Write accepted from a stale lock holder',
  'appended-twice': 'Value appended twice',
  'applied-twice': 'Call applied twice',
  cycle: 'Dependency cycle',
  other: 'No valid order',
};

/** `Stale read on key k17`. */
export function counterexampleTitle(violation: Counterexample): string {
  const apparent = asSuspectedLoss(violation);
  const { key, shape, title, evidence, suspectedLoss } = apparent;
  // The names of the shapes are about registers and collections, and would be wrong for an event or a rejection.
  if (evidence?.kind === 'elements' && evidence.isDescribed === true && title !== undefined)
    return capitalized(title);
  const lostNoun = isLostDelete(apparent) ? 'lost delete' : shape;
  const noun = suspectedLoss === undefined ? lostNoun : `missing ${missedData(apparent)}`;
  const name = shapeNames[shape] ?? capitalized(noun.replaceAll('-', ' '));
  return `${name}${key === undefined ? '' : ` on key ${keyText(key)}`}`;
}

/** The sentence without the name of the violation, which the title already has. */
export function withoutShape({ sentence, happened }: Counterexample): string {
  return happened ?? sentence;
}

export interface ViolationSection {
  readonly name: 'observed' | 'reasons' | 'mentioned' | 'details' | 'faults' | 'nodes' | 'causes';
  readonly title: string;
  /** Complete sentences, safe to print. */
  readonly lines: readonly string[];
}

const maxLineLength = 500;

/** Sections without lines are omitted. `isWhole` includes details that short texts omit. */
export function violationSections(
  counterexample: Counterexample,
  run: TestRun,
  isWhole = false,
): ViolationSection[] {
  const { reasonsTitle, details } = shownViolation(counterexample);
  const states = nodeStates(run, counterexample);
  const { title, lines } = details(isWhole);
  const sentence = (line: string) =>
    asSentence(safeLine(shortened(withOperationNumbers(line, run.history), maxLineLength)));
  const isLostWrite = incidentOf(run.history, counterexample).act !== 'gave the wrong answer';
  const sections: [ViolationSection['name'], string, readonly string[]][] = [
    ['observed', 'Observed', counterexample.observed],
    ['reasons', reasonsTitle, counterexample.because],
    ['mentioned', 'Other operations mentioned', mentionedOperations(counterexample, run.history)],
    ['details', title, lines],
    [
      'faults',
      isLostWrite ? `Faults from the ${missedChange(counterexample)} on` : 'Faults at that time',
      faultLines(run, counterexample),
    ],
    ['nodes', 'Node states', describeNodeStates(run.history, counterexample, states)],
    ['causes', 'Possible causes (guesses, not tested)', hypotheses(run, counterexample, states)],
  ];
  return sections.flatMap(([name, heading, clauses]) =>
    clauses.length === 0 ? [] : [{ name, title: heading, lines: clauses.map(sentence) }],
  );
}

function faultLines(run: TestRun, violation: Counterexample): readonly string[] {
  const { history, plan } = run;
  const period = { from: violation.from, to: certainAt(history, violation) };
  const faults = describeFaultsBetween(history, plan, period, incidentOf(history, violation));
  return faults.length > 0 || isImported(run) ? faults : ['none'];
}

/** The state before these operations, and how many others were removed. */
export function reductionText(counterexample: Counterexample, history: History): string {
  const { key, operations, among, evidence } = counterexample;
  // Checkers do not count operations that had no effect. In a log, one operation can use several keys.
  const operationsBefore = Math.max(counterexample.operationsBefore, invocationsOn(history, key).length);
  const where = key === undefined ? 'in the history' : 'on this key';
  const initial = evidence === undefined && among === undefined ? `${initialText(counterexample)} ` : '';
  if (among !== undefined)
    return `Reduced from ${plural(operationsBefore, 'operation')} ${where} to ${countText(among.length)}, too many to show: the operation shown fits into no order of the others.`;
  if (operationsBefore <= operations.length) {
    const all =
      operations.length === 1
        ? 'This is the only operation'
        : `These are all ${operations.length} operations`;
    return `${initial}${all} ${where}.`;
  }
  return `${initial}Reduced from ${plural(operationsBefore, 'operation')} ${where} to ${operations.length}.`;
}

function initialText({ initial }: Counterexample): string {
  if (initial === undefined) return 'No initial value makes these operations valid.';
  return initial.value === undefined
    ? 'The key was absent at the start.'
    : `The initial value was ${valueText(initial.value)}.`;
}

/** Sentences about the violations other than the `shown` ones. `where`: the file or output that has them. */
export function furtherViolations(result: CheckResult, shown: number, where: string): string[] {
  const more = (result.counterexamples ?? []).length - shown;
  const others = invalidKeysWithoutCounterexample(result);
  const are = others === 1 ? 'is' : 'are';
  return [
    more > 0 ? `${plural(more, 'more violation')} in ${where}.` : [],
    others > 0 ? `${plural(others, 'more key')} ${are} not linearizable.` : [],
  ].flat();
}

/** Converts a clause to a sentence with a capital and a full stop. Names such as n5 keep their spelling. */
export function asSentence(clause: string): string {
  const sentence = capitalized(clause);
  return /[.!?…]$|: (?:\S+=\S+ )?faultline \S+ [^,;]*$/.test(sentence) ? sentence : `${sentence}.`;
}

export function capitalized(clause: string): string {
  return /^[a-z]+[-_]?\d/.test(clause) ? clause : clause.charAt(0).toUpperCase() + clause.slice(1);
}
