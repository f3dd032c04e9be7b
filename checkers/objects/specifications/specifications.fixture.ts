// What each workload guarantees, in the plainest form, decided by trying everything. It shares no code with the checkers.

import type { Recorded } from './small-histories.fixture.ts';

export type Specification = (history: readonly Recorded[]) => boolean;

interface Sequential<State> {
  readonly initial: State;
  /** The states that may follow. `result` is meaningful only if the outcome is ok. */
  readonly next: (state: State, operation: Recorded) => readonly State[];
  readonly isFinal?: (state: State) => boolean;
}

/** Whether some order of all ok operations and some indeterminate ones respects real time and is legal. */
function linearizable<State>({ initial, next, isFinal = () => true }: Sequential<State>): Specification {
  const search = (state: State, left: readonly Recorded[]): boolean => {
    const due = left.filter(({ outcome }) => outcome === 'ok');
    if (due.length === 0 && isFinal(state)) return true;
    return left
      .filter(({ start }) => due.every(({ end }) => end > start))
      .some((first) =>
        next(state, first).some((after) =>
          search(
            after,
            left.filter((each) => each !== first),
          ),
        ),
      );
  };
  return (history) =>
    search(
      initial,
      history.filter(({ outcome }) => outcome !== 'fail'),
    );
}

const when = <State>(isLegal: boolean, state: State): State[] => (isLegal ? [state] : []);
const numbers = (result: unknown): readonly number[] => (result ?? []) as number[];
const sorted = (all: readonly number[]): string => all.toSorted((a, b) => a - b).join();

export const set = linearizable<readonly number[]>({
  initial: [],
  next(elements, { call, outcome, result }) {
    if (call.f === 'add') return [[...new Set([...elements, Number(call.value)])]];
    return when(outcome === 'ok' && sorted(numbers(result)) === sorted(elements), elements);
  },
});

/** The weaker rules that `--allow` selects from: the presence of each element, on its own, is linearizable. */
export const setElements: Specification = (history) => {
  const elements = history.flatMap(({ call, result }) =>
    call.f === 'add' ? [Number(call.value)] : numbers(result),
  );
  return [...new Set(elements)].every((element) =>
    linearizable({
      initial: 0,
      next(count, { call, outcome, result }) {
        if (call.f === 'add') return [call.value === element ? 1 : count];
        return when(
          outcome === 'ok' && numbers(result).filter((each) => each === element).length === count,
          count,
        );
      },
    })(history.filter(({ call }) => call.f === 'read' || call.value === element)),
  );
};

/** In any order. A dequeue may find nothing too early, but the elements that it missed are then owed. */
export const queue = linearizable<readonly { readonly value: unknown; readonly isOwed: boolean }[]>({
  initial: [],
  next(bag, { call, outcome, result }) {
    if (call.f === 'enqueue') return [[...bag, { value: call.value, isOwed: false }]];
    if (outcome === 'ok' && result === undefined) return [bag.map(({ value }) => ({ value, isOwed: true }))];
    return bag.flatMap(({ value }, at) => when(outcome === 'info' || value === result, bag.toSpliced(at, 1)));
  },
  isFinal: (bag) => bag.every(({ isOwed }) => !isOwed),
});

export const counter = linearizable({
  initial: 0,
  next: (count, { call, outcome, result }) =>
    call.f === 'add' ? [count + Number(call.value)] : when(outcome === 'ok' && result === count, count),
});

export const ids = linearizable<readonly unknown[]>({
  initial: [],
  next: (used, { outcome, result }) => when(outcome === 'ok' && !used.includes(result), [...used, result]),
});

export const fencing = linearizable({
  initial: { issued: -Infinity, accepted: -Infinity },
  next({ issued, accepted }, { call, outcome, result }) {
    if (outcome !== 'ok') return [];
    if (call.f === 'acquire') return when(Number(result) > issued, { issued: Number(result), accepted });
    return when(Number(call.value) >= accepted, { issued, accepted: Number(call.value) });
  },
});

/** Reads may be stale, so the guarantee is only that each shows some distribution of the money that was paid in. */
export const bank: Specification = (history) => {
  const sum = (balances: unknown): number => Object.values(balances as object).reduce((a, b) => a + b, 0);
  const reads = history
    .filter(({ call, outcome }) => call.f === 'read' && outcome === 'ok')
    .map(({ result }) => result);
  const opening =
    history.find(({ call, outcome }) => call.f === 'open' && outcome !== 'fail')?.call.value ?? reads[0];
  return reads.every(
    (read) => sum(read) === sum(opening) && Object.values(read as object).every((balance) => balance >= 0),
  );
};

const maxOffset = 8;

/**
 * Some assignment of offsets to sends explains all results. Offsets may have gaps, and follow the order of each producer. A
 * poll returns the first records from its offset on, as many as it likes, but none whose send had not begun.
 */
export const log: Specification = (history) => {
  const sends = history.filter(({ call, outcome }) => call.f === 'send' && outcome !== 'fail');
  const polls = history.filter(({ call, outcome }) => call.f === 'poll' && outcome === 'ok');
  type Placed = readonly (readonly [offset: number, send: Recorded])[];
  const explains = (placed: Placed, { call, result, end }: Recorded): boolean => {
    const records = placed.filter(([offset]) => offset >= Number(call.value)).sort(([a], [b]) => a - b);
    return (result as [number, number][]).every(([offset, value], i) => {
      const [place, send] = records[i] ?? [];
      return place === offset && send?.call.value === value && send.start < end;
    });
  };
  const search = (placed: Placed, [send, ...rest]: readonly Recorded[]): boolean => {
    if (send === undefined) return polls.every((poll) => explains(placed, poll));
    const offsets =
      send.outcome === 'ok' ? [Number(send.result)] : Array.from({ length: maxOffset }, (_, i) => i);
    const fits = (offset: number): boolean =>
      placed.every(
        ([other, { process, start }]) =>
          other !== offset && (process !== send.process || start < send.start === other < offset),
      );
    return (
      (send.outcome === 'info' && search(placed, rest)) ||
      offsets.some((offset) => fits(offset) && search([...placed, [offset, send]], rest))
    );
  };
  return search([], sends);
};
