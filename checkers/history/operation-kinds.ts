// Sorts the client operations of a history into a few kinds, in one pass. Dozens of rules look for something that most histories
// lack, such as a write that returned an object. They ask about the kinds, and visit only the operations of those that matter.

import { ABSENT, type Columns, FAIL, INFO, INVOKE, NEMESIS, NO_PAIR, types } from './columns.ts';
import type { History } from './history.ts';
import type { OpType } from './operation.ts';
import type { Dictionary } from './value-dictionary.ts';

/** `natural`: a non-negative 31-bit integer. `number` and `array` are all other numbers and arrays. */
const forms = [
  'absent',
  'null',
  'boolean',
  'natural',
  'number',
  'string',
  'naturals',
  'array',
  'object',
] as const;
/** `naturals` is a pair of those, like the argument of most cas calls. */
export type ValueForm = (typeof forms)[number];
const code = Object.fromEntries(forms.map((form, index) => [form, index])) as Record<ValueForm, number>;

export interface OperationKind {
  readonly f: string;
  /** `info` includes operations without a completion. */
  readonly outcome: Exclude<OpType, 'invoke'>;
  readonly argument: ValueForm;
  readonly result: ValueForm;
  /** Whether the completion has the same value as the invocation, or neither has one. */
  readonly isEcho: boolean;
  /** What a failed call found; undefined if it did not say. */
  readonly found: ValueForm | undefined;
  /** The invocation of the first operation of this kind. */
  readonly first: number;
  readonly count: number;
}

type KindTest = (kind: OperationKind) => boolean;

/** In order of their first operations. */
export function operationKinds(history: History): readonly OperationKind[] {
  return classified(history).kinds;
}

export function hasOperation(history: History, test: KindTest): boolean {
  return operationKinds(history).some(test);
}

export function countOperationsWhere(history: History, test: KindTest): number {
  return operationKinds(history).reduce((sum, kind) => (test(kind) ? sum + kind.count : sum), 0);
}

export function countInvocations(history: History): number {
  return countOperationsWhere(history, () => true);
}

/** Increasing indexes. */
export function invocationsWhere(history: History, test: KindTest): Int32Array {
  return eventsWhere(history, test, true);
}

/** Increasing indexes. */
export function completionsWhere(history: History, test: KindTest): Int32Array {
  return eventsWhere(history, test, false);
}

/** Increasing indexes of the invocations on this key, or of all. */
export function invocationsOn(history: History, key: string | undefined): Int32Array {
  if (key === undefined) return invocationsWhere(history, () => true);
  const { columns, dictionary } = history.raw;
  const events = indexesOf(columns.key, dictionary.intern(key));
  return Int32Array.from(
    events.filter((index) => columns.type[index] === INVOKE && !history.isNemesis(index)),
  );
}

/** Increasing indexes of the events that belong to no client. */
export function nemesisEvents(history: History): readonly number[] {
  return knownNemesisEvents.getOrInsertComputed(history, () =>
    indexesOf(history.raw.columns.process, NEMESIS),
  );
}

/** Some checks ask once for each key, and a history never changes. */
const knownNemesisEvents = new WeakMap<History, readonly number[]>();

/** The native search is many times as fast as a loop that has not been optimized yet. */
function indexesOf(column: Int32Array, number: number): number[] {
  const indexes: number[] = [];
  for (let at = column.indexOf(number); at !== -1; at = column.indexOf(number, at + 1)) indexes.push(at);
  return indexes;
}

function eventsWhere(history: History, test: KindTest, areInvocations: boolean): Int32Array {
  const { kinds, kindOf } = classified(history);
  const isWanted = Uint8Array.from([0, ...kinds.map((kind) => Number(test(kind)))]);
  const indexes = new Int32Array(kinds.reduce((sum, { count }, i) => sum + count * isWanted[i + 1]!, 0));
  const { type } = history.raw.columns;
  let count = 0;
  for (let index = 0; count < indexes.length && index < kindOf.length; index++)
    if (isWanted[kindOf[index]!] === 1 && (type[index] === INVOKE) === areInvocations)
      indexes[count++] = index;
  return indexes.subarray(0, count);
}

interface Classified {
  readonly kinds: readonly OperationKind[];
  /** By event: the position of its operation's kind plus one, or 0 for the nemesis. */
  readonly kindOf: Int32Array;
}

const cache = new WeakMap<Columns, Classified>();

function classified(history: History): Classified {
  const { columns } = history.raw;
  const known = cache.get(columns) ?? classify(history);
  cache.set(columns, known);
  return known;
}

function classify(history: History): Classified {
  const { columns, dictionary, found } = history.raw;
  const { type, process, partner, f, value } = columns;
  const kinds: (OperationKind & { count: number })[] = [];
  const numbers = new Map<number, number>();
  const kindOf = new Int32Array(type.length);
  for (let id = 0; id < type.length; id++) {
    if (type[id] !== INVOKE || process[id] === NEMESIS) continue;
    const end = partner[id]!;
    const outcome = end === ABSENT ? INFO : type[end]!;
    const returned = end === ABSENT ? ABSENT : value[end]!;
    const seen = outcome === FAIL ? found.get(end) : undefined;
    const argument = formOf(dictionary, value[id]!);
    const result = formOf(dictionary, returned);
    const foundForm = seen === undefined ? forms.length : formOf(dictionary, seen);
    const isEcho = returned === value[id];
    // Four bits for each form, two for the outcome and one for an echo.
    const name =
      f[id]! * 2 ** 15 +
      ((argument << 11) | (result << 7) | (foundForm << 3) | (outcome << 1) | Number(isEcho));
    let number = numbers.get(name);
    if (number === undefined) {
      number = kinds.push({
        f: history.f(id),
        outcome: types[outcome] as OperationKind['outcome'],
        argument: forms[argument]!,
        result: forms[result]!,
        isEcho,
        found: forms[foundForm],
        first: id,
        count: 0,
      });
      numbers.set(name, number);
    }
    kinds[number - 1]!.count++;
    kindOf[id] = number;
    if (end !== ABSENT) kindOf[end] = number;
  }
  return { kinds, kindOf };
}

/** Does not create the array of a pair. */
function formOf(dictionary: Dictionary, id: number): number {
  if (id < 0) return id === ABSENT ? code.absent : code.natural;
  const first = dictionary.member(id, 0);
  if (first !== NO_PAIR) return first < 0 && dictionary.member(id, 1) < 0 ? code.naturals : code.array;
  const value = dictionary.get(id);
  if (typeof value === 'string') return code.string;
  if (typeof value === 'number') return code.number;
  if (typeof value === 'boolean') return code.boolean;
  return value === null ? code.null : Array.isArray(value) ? code.array : code.object;
}

/** Whether a value of this form is an array or an object. */
export function isComposite(form: ValueForm): boolean {
  return form === 'naturals' || form === 'array' || form === 'object';
}

export function isNil(form: ValueForm): boolean {
  return form === 'absent' || form === 'null';
}
