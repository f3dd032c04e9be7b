// Compares the one-pass check with the definition: for each read, some real-time order of that read and the writes is legal.

import { describe, expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { History, type NewOp } from '../history/history.ts';
import type { Operation } from '../history/operation.ts';
import {
  done,
  fail,
  info,
  invoke,
  ok,
  phase,
  type ScriptedOp,
  scripted,
} from '../history/scripted-history.fixture.ts';
import type { Json } from '../json.ts';
import { randomNumbers } from '../random-numbers.ts';
import { keepsLevel } from './keeps-level.ts';
import type { RecordingSettings } from './objects.ts';
import { checkReadAfterWrite } from './read-after-write.ts';

type Kind = 'cas-register' | 'set';
const values = [1, 2, 3];

function randomHistory(seed: number, kind: Kind): History {
  const random = randomNumbers(seed);
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)] as T;
  const newCall = (): { f: string; value?: Json } => {
    const f = pick(
      kind === 'set' ? ['add', 'add', 'remove', 'read', 'contains'] : ['write', 'write', 'cas', 'read'],
    );
    return f === 'read' ? { f } : { f, value: f === 'cas' ? [pick(values), pick(values)] : pick(values) };
  };
  const ops: NewOp[] = [];
  const open: NewOp[] = [];
  for (let process = 0; process < 7;) {
    if (open.length === 0 || random() < 0.4) {
      const key = random() < 0.85 ? 'a' : 'b';
      open.push({ ...newCall(), key, process: process++, type: 'invoke', time: 0 });
      ops.push(open.at(-1) as NewOp);
      continue;
    }
    const [call] = open.splice(Math.floor(random() * open.length), 1) as [NewOp];
    const type = pick(['ok', 'ok', 'ok', 'ok', 'info', 'fail'] as const);
    const seen = kind === 'set' ? values.filter(() => random() < 0.3) : pick([...values, undefined]);
    const result = call.f === 'read' ? seen : call.f === 'contains' ? random() < 0.5 : undefined;
    const found = call.f === 'cas' && type === 'fail' && random() < 0.5 && { found: { value: pick(values) } };
    ops.push({ ...call, type, ...(type === 'ok' && result !== undefined && { value: result }), ...found });
  }
  return History.of(ops);
}

/** An operation on one register, or on one element of a set. */
interface Access {
  readonly operation: Operation;
  readonly cell: string;
  readonly value: Json | undefined;
}

function accessesOf(history: History, kind: Kind): Record<'reads' | 'writes', Access[]> {
  const [reads, writes]: [Access[], Access[]] = [[], []];
  for (const operation of history.operations()) {
    const { call, result } = operation;
    const at = (value: Json | undefined, element: Json = ''): Access => ({
      operation,
      cell: JSON.stringify([call.key, element]),
      value,
    });
    if (call.f === 'write') writes.push(at(call.value));
    else if (call.f === 'add' || call.f === 'remove') writes.push(at(call.f === 'add', call.value));
    else if (call.f === 'cas' && result?.mismatch !== true) {
      const [from, to] = call.value as [Json, Json];
      if (result !== undefined) reads.push(at(from));
      if (from !== to) writes.push(at(to));
    } else if (result === undefined) continue;
    else if (call.f === 'contains') reads.push(at(result.value, call.value));
    else if (kind === 'set')
      reads.push(...values.map((each) => at((result.value as Json[]).includes(each), each)));
    else reads.push(at(result.value));
  }
  return { reads, writes };
}

/** Tries every order. A write with an unknown outcome precedes nothing, so it may come after the read. */
function hasOrder(read: Access, writes: readonly Access[], state: Json | undefined): boolean {
  const mayBeNext = ({ operation }: Access): boolean =>
    [read, ...writes].every((other) => other.operation.completedAt > operation.invokedAt);
  if (mayBeNext(read) && state === read.value) return true;
  return writes.some(
    (write) =>
      mayBeNext(write) &&
      hasOrder(
        read,
        writes.filter((other) => other !== write),
        write.value,
      ),
  );
}

