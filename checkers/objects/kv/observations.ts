// What a get or a list says about each key. A list also says that the keys which it leaves out are absent.

import type { Operation } from '../../history/operation.ts';
import type { Json } from '../../json.ts';
import { actor } from '../../linearizability/explain/explanation.ts';
import type { Anomaly } from '../object-checker.ts';
import type { Reply, Version } from './kv-calls.ts';
import type { Writes } from './writes.ts';

export interface Observation {
  readonly key: string;
  /** Undefined: the key is absent. */
  readonly value?: Json | undefined;
  readonly version?: Version | undefined;
}

export function observationsOf({ call }: Operation, reply: Reply, writes: Writes): readonly Observation[] {
  const { f, key = '' } = call;
  if (f === 'get') return [{ key, value: reply.value, version: reply.version }];
  const { entries = [] } = reply;
  const listed = new Set(entries.map((entry) => entry.key));
  return [
    ...entries,
    ...writes.keysUnder(key).flatMap((other) => (listed.has(other) ? [] : [{ key: other }])),
  ];
}

/** A key that a list has twice, or that does not begin with its prefix. */
export function strayEntry(list: Operation, { entries = [] }: Reply): Anomaly | undefined {
  const { key: prefix = '' } = list.call;
  const seen = new Set<string>();
  const stray = entries.find(({ key }) => !key.startsWith(prefix) || seen.size === seen.add(key).size);
  if (stray === undefined) return undefined;
  const isRepeated = stray.key.startsWith(prefix);
  return {
    shape: isRepeated ? 'appended-twice' : 'never-written',
    title: 'unexpected key',
    happened: `${actor(list)} listed ${stray.key} ${isRepeated ? 'twice' : `under the prefix ${prefix}`}`,
    because: ['a list has each key with its prefix once, and no other'],
    operations: [list],
    evidence: { element: stray.key },
  };
}
