// Collects the operations of a run for its page.

import { ABSENT } from '../../checkers/history/columns.ts';
import type { History } from '../../checkers/history/history.ts';
import { httpStatusOf } from '../../checkers/history/http-status.ts';
import type { Op } from '../../checkers/history/operation.ts';
import { counterexampleLines } from '../files/counterexample-file.ts';
import { resultsJson } from '../files/results-json.ts';
import { faultColor } from '../html/palette.ts';
import type { RunView } from '../html/run-view.ts';
import { outcomeAt } from '../model/operations/run-facts.ts';
import { keyLinearizations } from './key-linearizations.ts';
import { type OpData, outcomes, type PageData } from './operations.ts';

/** If a run has more than `limit` operations, the page has those around the first violation, and says so. */
export function pageData(
  { run, facts, axis, spans, wrong, missedRecovery: missed }: RunView,
  limit = 1_000_000,
): PageData {
  const { history, plan, result } = run;
  const counterexamples = result.counterexamples ?? [];
  const center = facts.invocations.indexOf(counterexamples[0]?.culprit ?? 0);
  const before = Math.max(0, Math.min(facts.operations - limit, center - Math.floor(limit / 2)));
  const chosen = facts.invocations.subarray(before, before + limit);
  const members = new Set(counterexamples.flatMap(({ operations }) => operations.map(({ id }) => id)));
  const positions = new Map<number, number>();
  for (let op = 0; op < chosen.length; op++) if (members.has(chosen[op]!)) positions.set(chosen[op]!, op);
  return {
    ...columnsOf(history, chosen),
    before,
    leftOut: facts.operations - chosen.length,
    others: nemesisOps(history),
    threads: plan.concurrency,
    end: microseconds(facts.end),
    ...(axis.waitFrom !== undefined && { waitFrom: microseconds(axis.waitFrom) }),
    spans: spans.flatMap(({ name, colour, hasNoEffect, ...span }) =>
      (span.stages ?? [span]).map(({ targets, from, to }) => ({
        name,
        targets,
        ...(hasNoEffect && { hasNoEffect }),
        colour: faultColor(colour),
        from: microseconds(from),
        to: microseconds(Math.min(to, facts.end)),
      })),
    ),
    marks: (run.watched?.marks ?? [])
      .filter(({ from }) => from <= facts.end)
      .map((mark) => ({ ...mark, from: microseconds(mark.from), to: microseconds(mark.to) }))
      .sort((a, b) => a.from - b.from),
    ...(missed && { deadline: { at: microseconds(missed.deadline), sentence: missed.sentence } }),
    ...(wrong && { wrong }),
    violations: counterexamples.map(({ sentence, operations, culprit }) => ({
      sentence,
      operations: [...new Set([culprit, ...operations.map(({ id }) => id)])].flatMap(
        (id) => positions.get(id) ?? [],
      ),
    })),
    // A linearization starts from the first operation of its key.
    linearizations: chosen.length === facts.operations ? keyLinearizations(run, chosen) : [],
    results: resultsJson(run),
    counterexample: counterexampleLines(run) ?? '',
  };
}

function nemesisOps(history: History): Op[] {
  const ops: Op[] = [];
  for (let index = 0; index < history.length; index++)
    if (history.isNemesis(index)) ops.push(history.op(index));
  return ops;
}

/** Numbers distinct values in order of first use. */
class Numbering<T> {
  readonly values: T[] = [];
  readonly #numbers = new Map<number | string, number>();

  /** Counted from 1. */
  of(name: number | string, make: () => T): number {
    let number = this.#numbers.get(name);
    if (number === undefined) this.#numbers.set(name, (number = this.values.push(make())));
    return number;
  }
}

/** Builds the columns without an object per op, which would take most of a large page's time and memory. */
function columnsOf(history: History, invocations: Int32Array): Pick<PageData, 'columns' | 'names' | 'data'> {
  const { columns: raw, dictionary, errors, found } = history.raw;
  const failures = new Set([...errors, ...found.keys()]);
  const names = new Numbering<string>();
  const data = new Numbering<OpData>();
  const column = (numberOf: (index: number, end: number, op: number) => number): Float64Array => {
    const numbers = new Float64Array(invocations.length);
    // `Float64Array.from` takes ten times as long.
    for (let op = 0; op < numbers.length; op++) {
      const index = invocations[op]!;
      numbers[op] = numberOf(index, raw.partner[index]!, op);
    }
    return numbers;
  };
  const timeAt = (index: number): number => microseconds(raw.time[index]!);
  const nameIn = (numbers: Int32Array) => (index: number) => {
    const name = numbers[index]!;
    return name === ABSENT ? 0 : names.of(name, () => dictionary.get(name) as string);
  };
  const dataAt = (index: number): number => {
    if (failures.has(index)) {
      const failure = failureAt(history, index);
      return -data.of(JSON.stringify(failure), () => failure);
    }
    const value = raw.value[index]!;
    if (value === ABSENT) return 0;
    // The dictionary encodes small integers as negative numbers.
    if (value < ABSENT) return (dictionary.get(value) as number) + 1;
    return -data.of(value, () => ({ value: dictionary.get(value)! }));
  };
  const columns = {
    step: column((index, _, op) => index - (invocations[op - 1] ?? 0)),
    span: column((index, end) => (end === -1 ? 0 : end - index)),
    gap: column((index, _, op) => timeAt(index) - (op === 0 ? 0 : timeAt(invocations[op - 1]!))),
    took: column((index, end) => (end === -1 ? 0 : timeAt(end) - timeAt(index))),
    process: column((index) => raw.process[index]!),
    f: column(nameIn(raw.f)),
    key: column(nameIn(raw.key)),
    node: column(nameIn(raw.node)),
    outcome: column((_, end) => outcomes.indexOf(outcomeAt(history, end))),
    call: column(dataAt),
    answer: column((_, end) => (end === -1 ? 0 : dataAt(end))),
    httpStatus: column((index) => httpStatusOf(history, index) ?? 0),
  };
  return { columns, names: names.values, data: data.values };
}

function failureAt(history: History, index: number): OpData {
  const [value, error, found] = [history.value(index), history.error(index), history.found(index)];
  return {
    ...(value !== undefined && { value }),
    ...(error !== undefined && { error }),
    ...(found !== undefined && { found }),
  };
}

function microseconds(nanos: number): number {
  return Math.floor(nanos / 1000);
}
