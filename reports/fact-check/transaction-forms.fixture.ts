// The sentences about transactions. They are built from clauses, each of which must be true.

import type { Json } from '../../checkers/json.ts';
import { isOk, listOf, precedes, type RecordedCall } from './recorded-calls.fixture.ts';
import {
  checkSentence,
  type Evidence,
  type Form,
  form,
  integer,
  oneOf,
  operation,
  pattern,
  rest,
  type Slot,
  word,
} from './sentence-forms.fixture.ts';

interface Step {
  readonly isRead: boolean;
  readonly key: string;
  /** The list or the value that was read, or the value that was written. */
  readonly values: readonly string[];
}

function stepsOf({ result, argument }: RecordedCall): Step[] {
  return listOf(result ?? argument).map((step) => {
    const [f, key, value = null] = listOf(step);
    const values = (Array.isArray(value) ? (value as readonly Json[]) : value === null ? [] : [value]).map(
      (each) => JSON.stringify(each),
    );
    return { isRead: f === 'r', key: typeof key === 'string' ? key : `key ${JSON.stringify(key)}`, values };
  });
}

function readsOf(call: RecordedCall, key: string): (readonly string[])[] {
  return isOk(call)
    ? stepsOf(call).flatMap((step) => (step.isRead && step.key === key ? [step.values] : []))
    : [];
}

function writesOf(call: RecordedCall, key: string): string[] {
  return stepsOf(call).flatMap((step) => (!step.isRead && step.key === key ? step.values : []));
}

function reads(call: RecordedCall, key: string, test: (values: readonly string[]) => boolean): boolean {
  return readsOf(call, key).some(test);
}

function writes(call: RecordedCall, key: string, value: string): boolean {
  return writesOf(call, key).includes(value);
}

/** How a read is shown: a value, `never written`, or the end of a list. */
function readTexts(values: readonly string[]): string[] {
  return [
    values.length === 0 ? 'never written' : values.join(),
    `[${values.length > 8 ? '… ' : ''}${values.slice(-8).join(' ')}]`,
  ];
}

const txn = pattern(/T\d+/, ([name], { transactions }) => transactions.get(name));
const key = pattern(/key \d+|[\w-]+/, ([text]) => text);
const element = pattern(/\d+/, ([text]) => text);
const result = pattern(
  /never written|\d+|\[[^\]]*\]/,
  ([text]) =>
    (values: readonly string[]) =>
      readTexts(values).includes(text),
);

/** One or more true clauses, joined by commas and conjunctions. */
const clauses: Slot<true> = (text, evidence) =>
  [...text.matchAll(/, | and | \(|[);]|$/g)]
    .filter(({ index }) => checkSentence(facts, text.slice(0, index), evidence) === true)
    .flatMap(({ index }) => {
      const [joint] = /^(?:, and |, but |, | and )/.exec(text.slice(index)) ?? [];
      const more = joint === undefined ? [] : clauses(text.slice(index + joint.length), evidence);
      return [
        [index, true] as const,
        ...more.map(([length]) => [index + (joint?.length ?? 0) + length, true] as const),
      ];
    });

/** Optional reasons in parentheses. */
const reasons: Slot<true> = (text, evidence) => {
  const inner = text.startsWith(' (') ? clauses(text.slice(2), evidence) : [];
  return [
    [0, true],
    ...inner.filter(([length]) => text[2 + length] === ')').map(([length]) => [length + 3, true] as const),
  ];
};

