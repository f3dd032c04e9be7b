// A key-value store with revisions, lists and one watcher.

import { History, type NewOp } from '../../../../checkers/history/history.ts';
import { simulatedKvOps } from '../../../../checkers/objects/kv/simulated-kv.fixture.ts';
import type { Generate } from './simulate.ts';

const KEYS = 6;
const reads = ['get', 'get', 'get', 'get', 'list', 'watch'];
const writes = ['put', 'put', 'put', 'create', 'update', 'update', 'delete', 'batch'];

export function keyValues(versions: 'revisions' | 'etags'): Generate {
  const calls = [...reads, ...writes].filter(
    (f) => versions === 'revisions' || !['watch', 'batch'].includes(f),
  );
  return ({ seed, operations, clients, timeouts, operationsPerKey, hasViolation }) => {
    const shape = { operations, clients, calls, versions, keys: KEYS, crashed: timeouts, watchers: 1 };
    const ops = [...simulatedKvOps(seed, { ...shape, operationsPerPrefix: KEYS * operationsPerKey })];
    return History.of(hasViolation ? withStaleGet(ops) : ops);
  };
}

/** A get in the second half returns what an earlier get did, although a whole put came between the two. */
function withStaleGet(ops: readonly NewOp[]): readonly NewOp[] {
  const order = [
    ['get', 'ok'],
    ['put', 'invoke'],
    ['put', 'ok'],
    ['get', 'invoke'],
    ['get', 'ok'],
  ] as const;
  /** By key: the ops so far that match `order`. */
  const matches = new Map<string | undefined, NewOp[]>();
  for (let index = ops.length >> 1; index < ops.length; index++) {
    const op = ops[index]!;
    const matched = matches.getOrInsert(op.key, []);
    const [f, type] = order[matched.length]!;
    const previous = matched.at(-1);
    if (op.f !== f || op.type !== type) continue;
    if (previous === undefined && !Object.hasOwn(Object(op.value), 'value')) continue;
    if (previous?.type === 'invoke' && previous.process !== op.process) continue;
    if (matched.push(op) === order.length)
      return ops.with(index, { ...op, value: matched[0]!.value ?? null });
  }
  throw new Error('the history is too short for a stale get');
}
