// Parses the text that `faultline explain` prints for each violation of a run, and checks every sentence against the history.

import type { Counterexample } from '../../checkers/counterexample.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { explanationText } from '../model/verdict/verdict-text.ts';
import {
  collectionHeadlines,
  collectionReasons,
  countWrongElements,
  elementLines,
} from './collection-forms.fixture.ts';
import { faultLines, guesses, nodeLines } from './fault-forms.fixture.ts';
import { guaranteeHeadlines, guaranteeLines } from './guarantee-forms.fixture.ts';
import { kvHeadlines, kvObservations, kvReasons, revisionLines, watchLines } from './kv-forms.fixture.ts';
import { orderLines } from './order-forms.fixture.ts';
import { otherHeadlines, otherReasons, rangeLines } from './other-object-forms.fixture.ts';
import { pairCalls, type RecordedCall } from './recorded-calls.fixture.ts';
import {
  mentions,
  observations,
  registerHeadlines,
  registerReasons,
  sharedHeadlines,
  sharedReasons,
} from './register-forms.fixture.ts';
import {
  checkSentence,
  type Evidence,
  type Form,
  form,
  integer,
  oneOf,
  pattern,
} from './sentence-forms.fixture.ts';
import {
  transactionHeadlines,
  transactionLines,
  transactionObservations,
} from './transaction-forms.fixture.ts';
import { writerRemarks } from './writer-forms.fixture.ts';

const objectHeadlines = [
  ...registerHeadlines,
  ...sharedHeadlines,
  ...collectionHeadlines,
  ...otherHeadlines,
  ...guaranteeHeadlines,
];
const reasons = [
  ...registerReasons,
  ...sharedReasons,
  ...collectionReasons,
  ...otherReasons,
  ...transactionLines,
];
const moreElements = form`${integer} more`(() => true);

