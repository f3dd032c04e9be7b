// Decides small histories by trying every witness on the specification, and corrupts histories in one place.

import type { NewOp } from '../../history/history.ts';
import { isJsonObject, type Json } from '../../json.ts';
import type { KvCall, KvHistory, Point, Version } from './specification/kv-history.ts';
import { verifyKvWitness } from './specification/verify-witness.ts';

export function hasWitness(kv: KvHistory, allow: readonly string[] = []): boolean {
  const text = JSON.stringify([kv.calls, kv.watches]);
  const numbers = [...text.matchAll(/(?:[rR]evision|version|progress|start)":(\d+)/g)].map(([, digits]) =>
    Number(digits),
  );
  const max =
    Math.max(0, ...numbers) +
    kv.calls.filter(({ changes, revision }) => changes.length > 0 && !revision).length +
    1;
  const range = Array.from({ length: max + 1 }, (_, n) => n);
  const opaque = new Set([...text.matchAll(/version":"([^"]*)"/g)].map(([, version]) => version as string));
  const keys = [...new Set(kv.calls.flatMap(({ changes }) => changes.map(({ key }) => key)))];
  const pointsOf = (call: KvCall, index: number): Point[] => {
    if (call.f === 'list' && call.isAtomic !== true)
      return [...keys.map((key) => ({ call: index, key })), { call: index }];
    if (call.changes.length === 0 || call.outcome === 'rejected') return [{ call: index }];
    const revisions = !kv.dialect.hasRevisions ? [] : call.revision === undefined ? range : [call.revision];
    const any = { none: [undefined], counter: range, opaque: [...opaque, `new ${index}`] }[
      kv.dialect.versions
    ];
    const choices: readonly (Version | undefined)[] =
      call.f === 'delete' ? [undefined] : call.version === undefined ? any : [call.version];
    const versions = call.changes.reduce<(Version | undefined)[][]>(
      (all) => all.flatMap((head) => choices.map((each) => [...head, each])),
      [[]],
    );
    return [undefined, ...revisions].flatMap((revision) =>
      versions.map((each) => ({ call: index, revision, versions: each })),
    );
  };
  const points = kv.calls.map(pointsOf);
  // Otherwise the past matters too, and not only the last write of each key.
  const isMemoryless = kv.watches.length === 0 && allow.length === 0 && kv.dialect.versions !== 'opaque';
  const visited = new Set<string>();
  const extend = (witness: readonly Point[]): boolean => {
    const error = verifyKvWitness(kv, witness, allow);
    if (error === undefined) return true;
    if (!/never takes effect|^the watch/.test(error)) return false;
    if (isMemoryless && visited.size === visited.add(stateAfter(kv, witness)).size) return false;
    const open = kv.calls.map(
      (_, index) => !witness.some(({ call, key }) => call === index && key === undefined),
    );
    const frontier = Math.min(
      ...kv.calls.map(({ completedAt }, index) => (open[index] ? completedAt : Infinity)),
    );
    const isNew = ({ call, key }: Point): boolean =>
      !witness.some((each) => each.call === call && each.key === key);
    return kv.calls.some(
      ({ invokedAt }, index) =>
        open[index] &&
        invokedAt < frontier &&
        points[index]?.some((point) => isNew(point) && extend([...witness, point])),
    );
  };
  return extend([]);
}

/** What is done, the last write of each key, and the revisions that the search chose for them. */
function stateAfter({ calls }: KvHistory, witness: readonly Point[]): string {
  const lastWrites = new Map<string, Point>();
  for (const point of witness) {
    const { changes, outcome } = calls[point.call] as KvCall;
    for (const { key } of outcome === 'rejected' ? [] : changes) lastWrites.set(key, point);
  }
  const done = witness.map(({ call, key }) => `${call} ${key}`).sort();
  const revision = Math.max(...witness.map((point) => point.revision ?? 0));
  return JSON.stringify([done, [...lastWrites].sort(([a], [b]) => a.localeCompare(b)), revision]);
}

/**
 * Two clients call a store that answers at random, after many writes have timed out. Whether such a history is valid depends on using each
 * of those writes in just the right place, which a real store's history seldom does.
 */
export function arbitraryOps(below: (count: number) => number): NewOp[] {
  const pick = <const T>(...choices: T[]): T => choices[below(choices.length)] as T;
  const keys = pick(['a'], ['a', 'b']);
  const write = (): { f: string; key: string; value: Json } => {
    const [f, key, value] = [pick('put', 'create', 'delete', 'batch'), pick(...keys), 1 + below(3)];
    if (f === 'batch') return { f, key: '', value: Object.fromEntries(keys.map((each) => [each, value])) };
    return { f, key, value: f === 'delete' ? null : value };
  };
  const ops: Omit<NewOp, 'time'>[] = [];
  for (let process = 5 + below(4); process > 1; process--) ops.push({ ...write(), type: 'invoke', process });
  for (let round = 4 + below(5); round > 0; round--) {
    const calls = pick([0], [0, 1]).map((process) => ({
      ...pick(write(), { f: 'get', key: pick(...keys), value: null }),
      process,
    }));
    for (const call of calls) ops.push({ ...call, type: 'invoke' });
    for (const call of calls) {
      const mayFail = call.f === 'create' || call.f === 'delete';
      ops.push({
        ...call,
        type: 'ok',
        value: call.f === 'get' ? below(4) || null : !mayFail || below(2) === 0,
      });
    }
  }
  return ops.map((op, time) => ({ ...op, time }));
}

/** Changes, drops or swaps one member, entry or event of one result, or turns a rejection into a success or back. */
export function mutated(ops: readonly NewOp[], below: (count: number) => number): NewOp[] {
  const ends = ops.flatMap(({ type }, index) => (type === 'ok' || type === 'fail' ? [index] : []));
  const index = ends[below(ends.length)] ?? -1;
  return ops.map((op, i): NewOp => {
    if (i !== index) return op;
    const { error: _, ...rest } = op;
    if (op.type === 'fail') return { ...rest, type: 'ok', value: null };
    if (op.f !== 'get' && op.f !== 'list' && op.f !== 'watch' && op.f !== 'poll' && below(4) === 0)
      return { ...rest, type: 'fail', error: { code: 'cas-mismatch' } };
    return { ...op, value: mutatedValue(JSON.parse(JSON.stringify(op.value ?? null)) as Json, below) };
  });
}

function mutatedValue(value: Json, below: (count: number) => number): Json {
  if (typeof value === 'boolean') return !value;
  if (typeof value === 'number') return Math.max(1, value + ([-2, -1, 1, 2][below(4)] as number));
  if (typeof value === 'string')
    return value.replace(/\d+$/, (digits) => String(Math.abs(Number(digits) + 2 * below(2) - 1)));
  if (isJsonObject(value)) {
    const names = Object.keys(value);
    const name = names[below(names.length)];
    if (name === undefined) return { value: 1 + below(4) };
    const isDropped = !Array.isArray(value[name]) && below(4) === 0;
    return { ...value, [name]: isDropped ? undefined : mutatedValue(value[name] as Json, below) };
  }
  const items = [...((value ?? []) as readonly Json[])];
  if (items.length === 0) return value;
  const at = below(items.length);
  const item = items[at] as Json;
  const choice = below(6);
  if (choice === 0) return items.toSpliced(at, 1);
  if (choice === 1) return items.toSpliced(at, 0, item);
  if (choice === 2) return [item, ...items.toSpliced(at, 1)];
  return items.with(at, mutatedValue(item, below));
}
