// Random histories of registers, valid or not, whose keys and values a careless reader would drop, trim, retype or merge.

import type { NewOp } from '../../checkers/history/history.ts';

export type Random = () => number;

export interface AwkwardCall {
  readonly process: number;
  readonly f: 'read' | 'write' | 'cas';
  readonly key: string;
  /** The value that was written or read, or the two of a cas. None for a read of an absent key. */
  readonly values: readonly string[];
  readonly type: 'ok' | 'info';
  /** No two events have the same time. */
  readonly start: number;
  readonly end: number;
}

export interface AwkwardHistory {
  readonly calls: readonly AwkwardCall[];
  /** Whether the values are the digits of integers, and not strings. */
  readonly hasIntegers: boolean;
}

export interface AwkwardEvent extends Pick<AwkwardCall, 'process' | 'f' | 'key' | 'values'> {
  readonly type: NewOp['type'];
  readonly time: number;
}

/** The texts of a group are easily taken for each other. */
const lookalikes: readonly (readonly string[])[] = [
  ['#x', 'x', '//x'],
  ['#general', '//path', '```'],
  ['1.1', '1.10', '1.100'],
  ['007', '7', '07'],
  ['1000', '1e3', '1000.0'],
  ['a', 'a ', ' a'],
  ['a b', 'a  b', 'a\tb'],
  ['x', '"x"', "'x'"],
  ['say "hi"', 'say ""hi""', 'say \\"hi\\"'],
  ['a,b', 'a;b', 'a|b'],
  ['a\nb', 'a\r\nb', 'a\rb'],
  ['a\n# b', 'a\n\nb', 'a\\nb'],
  ['null', 'NULL', 'nil'],
  ['NA', '-', 'none'],
  ['true', 'TRUE', 'false'],
  ['\u00e9', 'e\u0301', '\u{1f600}'],
  ['a\u2028b', 'a\u00a0b', 'a\ufeffb'],
  ['9007199254740992', '9007199254740993', '18446744073709551617'],
  [':a', 'a', '--'],
  ['__proto__', 'constructor', 'nemesis'],
];
const integers = ['1', '2', '-1', '9007199254740992', '9007199254740993'];
const clients = 3;

export function pick<T>(from: readonly T[], random: Random): T {
  return from[Math.floor(random() * from.length)] as T;
}

export function shuffled<T>(items: readonly T[], random: Random): T[] {
  return items
    .map((item) => ({ item, rank: random() }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ item }) => item);
}

export function awkwardHistory(random: Random): AwkwardHistory {
  const hasIntegers = random() < 0.15;
  const keys = shuffled(pick(lookalikes, random), random).slice(0, 2);
  const values = hasIntegers ? integers : pick(lookalikes, random);
  const calls = correctCalls(keys, values, random);
  return { calls: random() < 0.6 ? withWrongRead(calls, random) : calls, hasIntegers };
}

/** Each call takes effect as it starts, and may overlap the next two. Every key is read at the end. */
function correctCalls(keys: readonly string[], values: readonly string[], random: Random): AwkwardCall[] {
  const stored = new Map<string, string>();
  const functions = ['write', 'write', 'read', 'read', 'cas'] as const;
  const steps = [
    ...keys.map((key) => ({ key, f: 'write' as const })),
    ...Array.from({ length: 7 }, () => ({ key: pick(keys, random), f: pick(functions, random) })),
    ...keys.map((key) => ({ key, f: 'read' as const })),
  ];
  return steps.map(({ key, f }, at) => {
    const before = f === 'write' ? [] : [stored.get(key) as string];
    const after = f === 'read' ? [] : [pick(values, random)];
    for (const value of after) stored.set(key, value);
    const type = f === 'write' && at >= keys.length && random() < 0.1 ? 'info' : 'ok';
    const start = 10 * (at + 1);
    const end = start + pick([1, 1, 1, 12, 23], random);
    return { process: at % clients, f, key, values: [...before, ...after], type, start, end };
  });
}

/** One read returns nothing, or another value that its key has at some time. That is usually a violation. */
function withWrongRead(calls: readonly AwkwardCall[], random: Random): AwkwardCall[] {
  const read = pick(
    calls.filter(({ f }) => f === 'read'),
    random,
  );
  const others = calls
    .filter(({ key }) => key === read.key)
    .flatMap(({ values }) => values)
    .filter((value) => value !== read.values[0]);
  const values = others.length === 0 || random() < 0.2 ? [] : [pick(others, random)];
  return calls.map((call) => (call === read ? { ...call, values } : call));
}

/** In the order of their times. */
export function eventsOf(calls: readonly AwkwardCall[]): AwkwardEvent[] {
  return calls
    .flatMap(({ start, end, ...call }): AwkwardEvent[] => [
      { ...call, type: 'invoke', values: call.f === 'read' ? [] : call.values, time: start },
      { ...call, time: end },
    ])
    .sort((a, b) => a.time - b.time);
}