const facts: readonly Form[] = [
  form`${txn} had completed before ${txn} started`((_, a, b) => precedes(a, b)),
  form`process ${integer} ran ${txn} before ${txn}`(
    (_, process, a, b) => a.process === process && b.process === process && a.start < b.start,
  ),
  form`${txn} read ${key} with the ${element} that ${txn} had appended`(
    (_, b, k, v, a) => reads(b, k, (list) => list.includes(v)) && writes(a, k, v),
  ),
  form`${txn} read ${key} as ${element}, which ${txn} had written`(
    (_, b, k, v, a) => reads(b, k, ([read]) => read === v) && writes(a, k, v),
  ),
  form`${txn} read ${key} without the ${element} that ${txn} appended`(
    (_, a, k, v, b) => reads(a, k, (list) => !list.includes(v)) && writes(b, k, v),
  ),
  form`${txn} read ${key} as ${result}, without the ${element} that ${txn} wrote${oneOf('', ' after it')}${reasons}`(
    (_, a, k, is, v, b) => reads(a, k, (read) => is(read) && read[0] !== v) && writes(b, k, v),
  ),
  form`${txn} read ${key} with the ${element} from ${txn} but without the ${element} that ${txn} appended`(
    (_, reader, k, x, a, y, b) =>
      reads(reader, k, (list) => list.includes(x) && !list.includes(y)) && writes(a, k, x) && writes(b, k, y),
  ),
  form`${txn} read ${key} with the ${element} from ${txn} after the ${element} from ${txn}`(
    (_, reader, k, y, b, x, a) =>
      reads(reader, k, (list) => list.includes(x) && list.indexOf(x) < list.lastIndexOf(y)) &&
      writes(a, k, x) &&
      writes(b, k, y),
  ),
  form`${txn} wrote ${key} before ${txn}`(
    (_, a, k, b) => writesOf(a, k).length > 0 && writesOf(b, k).length > 0,
  ),
  form`${txn} still read ${key} as ${element}, which ${txn} wrote, after ${txn} had changed it${reasons}`(
    (_, reader, k, v, b, a) =>
      reads(reader, k, ([read]) => read === v) && writes(b, k, v) && writesOf(a, k).length > 0,
  ),
  form`${txn} and ${txn} both changed ${key}, and ${txn} had read it without the ${element} from ${txn}`(
    (_, a, b, k, reader, v, writer) =>
      reader === a &&
      writer === b &&
      writesOf(a, k).length > 0 &&
      writes(b, k, v) &&
      reads(a, k, (list) => !list.includes(v)),
  ),
];

/** `T1 read x with 3` for lists, `T1 read x as 3` for registers. */
const sighting = pattern(
  /(T\d+) read (key \d+|[\w-]+) (?:with|as) (\d+)/,
  ([, name = '', k = '', v = ''], { transactions }) => {
    const reader = transactions.get(name);
    return reader !== undefined && reads(reader, k, (list) => list.includes(v))
      ? { reader, k, v }
      : undefined;
  },
);
const wrote = oneOf('appended', 'wrote');
const initialHint = pattern(
  /, and lists start out empty| \(if it is the initial value: --initial \d+\)/,
  () => true,
);

/** The steps of the transaction on the key before a read with this result. */
function stepsBefore(
  call: RecordedCall,
  k: string,
  isResult: (values: readonly string[]) => boolean,
): Step[][] {
  const steps = stepsOf(call).filter((step) => step.key === k);
  return steps.flatMap((step, i) => (step.isRead && isResult(step.values) ? [steps.slice(0, i)] : []));
}

function listAfter(steps: readonly Step[]): readonly string[] {
  return steps.reduce<readonly string[]>(
    (list, { isRead, values }) => (isRead ? values : [...list, ...values]),
    [],
  );
}

const anomalies: readonly Form[] = [
  form`${sighting}, but ${txn}, which ${wrote} it, was aborted`(
    (_, { k, v }, writer) => writer.outcome === 'fail' && writes(writer, k, v),
  ),
  form`${sighting}, but ${txn} ${wrote} more to ${key} after ${element}, and its writes must become visible together`(
    (_, { k, v }, writer, _verb, k2, v2) =>
      k === k2 && v === v2 && writesOf(writer, k).slice(0, -1).includes(v),
  ),
  form`${sighting}, but ${txn} ${wrote} ${element} only later`(
    (_, { reader, k, v }, writer) => reader === writer && writes(writer, k, v),
  ),
  form`${sighting}, but no transaction ${wrote} ${element} to ${key}${initialHint}`(({ all }, { k, v }) =>
    all.every((call) => !writes(call, k, v)),
  ),
  form`${sighting} twice, but ${txn} appended it once`(
    (_, { reader, k, v }, writer) =>
      reads(reader, k, (list) => list.indexOf(v) < list.lastIndexOf(v)) &&
      writesOf(writer, k).filter((each) => each === v).length === 1,
  ),
  form`${txn} read ${key} as ${result}, but ${txn} read it as ${result}, and neither list is a prefix of the other`(
    (_, a, k, isA, b, isB) =>
      reads(
        a,
        k,
        (x) => isA(x) && reads(b, k, (y) => isB(y) && x.some((each, i) => (y[i] ?? each) !== each)),
      ),
  ),
  form`${txn} appended ${element} to ${key} after ${element}, but ${txn}, which appended that, was aborted`(
    ({ all }, b, y, k, x, a) =>
      a.outcome === 'fail' &&
      writes(a, k, x) &&
      writes(b, k, y) &&
      all.some((call) => reads(call, k, (list) => list.includes(x) && list.indexOf(x) < list.indexOf(y))),
  ),
  form`${txn} read ${key} as ${result}, but ${txn} itself had ${oneOf('written', 'read')} ${result} just before`(
    (_, a, k, isRead, same, verb, isBefore) =>
      a === same &&
      stepsBefore(a, k, isRead).some(
        (steps) => steps.at(-1)?.isRead === (verb === 'read') && isBefore(steps.at(-1)?.values ?? []),
      ),
  ),
  form`${txn} read ${key} as ${result}, but ${txn} itself had just appended ${result}, so the list must end with that`(
    (_, a, k, isRead, same, isList) =>
      a === same && stepsBefore(a, k, isRead).some((steps) => isList(listAfter(steps))),
  ),
  form`${txn} read ${key} as ${result}, but ${txn} itself had ${oneOf('read it', 'read and changed it')} just before, so it must be ${result}`(
    (_, a, k, isRead, same, _verb, isList) =>
      a === same && stepsBefore(a, k, isRead).some((steps) => isList(listAfter(steps))),
  ),
];

