// Sentence forms: a template whose slots match calls, values and times, with a predicate that says whether the sentence is true.

import type { LeaderLine } from '../../harness/facts/leader-claims.ts';
import { actorOf, deedsOf, nounsOf, precedes, type RecordedCall } from './recorded-calls.fixture.ts';

/** What the sentences about one violation are checked against. */
export interface Evidence {
  /** All calls of clients, those on the violation's key, and those that the explanation lists as observed. */
  readonly all: readonly RecordedCall[];
  readonly calls: readonly RecordedCall[];
  readonly shown: readonly RecordedCall[];
  readonly culprit: RecordedCall;
  /** By the names in the explanation: T1, T2, … */
  readonly transactions: ReadonlyMap<string, RecordedCall>;
  readonly nemesis: readonly RecordedCall[];
  readonly nodes: readonly string[];
  readonly leaders: readonly LeaderLine[];
  /** The lines of the section that has the sentence. */
  readonly section: readonly string[];
}

/** The ways to read the beginning of a text: the length, and what it means. */
export type Slot<T> = (text: string, evidence: Evidence) => readonly (readonly [length: number, value: T])[];

export interface Form {
  readonly template: string;
  /** Undefined if the text does not have this form, or names a call that the history does not have. */
  check(text: string, evidence: Evidence): boolean | undefined;
}

/** `form\`${call} read ${value}\`((evidence, call, value) => …)`. A sentence is true if one way to read it is. */
export function form<T extends unknown[]>(
  parts: TemplateStringsArray,
  ...slots: { [K in keyof T]: Slot<T[K]> }
) {
  function* readings(text: string, evidence: Evidence, values: readonly unknown[]): Generator<T> {
    const literal = parts[values.length] ?? '';
    if (!text.startsWith(literal)) return;
    const rest = text.slice(literal.length);
    const slot = slots[values.length];
    if (slot === undefined && rest === '') yield values as T;
    for (const [length, value] of slot?.(rest, evidence) ?? [])
      yield* readings(rest.slice(length), evidence, [...values, value]);
  }
  return (isTrue: (evidence: Evidence, ...values: T) => boolean): Form => ({
    template: parts.join('_'),
    check(text, evidence) {
      let verdict: false | undefined;
      for (const values of readings(text, evidence, [])) {
        if (isTrue(evidence, ...values)) return true;
        verdict = false;
      }
      return verdict;
    },
  });
}

/** Undefined if no form matches. */
export function checkSentence(forms: readonly Form[], text: string, evidence: Evidence): boolean | undefined {
  const verdicts = forms.map((each) => each.check(text, evidence));
  return verdicts.includes(true) ? true : verdicts.includes(false) ? false : undefined;
}

/** Rules of an object, which state nothing about the history. */
export function rules(...sentences: readonly string[]): Form {
  return { template: sentences.join(' | '), check: (text) => sentences.includes(text) || undefined };
}

export function pattern<T>(
  expression: RegExp,
  read: (match: RegExpExecArray, evidence: Evidence) => T | undefined,
): Slot<T> {
  const anchored = new RegExp(`^(?:${expression.source})`, 'u');
  return (text, evidence) => {
    const match = anchored.exec(text);
    const value = match === null ? undefined : read(match, evidence);
    return match === null || value === undefined ? [] : [[match[0].length, value]];
  };
}

export function oneOf<const T extends string>(...words: readonly T[]): Slot<T> {
  return (text) => words.filter((each) => text.startsWith(each)).map((each) => [each.length, each]);
}

/** Matches the calls on the key that one of the phrases describes. */
function described(phrasesOf: (call: RecordedCall) => readonly string[]): Slot<RecordedCall> {
  const cache = new WeakMap<RecordedCall, readonly string[]>();
  return (text, { calls }) =>
    calls.flatMap((call) => {
      const phrases = cache.get(call) ?? phrasesOf(call);
      cache.set(call, phrases);
      return phrases.filter((phrase) => text.startsWith(phrase)).map(({ length }) => [length, call] as const);
    });
}

