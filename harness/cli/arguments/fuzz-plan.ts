// Checks the arguments of `faultline fuzz`. Separate from their description, which every command loads, because it needs the
// catalogue of mutants.

import { mutantNamed, mutants } from '../../../cluster/mutants/catalogue.ts';
import { type FuzzPlan } from '../../campaigns/fuzz/fuzz-loop.ts';
import { UsageError } from '../../core/errors.ts';
import { entryNamed } from '../../core/unknown-name.ts';
import { jobsForAllCores, MAX_JOBS } from '../../core/workers/concurrently.ts';
import { durationMs } from '../../plan/flags/duration.ts';
import { integerInRange } from '../../plan/flags/flag-values.ts';
import type { FuzzArguments } from './fuzz-arguments.ts';
import { shardOf } from './shard-argument.ts';

const DEFAULT_TIME_LIMIT = '60s';

/** Throws UsageError. */
export function fuzzPlan(args: FuzzArguments): FuzzPlan {
  const { seeds, jobs, mutant, corpus } = args;
  const [firstSeed, lastSeed] = seedsOf(seeds ?? '1..');
  const limit = args.for ?? (Number.isFinite(lastSeed) ? undefined : DEFAULT_TIME_LIMIT);
  return {
    firstSeed,
    lastSeed,
    timeLimitMs: limit === undefined ? Number.POSITIVE_INFINITY : durationMs('for', limit),
    jobs: jobs === undefined ? jobsForAllCores() : integerInRange('jobs', jobs, 1, MAX_JOBS),
    ...shardOf(args.shard ?? '1/1'),
    untilFailure: args['until-failure'],
    mutant: mutant && (mutantNamed(mutant) ?? entryNamed('--mutant', mutant, mutants)).name,
    corpus,
  };
}

function seedsOf(text: string): readonly [number, number] {
  const [, first = '', last = first] = /^(\d+)(?:\.\.(\d*))?$/.exec(text) ?? [];
  const range = [Number(first), last === '' ? Number.POSITIVE_INFINITY : Number(last)] as const;
  if (first === '' || ![first, last].map(Number).every(Number.isSafeInteger) || range[0] > range[1])
    throw new UsageError(
      `--seeds: "${text}"; allowed: a seed, or FIRST..LAST such as 1..1000; LAST is optional`,
    );
  return range;
}
