// Checks the arguments of `faultline fuzz`. Separate from their description, which every command loads, because it needs the
// catalogue of mutants.

import { mutantNamed, mutants } from '../../cluster/mutants/catalogue.ts';
import { UsageError } from '../core/errors.ts';
import { entryNamed } from '../core/unknown-name.ts';
import { durationMs } from '../plan/duration.ts';
import { wholeNumber } from '../plan/flag-values.ts';
import type { FuzzArguments } from './arguments/fuzz-arguments.ts';
import { shardOf } from './arguments/shard-argument.ts';

export interface FuzzPlan {
  readonly firstSeed: number;
  /** May be infinite. */
  readonly lastSeed: number;
  /** May be infinite. */
  readonly limitMs: number;
  readonly jobs: number;
  /** From 0. */
  readonly shard: number;
  readonly shards: number;
  readonly untilFailure: boolean;
  readonly mutant: string | undefined;
  readonly corpus: string;
  readonly json: boolean;
}

const usualLimit = '60s';
const mostJobs = 64;

/** Throws UsageError. */
export function fuzzPlan(args: FuzzArguments): FuzzPlan {
  const { seeds, jobs, mutant, corpus, json } = args;
  const [firstSeed, lastSeed] = seedsOf(seeds ?? '1..');
  const limit = args.for ?? (Number.isFinite(lastSeed) ? undefined : usualLimit);
  return {
    firstSeed,
    lastSeed,
    limitMs: limit === undefined ? Number.POSITIVE_INFINITY : durationMs('for', limit),
    jobs: wholeNumber('jobs', jobs, 1, mostJobs),
    ...shardOf(args.shard ?? '1/1'),
    untilFailure: args['until-failure'],
    mutant: mutant && (mutantNamed(mutant) ?? entryNamed('--mutant', mutant, mutants)).name,
    corpus,
    json,
  };
}

function seedsOf(text: string): readonly [number, number] {
  const [, first = '', last = first] = /^(\d+)(?:\.\.(\d*))?$/.exec(text) ?? [];
  const range = [Number(first), last === '' ? Number.POSITIVE_INFINITY : Number(last)] as const;
  if (first === '' || ![first, last].map(Number).every(Number.isSafeInteger) || range[0] > range[1])
    throw new UsageError(
      `--seeds: "${text}"; allowed: a seed, or FIRST..LAST such as 1..1000; LAST may be left out`,
    );
  return range;
}
