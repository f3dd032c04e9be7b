// Checks that sets are regular, in one pass. Each element is a regular register that is present or absent, and a read reads all of
// them.

import type { Checkpoint } from '../budget/checkpoint.ts';
import { ABSENT } from '../history/columns.ts';
import type { History } from '../history/history.ts';
import type { Json } from '../json.ts';
import { refusedOperation } from '../objects/refused-operation.ts';
import { registerKey } from '../objects/register/register-model.ts';
import { ElementMap } from '../objects/set/element-map.ts';
import { elementsRead } from '../objects/set/elements-read.ts';
import { setElements } from '../objects/set/set-elements.ts';
import type { RecordingSettings } from './objects.ts';
import { type CheckedReads, isLostElement, type WrongRead } from './wrong-read.ts';

/** That an element is present, or that it is absent. Positions are indexes in the history. */
interface State {
  /** The latest end of the writes of this state that have begun so far; -1 for the initial state, and undefined if there is none. */
  lastEnd: number | undefined;
  /** The first acknowledgement of an opposite write that began after that. A read that begins later must not see this state. */
  replacedAt: number;
}

interface Element {
  readonly value: Json;
  readonly present: State;
  readonly absent: State;
  failedAdd?: number;
  /** The last read that returned it. */
  seenBy: number;
  /** The last read that missed it. */
  missed?: Extract<WrongRead, { readonly newer: number }>;
}

/** After a violation, both the hint at a weaker check and the report of what still holds ask about sets that start empty. */
const checkedFromEmpty = new WeakMap<History, CheckedReads | string>();

/** Returns the reason if the history cannot be checked, as a clause that fits after "because". */
export function checkRegularSets(
  history: History,
  initial: RecordingSettings['initial'],
  checkpoint: Checkpoint,
): CheckedReads | string {
  const start = initial === 'unknown' ? undefined : elementsRead(initial?.value ?? []);
  if (start === undefined) return 'the initial elements are not given as a list';
  const check = () => checkFrom(start, history, checkpoint);
  return start.length === 0 ? checkedFromEmpty.getOrInsertComputed(history, check) : check();
}

function checkFrom(start: readonly Json[], history: History, checkpoint: Checkpoint): CheckedReads | string {
  const refused = refusedOperation(history, setElements.refuses);
  if (refused !== undefined) return `operation ${refused.id} is ${refused.f}, but ${refused.why}`;
  const sets = new Map<string | undefined, RegularSet>();
  let operations = 0;
  for (let index = 0; index < history.length; index++) {
    if (history.isNemesis(index)) continue;
    checkpoint();
    const [key, f, partner] = [history.key(index), history.f(index), history.partner(index)];
    let set = sets.get(key);
    if (set === undefined) sets.set(key, (set = new RegularSet(history, start)));
    if (history.type(index) === 'invoke') {
      if (f === 'add' || f === 'remove') set.write(index, f);
      if (partner === ABSENT || history.type(partner) !== 'fail') operations++;
    } else if (history.type(index) === 'ok' && f === 'read') {
      set.read(partner, elementsRead(history.value(index)) ?? [], checkpoint);
    } else if (history.type(index) === 'ok' && f === 'contains') {
      const isPresent = history.value(index);
      if (typeof isPresent !== 'boolean') return `the contains in operation ${partner} has no result`;
      set.contains(partner, isPresent);
    }
  }
  const wrong = new Map<string, WrongRead>();
  for (const set of sets.values()) {
    for (const [kind, read] of set.wrongReads()) if (!wrong.has(kind)) wrong.set(kind, read);
  }
  return { operations, wrong: [...wrong.values()] };
}

/** Writes are passed when they begin, and reads when they end. */
class RegularSet {
  readonly #history: History;
  /** By kind: the first wrong read, and all wrong elements. */
  readonly #wrong = new Map<string, { readonly first: WrongRead; readonly elements: Set<unknown> }>();
  /** Elements that were never added count together with those whose add failed. */
  readonly #unexpected = new Set<unknown>();
  readonly #elements = new ElementMap<Element>();
  /** The elements that a read may have to return. Looking only at these keeps a read's cost near the size of its result. */
  readonly #owed = new Set<Element>();