/** The name of an anomaly, with what it says about two transactions. */
const title: Slot<true> = (text, evidence) => {
  const [whole, meaning] = /^[\w ()-]+?(?:, in which (.+?))?(?=: )/.exec(text) ?? [];
  const isTrue = meaning === undefined || checkSentence(meanings, meaning, evidence) === true;
  return whole !== undefined && isTrue ? [[whole.length, true]] : [];
};

const meanings: readonly Form[] = [
  form`${txn} changed ${key} without seeing ${txn}'s change`(
    (_, a, k, b) =>
      writesOf(a, k).length > 0 && writesOf(b, k).some((v) => reads(a, k, (list) => !list.includes(v))),
  ),
  form`${txn} saw only part of what ${txn} wrote`((_, a, b) =>
    [true, false].every((isSeen) =>
      stepsOf(b).some(
        ({ isRead, key: k, values: [v = ''] }) =>
          !isRead && reads(a, k, (list) => list.includes(v) === isSeen),
      ),
    ),
  ),
];

const assumption = form`if ${clauses}`(() => true);

function isAnomaly(evidence: Evidence, text: string): boolean {
  return checkSentence(anomalies, text, evidence) === true;
}

export const transactionHeadlines: readonly Form[] = [
  form`${title}: ${clauses}`(() => true),
  form`${title}: a cycle of ${integer} transactions`(
    ({ transactions }, _, count) => count > 3 && count <= transactions.size,
  ),
  form`no order of writes is possible: ${rest}`((evidence, cases) =>
    cases.split('; ').every((each) => assumption.check(each, evidence)),
  ),
  form`${title}: ${rest}`((evidence, _, text) => isAnomaly(evidence, text)),
];

export const transactionLines: readonly Form[] = [
  assumption,
  // Of a sentence that is cut off for its length, the part before the nested reasons.
  form`${oneOf('', 'if ', 'but ')}${clauses} (${pattern(/.+… \([\d,]+ characters\)/, () => true)}`(
    () => true,
  ),
  ...anomalies,
  form`${oneOf('', 'but ')}${clauses}, so ${txn} comes before ${txn}${oneOf('', ': a contradiction')}`(
    ({ section }, _but, _clauses, a, b) => a !== b && section.length > 1,
  ),
];

export const transactionObservations: readonly Form[] = [
  form`${word} is ${operation} of process ${integer}${oneOf('', ', which was aborted', ', whose outcome is unknown')}: ${rest}`(
    (_, _name, call, process, outcome, text) => {
      const steps = stepsOf(call).filter(({ isRead }) => isOk(call) || !isRead);
      const said = text.split(', ');
      const fits = ({ isRead, key: k, values }: Step, i: number): boolean =>
        (isRead
          ? readTexts(values).map((each) => `read ${k} as ${each}`)
          : ['appended', 'wrote'].map((verb) => `${verb} ${values[0]} to ${k}`)
        ).includes(said[i] ?? '');
      const expected = { ok: '', fail: ', which was aborted', info: ', whose outcome is unknown' }[
        call.outcome
      ];
      return (
        call.process === process && outcome === expected && said.length === steps.length && steps.every(fits)
      );
    },
  ),
];
