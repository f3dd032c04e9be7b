// Decides isolation levels by trying every execution. It follows the definitions literally and uses no graph.

import { KEYS } from './random-transactions.fixture.ts';
import type { ScriptedOperation, ScriptedTransaction } from './scripted-transactions.fixture.ts';

/** By key: all values written, in order. The last one is the value of a register. */
type State = readonly (readonly number[])[];

/** Which transactions must complete before another one may start. */
export type TimeRule = 'none' | 'sessions' | 'real time';

const completesBefore = {
  none: () => false,
  sessions: (a: ScriptedTransaction, b: ScriptedTransaction) =>
    a.process === b.process && a.completed < b.invoked,
  'real time': (a: ScriptedTransaction, b: ScriptedTransaction) => a.completed < b.invoked,
} as const satisfies Record<TimeRule, (a: ScriptedTransaction, b: ScriptedTransaction) => boolean>;

const initialState: State = KEYS.map(() => []);

/** Returns the state after the transaction, or undefined if a read has another result. */
function execute({ operations, type }: ScriptedTransaction, before: State): State | undefined {
  const state = before.map((values) => [...values]);
  for (const operation of operations) {
    const values = state[operation.key]!;
    if (operation.write !== undefined) values.push(operation.write);
    else if (type === 'ok' && !isResult(operation, values)) return undefined;
  }
  return state;
}

function isResult({ result }: ScriptedOperation, values: readonly number[]): boolean {
  if (!Array.isArray(result)) return (result ?? null) === (values.at(-1) ?? null);
  return result.length === values.length && result.every((value, i) => value === values[i]);
}

/** Whether the transactions could have run one after the other. Those with an unknown outcome may or may not have run. */
export function isSerializable(all: readonly ScriptedTransaction[], rule: TimeRule): boolean {
  const transactions = all.filter(({ type }) => type !== 'fail');
  const done = new Set<ScriptedTransaction>();
  const mustPrecede = completesBefore[rule];
  const run = (state: State): boolean => {
    if (transactions.every((each) => each.type === 'info' || done.has(each))) return true;
    return transactions.some((next) => {
      if (done.has(next)) return false;
      if (transactions.some((other) => other.type === 'ok' && !done.has(other) && mustPrecede(other, next)))
        return false;
      const after = execute(next, state);
      if (after === undefined) return false;
      done.add(next);
      if (run(after)) return true;
      done.delete(next);
      return false;
    });
  };
  return run(initialState);
}

/** Whether each transaction could have read from a snapshot and committed later, if no other one wrote the same keys meanwhile. */
export function isSnapshotIsolated(all: readonly ScriptedTransaction[], rule: TimeRule): boolean {
  const transactions = all.filter(({ type }) => type !== 'fail');
  const snapshots = new Map<ScriptedTransaction, State>();
  const committed = new Set<ScriptedTransaction>();
  const mustPrecede = completesBefore[rule];
  const run = (state: State): boolean => {
    if (transactions.every((each) => each.type === 'info' || committed.has(each))) return true;
    return transactions.some((next) => {
      if (committed.has(next)) return false;
      const snapshot = snapshots.get(next);
      if (snapshot === undefined) {
        if (
          transactions.some(
            (other) => other.type === 'ok' && !committed.has(other) && mustPrecede(other, next),
          )
        ) {
          return false;
        }
        if (execute(next, state) === undefined) return false;
        snapshots.set(next, state);
        if (run(state)) return true;
        snapshots.delete(next);
        return false;
      }
      const written = new Set(
        next.operations.flatMap(({ key, write }) => (write === undefined ? [] : [key])),
      );
      if ([...written].some((key) => state[key]!.length !== snapshot[key]!.length)) return false;
      const after = state.map((values, key) =>
        written.has(key)
          ? [
              ...values,
              ...next.operations.flatMap((each) =>
                each.key === key && each.write !== undefined ? [each.write] : [],
              ),
            ]
          : values,
      );
      committed.add(next);
      if (run(after)) return true;
      committed.delete(next);
      return false;
    });
  };
  return run(initialState);
}