  constructor(history: History, initial: readonly Json[]) {
    this.#history = history;
    for (const value of initial) {
      const element = this.#element(value);
      element.present.lastEnd = -1;
      element.absent.lastEnd = undefined;
      this.#owed.add(element);
    }
  }

  write(id: number, f: 'add' | 'remove'): void {
    const element = this.#element(this.#history.value(id) ?? null);
    const completion = this.#history.partner(id);
    const outcome = completion === ABSENT ? 'info' : this.#history.type(completion);
    if (outcome === 'fail') {
      if (f === 'add') element.failedAdd = id;
      return;
    }
    const end = outcome === 'ok' ? completion : Infinity;
    const [own, opposite] =
      f === 'add' ? [element.present, element.absent] : [element.absent, element.present];
    if (end > (own.lastEnd ?? -1)) {
      own.lastEnd = end;
      own.replacedAt = Infinity;
    }
    if (id > (opposite.lastEnd ?? -1)) opposite.replacedAt = Math.min(opposite.replacedAt, end);
    if (element.absent.lastEnd === undefined || element.absent.replacedAt < Infinity) this.#owed.add(element);
    else this.#owed.delete(element);
  }

  read(read: number, values: readonly Json[], checkpoint: Checkpoint): void {
    for (let i = 0; i < values.length; i++) {
      checkpoint();
      const value = values[i] as Json;
      const element = this.#element(value);
      if (element.seenBy === read) this.#report({ kind: 'duplicated', read, value });
      else this.#sawPresent(read, element);
    }
    for (const element of this.#owed) {
      checkpoint();
      if (element.seenBy !== read) this.#sawAbsent(read, element);
    }
  }

  contains(read: number, isPresent: boolean): void {
    const element = this.#element(this.#history.value(read) ?? null);
    if (isPresent) this.#sawPresent(read, element);
    else this.#sawAbsent(read, element);
  }

  /** One of each kind. Only the end of the history shows whether an element that was missed is lost. */
  wrongReads(): readonly (readonly [kind: string, read: WrongRead])[] {
    for (const { missed, seenBy } of this.#elements.values) {
      if (missed === undefined) continue;
      const isSeenAgain = seenBy !== -1 && this.#history.partner(seenBy) > missed.read;
      this.#report({ ...missed, witness: isSeenAgain ? seenBy : undefined });
    }
    return [...this.#wrong].map(([kind, { first, elements }]) => [kind, { ...first, total: elements.size }]);
  }

  #report(read: WrongRead): void {
    const kind = isLostElement(read) ? 'lost' : read.kind;
    const elements = kind === 'failed' || kind === 'unwritten' ? this.#unexpected : new Set();
    const wrong = this.#wrong.get(kind) ?? { first: read, elements };
    this.#wrong.set(kind, wrong);
    wrong.elements.add(registerKey(read.value));
  }

  #sawPresent(read: number, element: Element): void {
    const { value, present, failedAdd } = element;
    element.seenBy = read;
    if (present.lastEnd === undefined) {
      const origin =
        failedAdd === undefined
          ? { kind: 'unwritten' as const }
          : { kind: 'failed' as const, failed: failedAdd };
      this.#report({ ...origin, read, value });
    } else if (present.replacedAt < read)
      this.#report({ kind: 'removed', read, value, ...this.#writesOf(present) });
  }

  #sawAbsent(read: number, element: Element): void {
    const { value, absent } = element;
    if (absent.lastEnd === undefined) this.#report({ kind: 'initial', read, value });
    else if (absent.replacedAt < read)
      element.missed = { kind: 'missed', read, value, ...this.#writesOf(absent) };
  }

  #writesOf({ lastEnd = -1, replacedAt }: State): { newer: number; source: number | undefined } {
    const history = this.#history;
    return {
      newer: history.partner(replacedAt),
      source: lastEnd === -1 ? undefined : history.partner(lastEnd),
    };
  }

  #element(value: Json): Element {
    return (
      this.#elements.get(value) ??
      this.#elements.add(value, {
        value,
        present: { lastEnd: undefined, replacedAt: Infinity },
        absent: { lastEnd: -1, replacedAt: Infinity },
        seenBy: -1,
      })
    );
  }
}