/** `n1 read 2`, `read 2`, `n1`, `the read of 2`, `the read of 2 (operation 7)` and `operation 7`. */
export const acted = described((call) => deedsOf(call).map((deed) => `${actorOf(call)} ${deed}`));
export const deed = described(deedsOf);
export const actor = described((call) => [actorOf(call)]);
export const noun = described(nounsOf);
export const numberedNoun = described((call) =>
  nounsOf(call).map((each) => `${each} (operation ${call.number})`),
);
export const operation = pattern(/operation (\d+)/, ([, number], { calls }) =>
  calls.find((call) => call.number === Number(number)),
);

/** `operation 1, operation 2 and 3 more`, as a test of whether these are exactly the given calls. */
export const operations = pattern(
  /operation \d+(?:(?:, | and )operation \d+)*(?: and (\d+) more)?/,
  ([text, more]) => {
    const numbers = [...text.matchAll(/operation (\d+)/g)].map(([, number]) => Number(number));
    const count = numbers.length + Number(more ?? 0);
    const areAmong = (calls: readonly RecordedCall[]): boolean =>
      calls.length >= count && numbers.every((number) => calls.some((call) => call.number === number));
    return { areAmong, are: (calls: readonly RecordedCall[]) => areAmong(calls) && calls.length === count };
  },
);

export const word = pattern(/[\w-]+/, ([text]) => text);
export const rest = pattern(/.+/, ([text]) => text);
export const integer = pattern(/-?\d+(?:,\d{3})*/, ([text]) => Number(text.replaceAll(',', '')));
export const times = pattern(/(once)|(twice)|(\d+) times/, ([, once, twice, count]) =>
  once ? 1 : twice ? 2 : Number(count),
);

/** A value as {@link show} writes it. */
export const value = pattern(
  /(the key )?absent|-?\d+|"[^"]*"|\[[^ ]*\](?: \(\d+ values\))?|\{[^}]*\}/,
  ([text, key]) => (key === undefined ? text : 'absent'),
);

const nanosPerUnit: Readonly<Record<string, number>> = { s: 1e9, ms: 1e6, µs: 1e3, ns: 1 };

/** A time or a duration, as a test of whether it is these nanoseconds, rounded. */
export const time = pattern(/(\d+(?:\.(\d+))?) (s|ms|µs|ns)/, ([, number, decimals = '', name = '']) => {
  const unit = nanosPerUnit[name] ?? Number.NaN;
  const tolerance = name === 'µs' ? unit : (unit / 10 ** decimals.length) * 0.5001;
  return (nanos: number): boolean => Math.abs(Number(number) * unit - nanos) <= tolerance;
});

export type Gap = (first: RecordedCall, second: RecordedCall) => boolean;

/** `4 ms earlier`, `earlier` or `at the same time`, as a test of two calls. */
export const gap: Slot<Gap> = (text, evidence) => [
  ...time(text, evidence)
    .filter(([length]) => text.startsWith(' earlier', length))
    .map(([length, is]): [number, Gap] => [
      length + ' earlier'.length,
      (a, b) => precedes(a, b) && is(b.startTime - a.endTime),
    ]),
  ...pattern(/earlier/, (): Gap => precedes)(text, evidence),
  ...pattern(/at the same time/, (): Gap => (a, b) => a !== b && !precedes(a, b) && !precedes(b, a))(
    text,
    evidence,
  ),
];

export interface Acknowledgment {
  readonly call: RecordedCall;
  readonly isBefore: (later: RecordedCall) => boolean;
}

/** `the write of 2 that n2 had acknowledged 4 ms earlier`. */
export const acknowledged: Slot<Acknowledgment> = (text, evidence) =>
  noun(text, evidence).flatMap(([length, call]) => {
    const [middle, by] =
      /^ that (it|process \d+|\w+) had (?:acknowledged|completed) /.exec(text.slice(length)) ?? [];
    if (middle === undefined || call.outcome !== 'ok') return [];
    return gap(text.slice(length + middle.length), evidence).map(
      ([more, isGap]): [number, Acknowledgment] => {
        const isBefore = (later: RecordedCall): boolean =>
          isGap(call, later) && actorOf(call) === (by === 'it' ? actorOf(later) : by);
        return [length + middle.length + more, { call, isBefore }];
      },
    );
  });
