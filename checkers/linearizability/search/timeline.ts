// The operations of a subhistory in the form that the search uses: events in order, equal calls grouped into classes,
// and for each operation a bit that represents it in a configuration while it is open.

import type { Call, Operation, Result } from '../../history/operation.ts';
import { canonicalJson, type Json } from '../../json.ts';
import type { Done, Model } from '../../model.ts';
import { type Moves, NEVER, positionsOf, type Subhistory } from '../subhistory.ts';
import { UnreadFields } from './unread-fields.ts';

/**
 * The possible effects of a call. An overwrite is legal in every state and leaves a state independent of the one
 * before.
 */
export const CHANGE = 0;
export const OVERWRITE = 1;
export const OBSERVER = 2;
export type Kind = typeof CHANGE | typeof OVERWRITE | typeof OBSERVER;

/** Number of words before the bits in a configuration. The bits mark the open operations that are placed, by kind. */
export const HEADER_WORDS = 4;

/** Equal calls with equal results, which have the same effect on every state. */
export interface CallClass {
  readonly call: Done;
  readonly kind: Kind;
  readonly isCrashed: boolean;
}

export interface Timeline {
  /** Invocations and completions in order: twice the row, plus one for a completion. Crashed observers are left out. */
  readonly events: Int32Array;
  /** By row, the events of the invocation and of the completion; NEVER if the operation crashed. */
  readonly start: Int32Array;
  readonly end: Int32Array;
  readonly class: Int32Array;
  readonly classes: readonly CallClass[];
  /** The fields in which the calls of a class may differ. */
  readonly unread: UnreadFields;
  /** By row, the kind of its class. */
  readonly kind: Uint8Array;
  /** By row, the word and the bit that represent the operation in a configuration. */
  readonly word: Uint16Array;
  readonly bit: Int32Array;
  /** By kind, the index of its first word, followed by the total number of words. */
  readonly firstWord: readonly [change: number, overwrite: number, observer: number, end: number];
}

/** Throws FieldWasRead. */
export function timelineOf<State>(subhistory: Subhistory<State>, unread = new UnreadFields()): Timeline {
  const { size } = subhistory;
  const { classOf, classes } = classify(subhistory, unread);
  unread.requireUnchanged();
  const sorted = eventsOf(subhistory.moves() ?? positionsOf(subhistory.operations()));
  const events = new Int32Array(sorted.length);
  const start = new Int32Array(size);
  const end = new Int32Array(size).fill(NEVER);
  const slot = new Int32Array(size);
  const free: [number[], number[], number[]] = [[], [], []];
  const slots: [number, number, number] = [0, 0, 0];
  let count = 0;
  const kinds = new Uint8Array(size);
  for (let i = 0; i < sorted.length; i++) {
    const event = sorted[i] as number;
    const row = event >> 1;
    const { kind, isCrashed } = classes[classOf[row] as number] as CallClass;
    kinds[row] = kind;
    if (isCrashed && kind === OBSERVER) continue;
    events[count] = event;
    if ((event & 1) === 1) {
      end[row] = count;
      free[kind].push(slot[row] as number);
    } else {
      start[row] = count;
      if (!isCrashed) slot[row] = free[kind].pop() ?? slots[kind]++;
    }
    count++;
  }
  const overwrites = HEADER_WORDS + ((slots[CHANGE] + 31) >>> 5);
  const observers = overwrites + ((slots[OVERWRITE] + 31) >>> 5);
  const firstWord = [
    HEADER_WORDS,
    overwrites,
    observers,
    observers + ((slots[OBSERVER] + 31) >>> 5),
  ] as const;
  const word = new Uint16Array(size);
  const bit = new Int32Array(size);
  for (let row = 0; row < size; row++) {
    word[row] = firstWord[kinds[row] as Kind] + ((slot[row] as number) >> 5);
    bit[row] = 1 << ((slot[row] as number) & 31);
  }
  return {
    events: events.subarray(0, count),
    start,
    end,
    class: classOf,
    classes,
    unread,
    kind: kinds,
    word,
    bit,
    firstWord,
  };
}

/** The classes are found by number for models with moves, and by text for others, which takes longer. */
function classify<State>(
  subhistory: Subhistory<State>,
  unread: UnreadFields,
): { classOf: Int32Array; classes: CallClass[] } {
  const moves = subhistory.moves();
  const operations = moves === undefined ? subhistory.operations() : [];
  const classes: CallClass[] = [];
  const numbers = new Map<string | number, number>();
  const classOf = new Int32Array(subhistory.size);
  for (let row = 0; row < classOf.length; row++) {
    const name =
      moves === undefined ? nameOfCall(operations[row] as Operation, unread) : nameOfMove(moves, row);
    let number = numbers.get(name);
    if (number === undefined) {
      const { call, result } = subhistory.operation(row);
      number =
        classes.push(callClass(subhistory.model, unread.watch(call), result && unread.watch(result))) - 1;
      numbers.set(name, number);
    }
    classOf[row] = number;
  }
  return { classOf, classes };
}

function nameOfMove({ needs, leaves, completed, states }: Moves, row: number): number {
  const move = ((needs[row] as number) + 1) * (states + 1) + (leaves[row] as number) + 1;
  return 2 * move + (completed[row] === NEVER ? 1 : 0);
}

function nameOfCall({ call, result }: Operation, unread: UnreadFields): string {
  return `${textOf(call, unread)}\n${result === undefined ? 'crashed' : textOf(result, unread)}`;
}

function textOf(members: Call | Result, unread: UnreadFields): string {
  let text = '';
  for (const name in members) {
    const value = Reflect.get(members, name) as Json | undefined;
    if (value !== undefined && !unread.has(name)) text += `${name}\n${canonicalJson(value)}\n`;
  }
  return text;
}

function callClass<State>(model: Model<State>, call: Call, result: Result | undefined): CallClass {
  const { needs, leaves, forbids } = model.move?.(call, result) ?? {};
  const isMove = model.move !== undefined && forbids === undefined;
  const keepsState =
    leaves === undefined || (needs !== undefined && model.key(leaves.state) === model.key(needs.state));
  const kind =
    model.isObserver(call, result) || (isMove && keepsState)
      ? OBSERVER
      : isMove && needs === undefined
        ? OVERWRITE
        : CHANGE;
  const isCrashed = result === undefined;
  return { call: isCrashed ? { call } : { call, result }, kind, isCrashed };
}

/** Invocations and completions in the order of their positions. */
function eventsOf({ invoked, completed }: Pick<Moves, 'invoked' | 'completed'>): Int32Array {
  const size = invoked.length;
  const events = new Int32Array(2 * size);
  let count = 0;
  /** The open operations that will complete, the next one last. */
  const open: number[] = [];
  for (let row = 0; row <= size; row++) {
    const now = row < size ? (invoked[row] as number) : NEVER;
    while (open.length > 0 && (completed[open[open.length - 1] as number] as number) < now) {
      events[count++] = 2 * (open.pop() as number) + 1;
    }
    if (row === size) break;
    events[count++] = 2 * row;
    const end = completed[row] as number;
    if (end === NEVER) continue;
    let at = open.push(row) - 1;
    for (; at > 0 && (completed[open[at - 1] as number] as number) < end; at--)
      open[at] = open[at - 1] as number;
    open[at] = row;
  }
  return events.subarray(0, count);
}
