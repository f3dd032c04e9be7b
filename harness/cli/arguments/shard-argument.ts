// `--shard 1/4`: the part of the work for one of several machines.

import { UsageError } from '../../core/errors.ts';

/** `shard` counts from 0. Throws UsageError. */
export function shardOf(text: string): { readonly shard: number; readonly shards: number } {
  const [, index = '', count = ''] = /^(\d+)\/(\d+)$/.exec(text) ?? [];
  const shard = Number(index);
  const shards = Number(count);
  if (index === '' || shard < 1 || shard > shards)
    throw new UsageError(
      `--shard: "${text}"; expected INDEX/COUNT with an index from 1 to COUNT, such as 1/4`,
    );
  return { shard: shard - 1, shards };
}
