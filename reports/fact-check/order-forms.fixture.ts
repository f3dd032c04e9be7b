// The sentences of the section "Longest valid order".

import { precedes, type RecordedCall, show } from './recorded-calls.fixture.ts';
import { observed, returns, written } from './register-forms.fixture.ts';
import {
  type Evidence,
  type Form,
  form,
  integer,
  numberedNoun,
  pattern,
  rest,
  value,
  word,
} from './sentence-forms.fixture.ts';

const order = pattern(/operations? (\d+(?:, \d+)*)/, ([, numbers = ''], { shown }) => {
  const calls = numbers.split(', ').map((number) => shown.find((call) => call.number === Number(number)));
  return calls.every((call) => call !== undefined) ? calls : undefined;
});

/** The count after the calls, if one of them shows it or all adds are among them. */
function countAfter(calls: readonly RecordedCall[]): number {
  return calls.reduce(
    (count, { f, argument, result }) => (f === 'read' ? Number(result ?? 0) : count + Number(argument)),
    0,
  );
}

/** Whether the calls end in this state. Of a collection or a lock, each number in the state must come from the history. */
function endsIn({ calls: all }: Evidence, calls: readonly RecordedCall[], state: string): boolean {
  const last = calls.at(-1) as RecordedCall;
  if (state === 'unknown') return true;
  if (all.some(({ f }) => f === 'write')) return state === (written(last) ?? observed(last));
  if (/^-?\d+$/.test(state)) return Number(state) === countAfter(calls);
  const known = new Set(
    all.flatMap(({ argument, result }) => JSON.stringify([argument, result]).match(/\d+/g) ?? []),
  );
  return (state.match(/\d+/g) ?? []).every((number) => known.has(number));
}

function isOrdered(calls: readonly RecordedCall[]): boolean {
  return calls.every((call, i) => calls.slice(i + 1).every((later) => !precedes(later, call)));
}

/** A count that no adds of the history sum up to was never the state, unless a read returned it. */
function isReachable({ calls }: Evidence, ordered: readonly RecordedCall[], state: string): boolean {
  const adds = calls.filter(({ f, outcome }) => f === 'add' && outcome !== 'fail');
  if (adds.length === 0 || !/^-?\d+$/.test(state) || ordered.at(-1)?.f === 'read') return true;
  return Number(state) <= countAfter(adds.filter(({ argument }) => Number(argument) > 0));
}

/** Whether the section gave this state, or gives none because it is about all orders. */
function isStated({ section }: Evidence, state: string): boolean {
  return section.some((line) => line.includes(`state is ${state}`) || line.includes('fits into no order'));
}

const state = pattern(/.+?(?=, assuming|$)/, ([text]) => text);
const call = pattern(/operation (\d+) \(([^)]*)\)/, ([, number, label = ''], { shown }) =>
  shown.find((each) => each.number === Number(number) && label.startsWith(each.f)),
);
const cannot = pattern(/cannot come next|fits into no order of the others/, () => true);

export const orderLines: readonly Form[] = [
  form`${order}; then the state is ${state}`(
    (evidence, calls, text) =>
      isOrdered(calls) && endsIn(evidence, calls, text) && isReachable(evidence, calls, text),
  ),
  form`${order}; then the state is ${state}, assuming an initial state that allows this order`(
    (evidence, calls, text) => isOrdered(calls) && endsIn(evidence, calls, text),
  ),
  form`no operation can come first: the initial state is ${rest}`((_, text) =>
    /^(?:absent|unknown|0|free|\[…?\]|\{…?\})$/.test(text),
  ),
  form`${call} ${cannot}, because it was invoked after ${numberedNoun} had completed, so that operation must come first`(
    (_, later, _cannot, first) => precedes(first, later),
  ),
  form`${call} is not part of it, because it was invoked after ${numberedNoun} had completed, so that operation must come first`(
    (_, later, first) => precedes(first, later),
  ),
  form`${call} is not part of it, because its outcome is unknown: it can be left out, and including it does not help`(
    (_, { outcome }) => outcome === 'info',
  ),
  form`${call} ${cannot}, because it read ${pattern(/\S+/, ([text]) => text)} where the ${word} was ${rest}`(
    (evidence, read, _, text, _object, before) => returns(read, text) && isStated(evidence, before),
  ),
  form`${call} ${cannot}, because its cas ${pattern(/from|found/, () => true)} ${value}${pattern(/(?: succeeded)?/, () => true)} where the value was ${value}`(
    (evidence, cas, _, _verb, found, _succeeded, before) =>
      observed(cas) === found && found !== before && isStated(evidence, before),
  ),
  form`${call} ${cannot}, because it ${pattern(/dequeued|popped/, () => true)} ${word} where ${rest}`(
    (evidence, take, _, _verb, text, where) => {
      const [due] = /^\d+(?= was (?:first|on top)$)/.exec(where) ?? [];
      return (
        returns(take, text) &&
        (due === undefined
          ? isStated(evidence, '[]')
          : due !== text &&
            evidence.section.some((line) => /state is|fits into no order/.test(line) && line.includes(due)))
      );
    },
  ),
  form`${call} ${cannot}, because it ${word} a lock that was ${rest}`(
    (evidence, { f }, _, verb, before) => verb === `${f}d` && isStated(evidence, before),
  ),
  form`${call} ${cannot}, because it got the token ${integer} after ${integer}`(
    ({ calls }, acquire, _, token, before) =>
      acquire.result === token &&
      token <= before &&
      calls.some(({ result }) => show(result) === String(before)),
  ),
  form`${integer} more ${pattern(/orders? of the same length|operations?/, () => true)}`(
    (_, count) => count > 0,
  ),
];
