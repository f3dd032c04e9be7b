// The sentences about violations of guarantees that are weaker than linearizability.

import { elementsOf } from './collection-forms.fixture.ts';
import { deedsOf, type RecordedCall, show } from './recorded-calls.fixture.ts';
import { observed, written } from './register-forms.fixture.ts';
import {
  checkSentence,
  type Form,
  form,
  integer,
  oneOf,
  operation,
  pattern,
  rest,
  value,
} from './sentence-forms.fixture.ts';

const guarantee = pattern(
  /no (?:\w+ consistency|monotonic \w+|read.your.writes|writes.follow.reads)/,
  () => true,
);

export const guaranteeHeadlines: readonly Form[] = [
  form`${guarantee}: ${integer} operations contradict each other`(
    ({ shown }, _, count) => count === shown.length,
  ),
  form`${guarantee}: process ${rest}`(({ shown }, _, text) => {
    const deeds = text.split(', process ');
    // A call with an unknown outcome is shown with the read that proves its effect.
    const fits = (call: RecordedCall, i: number): boolean =>
      deedsOf(call.outcome === 'info' ? { ...call, outcome: 'ok' } : call).some(
        (deed) => deeds[i] === `${call.process} ${deed}`,
      );
    return deeds.length === shown.length && shown.every(fits);
  }),
];

function sees(call: RecordedCall, text: string): boolean {
  return observed(call) === text || elementsOf(call).includes(text);
}

function stores(call: RecordedCall, text: string): boolean {
  return (written(call) ?? show(call.argument)) === text;
}

const anyOperation = pattern(/operation (\d+)/, ([, number], { all }) => all[Number(number) - 1]);

const edges: readonly Form[] = [
  form`the same client issued ${anyOperation} after ${anyOperation}`(
    (_, b, a) => a.process === b.process && a.start < b.start,
  ),
  form`${operation} read ${value}, which ${operation} had ${oneOf('added', 'written')}`(
    (_, read, text, write) => sees(read, text) && stores(write, text),
  ),
  form`${operation} did not see ${value}, which ${operation} ${oneOf('added', 'wrote')}`(
    (_, read, text, write) => !sees(read, text) && stores(write, text),
  ),
  form`${operation} saw ${operation}'s element directly after ${operation}'s`((_, read, b, a) =>
    elementsOf(read).some((element, i, all) => stores(a, element) && stores(b, all[i + 1] ?? '')),
  ),
  form`a client that must have seen the write in ${operation} still read ${value}, which ${operation} wrote`(
    ({ shown }, newer, text, write) =>
      written(newer) !== undefined && stores(write, text) && shown.some((call) => sees(call, text)),
  ),
];

const edge = pattern(/.+(?=, so )/, ([text], evidence) =>
  checkSentence(edges, text, evidence) === true ? text : undefined,
);

export const guaranteeLines: readonly Form[] = [
  form`${oneOf('', 'but ')}${edge}, so ${operation} comes before ${operation}${oneOf('', ': a contradiction')}`(
    (_, _but, text, a, b) => [a, b].every(({ number }) => new RegExp(`operation ${number}\\b`).test(text)),
  ),
];
