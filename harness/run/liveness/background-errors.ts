// The errors of earlier warm-ups, which one short warm-up may lack by chance. A campaign pools them, and passes them to each trial as
// `--background-errors`, so that the trial repeats without the campaign. They can acquit a closing lap, but never convict one. Pure.

import * as v from 'valibot';
import type { History } from '../../../checkers/history/history.ts';
import type { JudgedPlan, RecordedExit } from '../verdict/recorded-facts.ts';
import { Timeline } from '../verdict/timeline.ts';
import { callsBetween } from './ended-calls.ts';
import { baselineOf, readCalls } from './read-laps.ts';
import { pooled, type Tally, tallyOfWarmUp } from './tally.ts';

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const countsShape = v.pipe(
  v.strictObject({ calls: count, errors: v.record(v.string(), count) }),
  v.check(({ calls, errors }) => sum(Object.values(errors)) <= calls),
);
const textShape = v.pipe(v.string(), v.parseJson(), v.record(v.string(), countsShape));

/** Another trial may have other nodes, or another leader. */
const anyNode = '';

interface Recorded {
  readonly plan: JudgedPlan;
  readonly history: History;
  readonly exits: readonly RecordedExit[];
}

/** The run's warm-up, on all nodes together. If nothing disturbed the run, its closing laps count too. */
export function tallyBackground({ plan, history, exits }: Recorded): Tally {
  const timeline = new Timeline(history, plan, exits);
  const isUndisturbed = !timeline.hasFaults && timeline.firstExitAt === Infinity;
  const calls = isUndisturbed
    ? callsBetween(history, plan, 0, timeline.indexOf('final'))
    : baselineOf(timeline, plan);
  const tally = tallyOfWarmUp(readCalls(calls, plan, timeline));
  return pooled([tally.map((service) => ({ ...service, node: anyNode }))]);
}

/** Undefined unless some error has recurred. A single one gives no rate, and may be a message that never repeats. */
export function formatBackground(tally: Tally): string | undefined {
  const hasRecurred = ([error]: [string, number]): boolean =>
    sum(tally.map(({ errors }) => errors[error] ?? 0)) > 1;
  const counts = tally.map(({ call, calls, errors }) => {
    return { call, calls, errors: Object.entries(errors).filter(hasRecurred) };
  });
  if (counts.every(({ errors }) => errors.length === 0)) return undefined;
  const byCall = counts.map(({ call, calls, errors }) => [
    call,
    { calls, errors: Object.fromEntries(errors) },
  ]);
  return JSON.stringify(Object.fromEntries(byCall));
}

/** Undefined if the text is malformed. */
export function parseBackground(text: string): Tally | undefined {
  const parsed = v.safeParse(textShape, text);
  if (!parsed.success) return undefined;
  return Object.entries(parsed.output).map(([call, { calls, errors }]) => ({
    node: anyNode,
    call,
    calls,
    answers: calls - sum(Object.values(errors)),
    errors,
  }));
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}