/** By heading. */
const sections: readonly (readonly [RegExp, readonly Form[]])[] = [
  [/^Observed$/, [...observations, ...transactionObservations]],
  [/^Why |^Explanation$/, reasons],
  [/^Other operations mentioned$/, mentions],
  [/^Longest valid order$/, orderLines],
  [/^Cycle \(/, [...transactionLines, ...guaranteeLines]],
  [/^Wrong element$|wrong elements of this kind$/, [...elementLines, moreElements]],
  [/^Allowed: /, rangeLines],
  [/^Faults (?:at that time|from the (?:write|delete) on)$/, faultLines],
  [/^Node states$/, nodeLines],
  [/^Possible causes /, guesses],
];

/** The sentences of a key-value store resemble a register's, but mean something else. */
const kvSections: typeof sections = [
  [/^Observed$/, kvObservations],
  [/^Explanation$/, kvReasons],
  [/^Allowed: /, revisionLines],
  [/^Revisions near the violation$/, watchLines],
  ...sections,
];

const initial = pattern(
  /(?:No initial value makes these operations valid\. |The key was absent at the start\. |The initial value was "(?:0|free|\[\]|\{\})"\. )?/,
  () => true,
);
const where = oneOf('on this key', 'in the history');
const reductions = [
  form`${initial}Reduced from ${integer} operations ${where} to ${integer}.`(
    ({ calls, shown }, _, before, _where, after) => before === calls.length && isProofSize(shown, after),
  ),
  form`Reduced from ${integer} operations ${where} to ${integer}, too many to show: the operation shown fits into no order of the others.`(
    ({ calls }, before, _, after) => before === calls.length && after > 1 && after <= before,
  ),
  form`${initial}These are all ${integer} operations ${where}.`(
    ({ calls, shown }, _, count) => count === calls.length && count === shown.length,
  ),
  form`${initial}This is the only operation ${where}.`(({ calls }) => calls.length === 1),
];

/** A failed operation that took effect is shown, but need not be counted as a part of the proof. */
function isProofSize(shown: readonly RecordedCall[], size: number): boolean {
  return size <= shown.length && size >= shown.filter(({ outcome }) => outcome !== 'fail').length;
}

export interface FactCheck {
  /** Sentences that are false, or have a form that no check knows, each with the explanation that it is from. */
  readonly problems: readonly string[];
  /** The checked text of each violation. */
  readonly explanations: readonly string[];
}

/** `edit` changes each explanation before it is checked. */
export function checkExplanations(run: TestRun, edit = (text: string): string => text): FactCheck {
  const ops = [...run.history];
  const all = pairCalls(ops.filter(({ process }) => process !== 'nemesis'));
  const nemesis = pairCalls(ops.filter(({ process }) => process === 'nemesis'));
  const checks = (run.result.counterexamples ?? []).map((found) => {
    const text = edit(explanationOf(run, found));
    const numbered = (number: string | undefined): RecordedCall[] =>
      all.filter((call) => call.number === Number(number));
    const observed = /^Observed:\n((?: {2}- .*\n)+)/m.exec(text)?.[1] ?? '';
    const evidence: Evidence = {
      all,
      calls: all.filter(({ key }) => found.key === undefined || key === found.key),
      shown: [...observed.matchAll(/operation (\d+)/g)].flatMap(([, number]) => numbered(number)),
      culprit: all.find(({ start }) => start === found.culprit) as RecordedCall,
      transactions: new Map(
        [...observed.matchAll(/(T\d+) is operation (\d+)/g)].flatMap(([, name = '', number]) =>
          numbered(number).map((call) => [name, call] as const),
        ),
      ),
      nemesis,
      nodes: run.plan.nodes,
      leaders: run.watched?.leaders ?? [],
      section: [],
    };
    return {
      text,
      problems: findProblems(text, found.key, evidence, run.plan.model === 'kv').map(
        (problem) => `${problem}\n\n${text}`,
      ),
    };
  });
  return {
    problems: checks.flatMap(({ problems }) => problems),
    explanations: checks.map(({ text }) => text),
  };
}

/** The text as if this were the only violation, without its title and diagram. */
function explanationOf(run: TestRun, found: Counterexample): string {
  const verdict = {
    conclusion: 'violation',
    sentence: found.sentence,
    reason: found.sentence,
    partial: false,
    checklist: [],
  } as const;
  const text = explanationText({
    ...run,
    verdict,
    result: { validity: 'invalid', summary: '', counterexamples: [found] },
  });
  const [headline, _title, _diagram, ...body] = text.split('\n\n');
  return [headline, ...body].join('\n');
}

function findProblems(text: string, key: string | undefined, evidence: Evidence, isKv: boolean): string[] {
  const [first = '', ...lines] = text.split('\n');
  // The forms for a loss claim only that no later read has the data, which also holds if it is missing.
  const named = first.replace(/^missing (?=write|delete|element|append)/, 'lost ');
  const headline = key === undefined ? named : named.replace(` on key ${key}:`, ':');
  const check = (forms: readonly Form[], sentence: string, section: readonly string[] = []): string[] => {
    const verdict = checkSentence(forms, sentence, { ...evidence, section });
    return verdict === true
      ? []
      : [`${verdict === false ? 'False' : 'Unknown form, or no such operation'}: ${sentence}`];
  };
  const blocks = lines.join('\n').split(/\n(?! {2}- )/);
  return [
    ...check(
      isKv ? kvHeadlines : evidence.transactions.size > 0 ? transactionHeadlines : objectHeadlines,
      headline,
    ),
    ...blocks.flatMap((block) => {
      const [title = '', ...items] = block.split('\n  - ');
      if (items.length === 0) return check([...writerRemarks, ...reductions], title);
      const heading = title.slice(0, -1);
      const forms = (isKv ? kvSections : sections).find(([name]) => name.test(heading))?.[1] ?? [];
      const clauses = items.map(clauseOf);
      return [
        ...(heading.startsWith('Allowed: ') ? check(forms, clauseOf(heading)) : []),
        ...checkElementCount(heading, headline, evidence),
        ...clauses.flatMap((clause) => check(forms, clause, clauses)),
      ];
    }),
  ];
}

function checkElementCount(heading: string, headline: string, evidence: Evidence): string[] {
  const [, stated] = /^(\d+) wrong elements/.exec(heading) ?? [];
  if (stated === undefined && heading !== 'Wrong element') return [];
  const count = countWrongElements(evidence, headline) ?? 1;
  return count === Number(stated ?? 1) ? [] : [`False, there are ${count}: ${heading}`];
}

/** Removes the capital and the full stop. */
function clauseOf(sentence: string): string {
  return sentence.replace(/^[A-Z](?!\d)/, (letter) => letter.toLowerCase()).replace(/\.$/, '');
}
