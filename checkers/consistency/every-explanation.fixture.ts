// Random histories of a few operations, and the definitions of the guarantees, decided by trying every order.

import type { SessionGuarantee } from '../guarantees.ts';
import { History, type NewOp } from '../history/history.ts';
import { randomNumbers } from '../random-numbers.ts';
import type { ObjectKind } from './object-kind.ts';

export interface SmallOperation {
  readonly process: number;
  readonly f: 'read' | 'write' | 'cas' | 'add' | 'append';
  readonly key: string;
  /** The value written. Values are unique; 0 is a register's initial value. */
  readonly value?: number;
  /** A cas: the value that it expects. */
  readonly from?: number;
  /** A read: the value of the register, or the elements. */
  readonly seen?: readonly number[];
  readonly isKnown: boolean;
  readonly invoked: number;
  readonly completed: number;
}

/** Most reads return a state of the recent past, as lagging replicas do. */
export function randomOperations(seed: number, kind: ObjectKind, maxOperations = 7): SmallOperation[] {
  const random = randomNumbers(seed);
  const below = (limit: number): number => Math.floor(random() * limit);
  const keys = ['x', 'y'].slice(0, 1 + below(2));
  const clients = Array.from({ length: 1 + below(3) }, (_, process) => process);
  const operations: SmallOperation[] = [];
  const versions = new Map(keys.map((key) => [key, kind === 'register' ? [0] : []]));
  let processes = clients.length;
  let event = 0;
  let value = 1;
  const freeAt = clients.map(() => 0);
  for (let count = 2 + below(maxOperations - 1); count > 0; count--) {
    const client = below(clients.length);
    const key = keys[below(keys.length)]!;
    const written = versions.get(key)!;
    const invoked = Math.max(event, freeAt[client]!);
    event = invoked + 1 + below(2);
    const completed = invoked + 1 + below(5) + random();
    freeAt[client] = Math.ceil(completed);
    const isKnown = random() < 0.85;
    const base = { process: clients[client]!, key, isKnown, invoked: invoked + random() / 2, completed };
    const lag = random() < 0.6 ? 0 : below(written.length + 1);
    if (random() < 0.55) {
      const state = written.slice(0, written.length - lag);
      if (kind !== 'register' && random() < 0.1) state.shift();
      if (kind !== 'register' && random() < 0.1) state.reverse();
      operations.push({ ...base, f: 'read', seen: kind === 'register' ? [state.at(-1) ?? 0] : state });
    } else if (kind === 'register' && random() < 0.3) {
      const from = written.at(-1 - lag) ?? 0;
      operations.push({ ...base, f: 'cas', from, value });
      written.push(value++);
    } else {
      const f = kind === 'register' ? 'write' : kind === 'set' ? 'add' : 'append';
      operations.push({ ...base, f, value });
      if (random() < 0.8) written.push(value);
      else written.splice(below(written.length + 1), 0, value);
      value++;
    }
    if (!isKnown) clients[client] = processes++;
  }
  return operations;
}

export function historyOf(operations: readonly SmallOperation[], kind: ObjectKind): History {
  const events = operations.flatMap(({ process, f, key, value, from, seen, isKnown, invoked, completed }) => {
    const call = {
      process,
      f,
      key,
      ...(value === undefined ? {} : { value: f === 'cas' ? [from!, value] : value }),
    };
    const result = seen === undefined ? {} : { value: kind === 'register' ? seen[0]! : seen };
    const end = isKnown ? { type: 'ok' as const, ...result } : { type: 'info' as const };
    return [
      { at: invoked, op: { ...call, type: 'invoke' as const } },
      { at: completed, op: { ...call, ...end } },
    ];
  });
  events.sort((a, b) => a.at - b.at);
  return History.of(events.map(({ op }, time): NewOp => ({ ...op, time })));
}

const writes = ({ f }: SmallOperation): boolean => f !== 'read';

/** The writes that a read or cas observed: one for a register, or one per element. */
function sources(reader: SmallOperation, all: readonly SmallOperation[]): SmallOperation[] {
  const values = reader.f === 'cas' ? [reader.from!] : (reader.seen ?? []);
  return all.filter((other) => writes(other) && other.key === reader.key && values.includes(other.value!));
}

function isReader({ f }: SmallOperation): boolean {
  return f === 'read' || f === 'cas';
}

