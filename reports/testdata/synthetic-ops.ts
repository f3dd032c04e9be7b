// Generates the history of a correct register under faults from a seed, optionally with a stale read.

import type { NewOp } from '../../checkers/history/history.ts';
import type { Json } from '../../checkers/json.ts';
import type { FaultBand } from '../../harness/nemesis/nemesis.ts';

export const ms = 1_000_000;
export const second = 1_000 * ms;

export const bands: readonly FaultBand[] = [
  { name: 'partition', from: ['start-partition'], to: ['stop-partition'], colour: '#7b61c9' },
  { name: 'kill', from: ['kill'], to: ['start'], colour: '#d9822b' },
  { name: 'pause', from: ['pause'], to: ['resume'], colour: '#2b9d8f' },
];

export interface Options {
  readonly operations?: number;
  readonly threads?: number;
  readonly keys?: number;
  readonly seconds?: number;
  readonly seed?: number;
  readonly stale?: boolean;
}

/** Each call returns a number in [0, 1). */
export function randomSource(seed: number): () => number {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return ((state ^ (state >>> 16)) >>> 0) / 2 ** 32;
  };
}

/** The ops of a run, in order of time. Each operation takes effect when it begins. */
export function syntheticOps(options: Options = {}): NewOp[] {
  const { operations = 600, threads = 10, keys = 5, seconds = 20, seed = 1, stale = false } = options;
  const random = randomSource(seed);
  const step = (seconds * second) / operations;
  const processes = Array.from({ length: threads }, (_, thread) => thread);
  const state = new Map<string, number>();
  const ops: NewOp[] = [...nemesisOps(seconds), ...(stale ? staleOps(seconds, threads) : [])];
  for (let i = 0; i < operations; i++) {
    const thread = i % threads;
    const time = Math.floor(i * step);
    const isCut = thread % 5 < 2 && time > 0.2 * seconds * second && time < 0.36 * seconds * second;
    const number = Math.floor(random() * keys);
    // k17 is reserved for the stale read.
    const key = `k${number < 17 ? number : number + 1}`;
    const f = ['read', 'read', 'write', 'cas'][Math.floor(random() * 4)] ?? 'read';
    const value = f === 'read' ? undefined : f === 'write' ? i : [state.get(key) ?? 0, i];
    const type = !isCut && (f !== 'cas' || state.has(key)) ? 'ok' : f === 'write' ? 'info' : 'fail';
    if (f !== 'read' && type !== 'fail') state.set(key, i);
    const call = { process: processes[thread] as number, node: `n${(thread % 5) + 1}`, f, key };
    const answer = f === 'read' && type === 'ok' ? state.get(key) : value;
    const end = time + Math.floor(step * threads * (0.1 + 0.8 * random()));
    ops.push(
      { ...call, type: 'invoke', time, ...(value !== undefined && { value }) },
      {
        ...call,
        type,
        time: end,
        ...(answer !== undefined && { value: answer }),
        ...(type !== 'ok' && { error: { code: 'timeout', message: 'no answer within 300 ms' } }),
      },
    );
    if (type === 'info') processes[thread]! += threads + 3;
  }
  return ops.sort((a, b) => a.time - b.time || Number(a.type === 'invoke') - Number(b.type === 'invoke'));
}

function nemesisOps(seconds: number): NewOp[] {
  const call = (f: string, at: number, value: Json, outcome: object = {}): NewOp[] => {
    const time = Math.round(at * seconds * second);
    const op = { f, process: 'nemesis' } as const;
    return [
      { ...op, type: 'invoke', time, value },
      { ...op, type: 'info', time: time + 12 * ms, value: { status: 'applied', evidence: {}, ...outcome } },
    ];
  };
  return [
    ...call('start-partition', 0.2, 'halves', { evidence: { 'n1 → n3': 'silent for 200 ms' } }),
    ...call('stop-partition', 0.36, null, { evidence: { 'all 20 links': 'answer' } }),
    ...call('kill', 0.5, ['n3'], { evidence: { n3: 'process 4711 is gone' } }),
    ...call('start', 0.6, ['n3']),
    ...call('kill', 0.65, ['n3'], { status: 'skipped', reason: 'n3 is still catching up' }),
    ...call('pause', 0.74, ['n4']),
    ...call('resume', 0.82, ['n4']),
  ];
}

/** A write that completes before a read, which does not see it, during the partition. */
function staleOps(seconds: number, threads: number): NewOp[] {
  const call = (thread: number, node: string, begin: number, end: number, f: string, value: number): NewOp[] => {
    const op = { key: 'k17', process: threads + thread, node, f };
    const at = Math.round(0.2 * seconds * second) + 400 * ms;
    return [
      { ...op, type: 'invoke', time: at + begin * ms, ...(f === 'write' && { value }) },
      { ...op, type: 'ok', time: at + end * ms, value },
    ];
  };
  return [
    ...call(0, 'n1', 0, 3, 'write', 1),
    ...call(1, 'n3', 5, 9, 'write', 2),
    ...call(2, 'n2', 21, 23, 'read', 1),
  ];
}
