// What each check of a run contributes to its verdict, and how the contributions add up.

import { type CheckResult, join } from '../../checkers/checker.ts';
import {
  type CountedItem,
  counted,
  type Goal,
  itemFor,
  met,
  notShown,
  violated,
} from '../../checkers/checklist.ts';
import { outageWords } from '../../checkers/coverage/outages.ts';
import { uncheckedWords } from '../../checkers/evidence/evidence.ts';
import { distinctEvents, type ExcusedEvent } from '../../checkers/excused-event.ts';
import { type ItemEvidence, noEvidence } from '../../checkers/item-evidence.ts';
import { stableLine } from '../core/crash-logs/crash-site.ts';
import type { Ruling } from './excuses/excuses.ts';
import { tolerated } from './excuses/listed-excuses.ts';
import { idleReadsCheck, majorityCheck } from './signatures.ts';

export interface Judgement {
  /** The name of its part in `results.json`. */
  readonly name: string;
  readonly result: CheckResult;
  readonly items: readonly CountedItem[];
  readonly excused?: readonly ExcusedEvent[];
  /** `excused` already says what the caveat of its result says. */
  readonly listsCaveat?: true;
}

const conclusions = { valid: 'valid', invalid: 'violation', unknown: 'unknown' } as const;

/** Converts the result of a `Checker`, which may be a user's, to one item, followed by any that it lists itself. `seen` is what it was given to check. */
export function asOneCheck(name: string, result: CheckResult, seen: ItemEvidence): Judgement {
  const { validity, summary, checklist = [], parts = {} } = result;
  // A violation outranks the parts without a verdict, but they remain when it is accepted.
  const undecided = Object.entries(validity === 'invalid' ? parts : {})
    .flatMap(([part, its]) => asOneCheck(`${name}: ${part}`, its, seen).items)
    .filter(({ status }) => status === 'not-shown');
  const counts = validity === 'valid' ? new Set(caveatsOf(result).filter(isCount)) : [];
  const items = [
    itemFor({ kind: 'check', name }, conclusions[validity], [summary, ...counts].join('; '), seen),
    ...checklist.map((item) => counted(item, seen)),
    ...undecided,
  ];
  return { name, result, items };
}

/** For a checker whose verdict is nothing but its items. One that has thrown has none. */
export function asItems(name: string, result: CheckResult, seen: ItemEvidence): Judgement {
  return result.checklist === undefined
    ? asOneCheck(name, result, seen)
    : { name, result, items: result.checklist.map((item) => counted(item, seen)) };
}

export function withItems(judgement: Judgement, more: readonly CountedItem[]): Judgement {
  return { ...judgement, items: [...judgement.items, ...more] };
}

/** The item for something that went wrong, under its excuse if it has one. */
export function itemOfFailure(goal: Goal, sentence: string, ruling: Ruling | undefined): CountedItem {
  if (ruling === undefined) return violated(goal, sentence);
  const detail = `${sentence} (not a violation, because ${ruling.reason})`;
  if (ruling.effect === 'valid') return met(goal, detail, noEvidence);
  return notShown(goal, detail, ruling.effect === 'stall' ? 'stall' : undefined);
}

/** Puts items that are not shown in the place of those with the same names, unless those are violated. */
export function withOpenItems(judgement: Judgement, open: readonly CountedItem[]): Judgement {
  const items = judgement.items.map((item) =>
    item.status === 'violated' ? item : (open.find(({ name }) => name === item.name) ?? item),
  );
  if (open.length === 0 || judgement.result.validity === 'invalid') return { ...judgement, items };
  const summary = items.flatMap(({ status, detail }) => (status === 'met' ? [] : detail)).join('; ');
  const result = { ...judgement.result, validity: 'unknown', summary, checklist: items } as const;
  return { ...judgement, result, items };
}

export function excusedEvent(signature: string, sentence: string, ruling?: Ruling): readonly ExcusedEvent[] {
  return ruling ? [{ excuse: ruling.id, signature, sentence, reason: ruling.reason, count: 1 }] : [];
}

export function resultsOf(judgements: readonly Judgement[]): Readonly<Record<string, CheckResult>> {
  return Object.fromEntries(judgements.map(({ name, result }) => [name, result]));
}

function caveatsOf({ validity, caveat, parts = {} }: CheckResult): readonly string[] {
  const own = validity === 'valid' && caveat !== undefined ? [caveat] : [];
  return [...own, ...Object.values(parts).flatMap(caveatsOf)];
}

/** The number of unchecked writes is no event, so it goes into the checklist instead. */
const isCount = (caveat: string): boolean => caveat.endsWith(uncheckedWords);

export function toleratedEvent(sentence: string): readonly ExcusedEvent[] {
  const reason = sentence.startsWith(outageWords)
    ? 'a system may be unavailable during a fault'
    : 'the test does not forbid it';
  return excusedEvent(stableLine(sentence), sentence, { ...tolerated, reason });
}

function toleratedIn(result: CheckResult): readonly ExcusedEvent[] {
  return caveatsOf(result)
    .filter((sentence) => !isCount(sentence))
    .flatMap(toleratedEvent);
}

/** The result of a whole run or file, with all items and excused events. */
export function addUpJudgements(
  judgements: readonly Judgement[],
  events: readonly ExcusedEvent[] = [],
): CheckResult {
  const all = distinctEvents([
    ...judgements.flatMap(({ excused = [], result, listsCaveat }) =>
      listsCaveat ? excused : [...excused, ...toleratedIn(result)],
    ),
    ...events,
  ]);
  // An outage during a fault is not excused where it is the violation.
  const isOutageInvalid = [majorityCheck, idleReadsCheck].some(
    (check) => resultsOf(judgements)[check]?.validity === 'invalid',
  );
  const excused = all.filter(({ sentence }) => !isOutageInvalid || !sentence.startsWith(outageWords));
  return {
    ...join(resultsOf(judgements)),
    checklist: judgements.flatMap(({ items }) => items),
    ...(excused.length > 0 && { excused }),
  };
}