/** Tries each subset of the operations with an unknown outcome. */
function forSomeOutcome(
  operations: readonly SmallOperation[],
  holds: (happened: readonly SmallOperation[]) => boolean,
): boolean {
  const open = operations.filter(({ isKnown, f }) => !isKnown && f !== 'read');
  const known = operations.filter(({ isKnown }) => isKnown);
  return Array.from({ length: 2 ** open.length }, (_, bits) =>
    operations.filter(
      (each) => known.includes(each) || (open.includes(each) && (bits >> open.indexOf(each)) & 1),
    ),
  ).some((happened) => happened.every((each) => isExplained(each, happened)) && holds(happened));
}

/** Whether every value that the reader returned was written. */
function isExplained(reader: SmallOperation, happened: readonly SmallOperation[]): boolean {
  const values = reader.f === 'cas' ? [reader.from!] : (reader.seen ?? []);
  return values.every(
    (value) => value === 0 || happened.some((other) => other.key === reader.key && other.value === value),
  );
}

export function keepsByDefinition(
  operations: readonly SmallOperation[],
  kind: ObjectKind,
  guarantees: readonly SessionGuarantee[],
): boolean {
  return forSomeOutcome(operations, (happened) => {
    const isEarlier = (a: SmallOperation, b: SmallOperation): boolean =>
      a.process === b.process && a.invoked < b.invoked;
    const seen = new Map(
      happened.filter(isReader).map((reader) => [reader, new Set(sources(reader, happened))]),
    );
    for (let before = -1, size = 0; before !== size;) {
      before = size;
      for (const [reader, visible] of seen) {
        const add = (more: Iterable<SmallOperation>): void => {
          for (const write of more) visible.add(write);
        };
        if (guarantees.includes('read-your-writes')) {
          add(happened.filter((own) => writes(own) && isEarlier(own, reader)));
        }
        if (guarantees.includes('monotonic-reads')) {
          for (const [other, visibleToOther] of seen) if (isEarlier(other, reader)) add(visibleToOther);
        }
        for (const write of Array.from(visible)) {
          if (guarantees.includes('monotonic-writes')) {
            add(happened.filter((other) => writes(other) && isEarlier(other, write)));
          }
          if (guarantees.includes('writes-follow-reads')) {
            for (const [other, visibleToOther] of seen)
              if (other === write || isEarlier(other, write)) add(visibleToOther);
          }
        }
      }
      size = [...seen.values()].reduce((sum, visible) => sum + visible.size, 0);
    }
    const isOrdered =
      kind === 'list' &&
      (guarantees.includes('monotonic-writes') || guarantees.includes('writes-follow-reads'));
    return someOrder(happened, (order) =>
      [...seen].every(([reader, visible]) => {
        const shown = sources(reader, happened);
        const positions = (reader.seen ?? []).map((value) =>
          order.findIndex((write) => write.key === reader.key && write.value === value),
        );
        if (isOrdered && positions.some((position, i) => i > 0 && position < positions[i - 1]!)) return false;
        return [...visible].every((write) => {
          if (write.key !== reader.key || shown.includes(write)) return true;
          return kind === 'register' && shown.length > 0 && order.indexOf(write) < order.indexOf(shown[0]!);
        });
      }),
    );
  });
}

/** Orders in which clients' own operations, and each write and its readers, stay in their order. */
function someOrder(
  happened: readonly SmallOperation[],
  holds: (order: readonly SmallOperation[]) => boolean,
  order: readonly SmallOperation[] = [],
): boolean {
  if (order.length === happened.length) return holds(order);
  return happened.some((next) => {
    if (order.includes(next)) return false;
    const first = happened.filter(
      (other) =>
        (other.process === next.process && other.invoked < next.invoked) ||
        (isReader(next) && sources(next, happened).includes(other)),
    );
    return first.every((other) => order.includes(other)) && someOrder(happened, holds, [...order, next]);
  });
}

export function isSequential(operations: readonly SmallOperation[], kind: ObjectKind): boolean {
  return forSomeOutcome(operations, (happened) =>
    someOrder(happened, (order) => {
      const state = new Map<string, number[]>();
      return order.every(({ f, key, value, from, seen }) => {
        const now = state.get(key) ?? [];
        if (value !== undefined) state.set(key, [...now, value]);
        if (kind === 'register')
          return !(f === 'cas' || f === 'read') || (now.at(-1) ?? 0) === (from ?? seen![0]);
        if (seen === undefined) return true;
        const sorted = (list: readonly number[]): string =>
          (kind === 'set' ? list.toSorted((a, b) => a - b) : list).join();
        return sorted(now) === sorted(seen);
      });
    }),
  );
}
