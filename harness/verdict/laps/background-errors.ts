// The errors that a store has without faults, and that one short warm-up may lack by chance. A campaign passes them to its trials as
// `--background-errors`, so that these repeat without the campaign. They can acquit a closing lap, but never convict one. Pure.

import * as v from 'valibot';
import type { Tally } from '../../facts/tally.ts';

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const countsShape = v.pipe(
  v.strictObject({ calls: count, errors: v.record(v.string(), count) }),
  v.check(({ calls, errors }) => sum(Object.values(errors)) <= calls),
);
const textShape = v.pipe(v.string(), v.parseJson(), v.record(v.string(), countsShape));

/** Another trial may have other nodes, or another leader. */
export const anyNode = '';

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
