// `--shard 1/4`: the part of the work for one of several machines.

import { UsageError } from '../../core/errors.ts';

export interface Shard {
  /** From 1. */
  readonly index: number;
  readonly count: number;
}

/** Throws UsageError. */
export function parseShard(text: string): Shard {
  const [, index = '', count = ''] = /^(\d+)\/(\d+)$/.exec(text) ?? [];
  const shard = Number(index);
  const shards = Number(count);
  if (index === '' || shard < 1 || shard > shards)
    throw new UsageError(
      `--shard: "${text}"; expected INDEX/COUNT with an index from 1 to COUNT, such as 1/4`,
    );
  return { index: shard, count: shards };
}
