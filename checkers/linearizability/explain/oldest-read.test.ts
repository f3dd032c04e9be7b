import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import { History, type NewOp } from '../../history/history.ts';
import { casRegister } from '../../objects/register/cas-register-model.ts';
import { check } from '../check.ts';

const ms = 1_000_000;

/** Completed calls, one after the other: the time in milliseconds, the key, and `write 1` or `read 1`. */
async function sentences(
  calls: readonly (readonly [atMs: number, key: string, call: string])[],
  faults: readonly NewOp[] = [],
) {
  const ops = calls.flatMap(([at, key, call], i): NewOp[] => {
    const [f = '', text] = call.split(' ');
    const both = { process: i, node: `n${1 + (i % 3)}`, f, key };
    const value = { value: Number(text) };
    return [
      { ...both, time: at * ms, type: 'invoke', ...(f === 'write' && value) },
      { ...both, time: (at + 1) * ms, type: 'ok', ...value },
    ];
  });
  const { counterexamples = [] } = await check(
    History.of([...ops, ...faults].sort((a, b) => (a.time ?? 0) - (b.time ?? 0))),
    casRegister(),
    budget({}),
  );
  return counterexamples.map(({ sentence }) => sentence);
}

const lateByMilliseconds = [
  [0, 'a', 'write 1'],
  [10, 'a', 'write 2'],
  [20, 'a', 'read 1'],
  [30, 'a', 'read 2'],
] as const;

it('the first stale read is reported, not the oldest one', async () => {
  const [first] = await sentences([...lateByMilliseconds, [4011, 'a', 'read 1']]);
  expect(first).toMatch(
    /^stale read on key a: n3 read 1 and missed the write of 2 that n2 had acknowledged 9 ms earlier$/,
  );
});

it('an old read leads a late one of another key, and a lost write leads both', async () => {
  const old = [
    [100, 'b', 'write 1'],
    [110, 'b', 'write 2'],
    [120, 'b', 'read 2'],
    [3000, 'b', 'read 1'],
  ] as const;
  const lost = [
    [3100, 'c', 'write 1'],
    [3110, 'c', 'write 2'],
    [3500, 'c', 'read 1'],
    [3510, 'c', 'read 1'],
    [3520, 'c', 'read 1'],
  ] as const;
  const found = await sentences([...lateByMilliseconds, ...old, ...lost]);
  expect(found.map((sentence) => sentence.split(':')[0])).toEqual([
    'lost write on key c',
    'stale read on key b',
    'stale read on key a',
  ]);
});

it('a write is not lost if one that replaced it is found later', async () => {
  const calls = [
    [0, 'a', 'write 1'],
    [10, 'a', 'write 2'],
    [20, 'a', 'write 3'],
    [400, 'a', 'read 1'],
    [410, 'a', 'read 1'],
    [420, 'a', 'read 1'],
  ] as const;
  const [gone] = await sentences(calls);
  expect(gone).toMatch(/^lost write on key a: .* is gone$/);
  const [old] = await sentences([...calls, [500, 'a', 'read 3']]);
  expect(old).toMatch(/^stale read on key a: /);
});

it('a write may be kept by a node that has not answered since', async () => {
  const calls = [
    [0, 'a', 'write 1'],
    [10, 'a', 'write 2'],
    [20, 'b', 'write 1'],
    [400, 'a', 'read 1'],
    [410, 'b', 'read 1'],
    [420, 'b', 'read 1'],
    [430, 'a', 'read 1'],
  ] as const;
  expect((await sentences(calls))[0]).toMatch(/^stale read on key a: n1 read 1 and missed the write of 2/);
  expect((await sentences([...calls, [440, 'a', 'read 1']]))[0]).toMatch(/^lost write on key a: /);
});

it('on a further key, a read inside the partition is preferred to an older one after the heal', async () => {
  const fault = (f: string, at: number): NewOp[] => [
    { type: 'invoke', process: 'nemesis', f, time: at * ms },
    { type: 'info', process: 'nemesis', f, time: (at + 1) * ms, value: { status: 'applied', evidence: {} } },
  ];
  const calls = [
    [0, 'a', 'write 1'],
    [10, 'b', 'write 1'],
    [20, 'b', 'read 7'],
    [200, 'a', 'write 2'],
    [401, 'a', 'read 1'],
    [901, 'a', 'read 1'],
    [1501, 'a', 'read 1'],
    [2000, 'a', 'read 2'],
  ] as const;
  const partition = [...fault('start-partition', 100), ...fault('stop-partition', 1000)];
  expect((await sentences(calls, partition))[1]).toContain('700 ms earlier');
  expect((await sentences(calls))[1]).toContain('1.3 s earlier');
});

it('the first stale read leads even if five keys have older ones', async () => {
  const older = ['b', 'c', 'd', 'e', 'f'].flatMap((key) =>
    lateByMilliseconds.map(([at, , call]) => [100 + 50 * at, key, call] as const),
  );
  expect((await sentences([...lateByMilliseconds, ...older]))[0]).toMatch(/^stale read on key a: /);
});
