// A group's record of where a shard is.

import * as v from 'valibot';
import type { Json } from '../../../checkers/json.ts';
import type { Found } from '../state-machine/operation.ts';
import type { ShardLocation } from './shards.ts';

/** The record of a shard that has left for another group. */
export function movedRecord({ group, epoch }: ShardLocation): Json {
  return { group, epoch };
}

const record = v.union([
  v.pipe(
    v.number(),
    v.transform((epoch) => ({ epoch })),
  ),
  v.strictObject({ group: v.number(), epoch: v.number() }),
]);

/** Where the shard is according to the record of this group. `undefined`: the record has never been written. */
export function locationIn(group: number, { value }: Found): ShardLocation | undefined {
  return value === undefined ? undefined : { group, ...v.parse(record, value) };
}
