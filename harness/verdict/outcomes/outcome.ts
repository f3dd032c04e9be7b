// What a check says about a run, and how the result of a `Checker` becomes that.

import { type CheckResult, join } from '../../../checkers/checker.ts';
import {
  type CountedItem,
  counted,
  type Goal,
  itemFor,
  met,
  notShown,
  violated,
} from '../../../checkers/checklist.ts';
import { type ExcusedEvent, excused } from '../../../checkers/excused-event.ts';
import { type ItemEvidence, noEvidence } from '../../../checkers/item-evidence.ts';
import { addUp, isOnChecklist, listsOf } from '../../../checkers/items.ts';
import { plural } from '../../../checkers/plural.ts';
import type { UncheckedItem } from '../../../checkers/unchecked-item.ts';
import { stableLine } from '../../core/crash-logs/crash-site.ts';
import type { Ruling } from '../excuses/excuse.ts';

export type ReportedItem = CountedItem | ExcusedEvent | UncheckedItem;

export interface Outcome {
  readonly items: readonly ReportedItem[];
  /** The check's entries in the `parts` of results.json. A violated item needs one, which names its violation. */
  readonly parts?: Readonly<Record<string, CheckResult>>;
  /** Clauses that follow any violation of the run. */
  readonly context?: readonly string[];
}

export const nothingToSay: Outcome = { items: [] };

export function combine(...outcomes: readonly Outcome[]): Required<Outcome> {
  return {
    items: outcomes.flatMap(({ items }) => items),
    parts: Object.fromEntries(outcomes.flatMap(({ parts = {} }) => Object.entries(parts))),
    context: outcomes.flatMap(({ context = [] }) => context),
  };
}

export function withItems(outcome: Outcome, items: readonly ReportedItem[]): Outcome {
  return combine(outcome, { items });
}

/** The result of a whole run or file. Its checklist keeps every item, but each event and gap is listed once. */
export function resultOfAll({ items, parts, context }: Required<Outcome>): CheckResult {
  const listed = addUp(items.filter((item) => !isOnChecklist(item)));
  return {
    ...join(parts),
    ...listsOf([...items.filter(isOnChecklist), ...listed]),
    ...(context.length > 0 && { context }),
  };
}

const toleratedId = 'tolerated';

const conclusions = { valid: 'valid', invalid: 'violation', unknown: 'unknown' } as const;

/** Converts the result of a `Checker`, which may be a user's, to one item, followed by any that it lists itself. `seen` is what it was given to check. */
export function asOneCheck(name: string, result: CheckResult, seen: ItemEvidence): Outcome {
  const { validity, summary, checklist = [], parts = {} } = result;
  // A violation outranks the parts without a verdict, but they remain when it is accepted.
  const undecided = Object.entries(validity === 'invalid' ? parts : {})
    .flatMap(([part, its]) => asOneCheck(`${name}: ${part}`, its, seen).items)
    .filter(({ status }) => status === 'not-shown');
  const counts = validity === 'valid' ? new Set(withParts(result).flatMap(uncheckedWritesText)) : [];
  const items = [
    itemFor({ kind: 'check', name }, conclusions[validity], [summary, ...counts].join('; '), seen),
    ...checklist.map((item) => counted(item, seen)),
    ...undecided,
    ...listedIn(result),
  ];
  return { parts: { [name]: result }, items };
}

/** For a checker whose verdict is nothing but its items. One that has thrown has none. */
export function asItems(name: string, result: CheckResult, seen: ItemEvidence): Outcome {
  if (result.checklist === undefined) return asOneCheck(name, result, seen);
  const items = [...result.checklist.map((item) => counted(item, seen)), ...listedIn(result)];
  return { parts: { [name]: result }, items };
}

function withParts(result: CheckResult): readonly CheckResult[] {
  return [result, ...Object.values(result.parts ?? {}).flatMap(withParts)];
}

function uncheckedWritesText({ validity, uncheckedWrites }: CheckResult): readonly string[] {
  if (validity !== 'valid' || uncheckedWrites === undefined) return [];
  return [`${plural(uncheckedWrites, 'write')} unchecked by a later read`];
}

function listedIn(result: CheckResult): readonly ReportedItem[] {
  return withParts(result).flatMap(({ validity, caveat, excused: events = [], omissions = [] }) => [
    ...(validity === 'valid' && caveat !== undefined ? [tolerated(caveat)] : []),
    ...events,
    ...omissions,
  ]);
}

/** Something that a check has seen, and that the test does not forbid. */
export function tolerated(sentence: string): ExcusedEvent {
  const reason = 'the test does not forbid it';
  return excused({ excuse: toleratedId, level: 'detail', signature: stableLine(sentence), sentence, reason });
}

/** The item for something that went wrong, under its excuse if it has one. */
export function itemOfFailure(goal: Goal, sentence: string, ruling: Ruling | undefined): CountedItem {
  if (ruling === undefined) return violated(goal, sentence);
  const detail = `${sentence} (not a violation, because ${ruling.reason})`;
  if (ruling.effect === 'valid') return met(goal, detail, noEvidence);
  return notShown(goal, detail, ruling.effect === 'stall' ? 'stall' : undefined);
}

/** Empty without a ruling. */
export function excusedEvent(signature: string, sentence: string, ruling?: Ruling): readonly ExcusedEvent[] {
  if (ruling === undefined) return [];
  return [excused({ excuse: ruling.id, level: ruling.level, signature, sentence, reason: ruling.reason })];
}

/** Puts items that are not shown in the place of those with the same names, unless those are violated. */
export function withOpenItems(outcome: Outcome, open: readonly CountedItem[]): Outcome {
  if (open.length === 0) return outcome;
  // Only a valid result has a caveat.
  const kept = outcome.items.filter((item) => item.status !== 'excused' || item.excuse !== toleratedId);
  const items = kept.map((item) =>
    item.status === 'met' || item.status === 'not-shown'
      ? (open.find(({ name }) => name === item.name) ?? item)
      : item,
  );
  const checklist = items.filter(isOnChecklist);
  const summary = checklist.flatMap(({ status, detail }) => (status === 'met' ? [] : detail)).join('; ');
  const parts = Object.entries(outcome.parts ?? {}).map(([name, result]): [string, CheckResult] => [
    name,
    result.validity === 'invalid' ? result : { ...result, validity: 'unknown', summary, checklist },
  ]);
  return { ...outcome, items, parts: Object.fromEntries(parts) };
}

/** Whether a check has found a violation, or the healed cluster accepted no write. Advice on a stronger test is then beside the point. */
export function hasFailedOrStalled({ parts = {} }: Outcome): boolean {
  return Object.values(parts).some(
    ({ validity, lacks = [] }) => validity === 'invalid' || lacks.some(({ of }) => of === 'recovery'),
  );
}
