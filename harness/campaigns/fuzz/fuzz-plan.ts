// Which trials a fuzz campaign runs, for how long, and how many at once.

import { randomInt } from 'node:crypto';
import { mutantNamed, mutants } from '../../../cluster/built-in/mutants/catalogue.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { UsageError } from '../../core/errors.ts';
import { entryNamed, unknownName } from '../../core/unknown-name.ts';
import { jobsForAllCores } from '../../core/workers/job-count.ts';
import { durationMs } from '../../plan/flags/duration.ts';
import { parseShard, type Shard } from '../runner/shard.ts';
import { defaultCorpus, type FuzzOptions, validateFuzzOptions } from './fuzz-options.ts';

export interface FuzzPlan {
  readonly environment: string;
  readonly firstSeed: number;
  /** May be infinite. */
  readonly lastSeed: number;
  /** The length of the campaign, with its first trial. May be infinite. */
  readonly timeLimitMs: number;
  /** The user has not set its length, so its opening may outlast `timeLimitMs`. */
  readonly finishesOpening: boolean;
  /** With fewer trials that reach a verdict, in all shards together, the campaign is unknown. */
  readonly minTrials: number;
  readonly jobs: number;
  readonly shard: Shard;
  readonly untilFailure: boolean;
  readonly mutant: string | undefined;
  readonly corpus: string;
  /** Undefined: it follows the cost of the trials so far. */
  readonly maxCpuMs: number | undefined;
}

/** A trial of the built-in register takes milliseconds, and one of a store can take half a minute. */
const defaultTimeLimits = { builtIn: '60s', store: '5m' };
/** Running clusters are excluded, because a campaign draws the cluster size and injects faults unattended. */
export const fuzzEnvironments: readonly string[] = ['sim', 'local', 'docker'];

/** Throws UsageError. */
export function fuzzPlan(options: FuzzOptions): FuzzPlan {
  validateFuzzOptions(options);
  const { environment: env = 'sim', jobs, mutant, corpus = defaultCorpus, trialCpu: maxCpu } = options;
  if (!fuzzEnvironments.includes(env)) throw unknownName('--env of a fuzz campaign', env, fuzzEnvironments);
  const { hasVirtualTime, runsLocally } = traitsOf(env);
  if (maxCpu !== undefined && !hasVirtualTime)
    throw new UsageError(`--trial-cpu limits simulated trials; remove it for --env ${env}`);
  const maxCpuMs = maxCpu === undefined ? undefined : durationMs('trial-cpu', maxCpu);
  if (maxCpuMs === 0) throw new UsageError('--trial-cpu must be more than 0');
  const [firstSeed, lastSeed] = seedsOf(options.seeds ?? '1..');
  const defaultLimit =
    defaultTimeLimits[options.system === undefined && hasVirtualTime ? 'builtIn' : 'store'];
  const limit = options.for ?? (Number.isFinite(lastSeed) ? undefined : defaultLimit);
  const defaultJobs = runsLocally ? jobsForAllCores() : 1;
  return {
    environment: env,
    firstSeed,
    lastSeed,
    timeLimitMs: limit === undefined ? Number.POSITIVE_INFINITY : durationMs('for', limit),
    finishesOpening: options.for === undefined,
    minTrials: options.minTrials ?? 1,
    jobs: jobs ?? defaultJobs,
    shard: parseShard(options.shard ?? '1/1'),
    untilFailure: options.untilFailure === true,
    mutant: mutant && (mutantNamed(mutant) ?? entryNamed('--mutant', mutant, mutants)).name,
    corpus,
    maxCpuMs,
  };
}

/** Replaces `--seeds random` with a fresh first seed. Throws UsageError. */
export function withDrawnSeed(options: FuzzOptions, say: (text: string) => void): FuzzOptions {
  if (options.seeds !== 'random') return options;
  if (options.shard !== undefined)
    throw new UsageError(
      '--shard: each shard would draw different random seeds; give all shards the same fresh seed, such as "$GITHUB_RUN_ID"',
    );
  const seeds = `${randomInt(2 ** 32)}..`;
  say(`Random fuzz seeds: ${seeds} (repeat them with faultline fuzz --seeds ${seeds})`);
  return { ...options, seeds };
}

function seedsOf(text: string): readonly [number, number] {
  const [, first = '', last = first] = /^(\d+)(?:\.\.(\d*))?$/.exec(text) ?? [];
  const range = [Number(first), last === '' ? Number.POSITIVE_INFINITY : Number(last)] as const;
  if (first === '' || ![first, last].map(Number).every(Number.isSafeInteger) || range[0] > range[1])
    throw new UsageError(
      `--seeds: "${text}"; allowed: a seed, or FIRST..LAST such as 1..1000 (LAST is optional), or random`,
    );
  return range;
}