function isRegular(history: History, kind: Kind, initial: RecordingSettings['initial']): boolean {
  const { reads, writes } = accessesOf(history, kind);
  const startsOf = (cell: string): readonly (Json | undefined)[] => {
    if (initial === 'unknown') return [...values, undefined];
    return [
      kind === 'set' ? ((initial?.value ?? []) as Json[]).includes(JSON.parse(cell)[1]) : initial?.value,
    ];
  };
  return reads.every(({ cell }) =>
    startsOf(cell).some((start) =>
      reads
        .filter((read) => read.cell === cell)
        .every((read) =>
          hasOrder(
            read,
            writes.filter((write) => write.cell === cell && write.operation !== read.operation),
            start,
          ),
        ),
    ),
  );
}

it.each<[Kind, RecordingSettings['initial']]>([
  ['cas-register', undefined],
  ['cas-register', { value: 1 }],
  ['cas-register', 'unknown'],
  ['set', undefined],
  ['set', { value: [1] }],
])('a %s that starts with %j agrees with brute force', (kind, initial) => {
  const counts = { valid: 0, invalid: 0, unknown: 0 };
  const unlimited = budget({});
  for (let seed = 1; seed <= 2_000; seed++) {
    const history = randomHistory(seed, kind);
    const { validity } = checkReadAfterWrite(history, kind, { initial }, unlimited);
    expect(validity, `seed ${seed}`).toBe(isRegular(history, kind, initial) ? 'valid' : 'invalid');
    counts[validity]++;
  }
  expect(Math.min(counts.valid, counts.invalid)).toBeGreaterThan(300);
});

describe('the checker', () => {
  const check = (model: string, ...ops: readonly ScriptedOp[]) =>
    keepsLevel(model, 'read-after-write').check(scripted(...ops), budget({}));

  it('lets a write that timed out be read once and then not', async () => {
    const writes = [...done(0, 'write', 1), invoke(1, 'write', 2), info(1, 'write')];
    const result = await check('register', ...writes, ...done(2, 'read', 2), ...done(2, 'read', 1));
    expect(result).toMatchObject({ validity: 'valid', claim: 'provides read-after-write consistency' });
  });

  it('lets a read return any of many concurrent writes, until the next write', async () => {
    const clients = Array.from({ length: 300 }, (_, client) => client);
    const writes = [
      ...clients.map((each) => invoke(each, 'write', each)),
      ...clients.map((each) => ok(each, 'write')),
    ];
    const reads = clients.flatMap((each) => done(0, 'read', each));
    expect((await check('register', ...writes, ...reads)).validity).toBe('valid');
    expect((await check('register', ...writes, ...done(0, 'write', 999), ...reads)).summary).toMatch(
      /^stale read/,
    );
  });

  it('reports each kind of violation, the loss first', async () => {
    const adds = [...done(0, 'add', 1), ...done(0, 'add', 2), invoke(0, 'add', 3), fail(0, 'add')];
    const { counterexamples = [] } = await check(
      'set',
      ...adds,
      ...done(1, 'read', [3, 4]),
      ...done(1, 'read', [1, 1]),
    );
    expect(counterexamples.map(({ shape }) => shape)).toEqual([
      'lost-element',
      'failed-took-effect',
      'never-written',
      'appended-twice',
      'stale-read',
    ]);
  });

  it('does not pass a store that acknowledges nothing', async () => {
    const result = await check(
      'register',
      invoke(0, 'write', 1),
      info(0, 'write'),
      invoke(1, 'read'),
      ok(1, 'read'),
    );
    expect(result.summary).toBe('nothing to check: no write was acknowledged');
  });

  it('does not pass a run whose final read failed', async () => {
    const main = [
      ...done(0, 'add', 1),
      ...done(0, 'add', 2),
      ...done(0, 'read', [1, 2]),
      ...done(0, 'add', 3),
    ];
    const result = await check('set', ...main, ...phase('final'), invoke(0, 'read'), fail(0, 'read'));
    expect(result).toMatchObject({
      validity: 'unknown',
      summary: expect.stringContaining('the final read failed'),
    });
  });

  it('does not guess what another call means', async () => {
    const { validity, summary } = await check('register', ...done(0, 'write', 1), ...done(0, 'swap', 2));
    expect([validity, summary]).toEqual(['unknown', expect.stringContaining('is a swap')]);
  });
});
