// Expands a test matrix into every combination of its values. All combinations run with the first seed before any runs with
// the second, so a gate that stops early still covers as many as possible.

import { UsageError } from '../../core/errors.ts';
import { flagsToArgv } from '../../plan/flags/flag-values.ts';
import { environmentsOfFlag } from '../../plan/settings/misplaced-settings.ts';

/** Flags of `faultline test` by name, without dashes. */
export type Flags = Readonly<Record<string, string | number | boolean>>;

export interface Matrix {
  /** Its name in the configuration file. */
  readonly test?: string;
  /** If undefined, every workload that the system supports. */
  readonly workloads: readonly string[] | undefined;
  /** The values for each flag. Each combination is one test. */
  readonly axes: Readonly<Record<string, readonly string[]>>;
  readonly seeds: readonly number[];
  /** The seeds are offsets from a seed that the gate draws when it starts. */
  readonly hasRandomSeeds?: boolean;
  readonly flags: Flags;
  /** Those in the configuration file, which `--env` replaces in `axes`. */
  readonly configuredEnvironments?: readonly string[];
}

export interface Combination {
  readonly test?: string;
  readonly workload: string;
  readonly flags: Flags;
  readonly seed: number;
  /** 1-based; greater than 1 for repetitions. */
  readonly round: number;
}

export function combinationsOf(
  matrix: Matrix & { readonly workloads: readonly string[] },
  rounds: number,
): readonly Combination[] {
  const { test, workloads, axes, seeds } = matrix;
  let rows: readonly Flags[] = [{}];
  for (const [flag, values] of Object.entries(axes)) {
    rows = rows.flatMap((row) => values.map((value) => ({ ...row, [flag]: value })));
  }
  return Array.from({ length: rounds }, (_, i) => i + 1).flatMap((round) =>
    seeds.flatMap((seed) =>
      workloads.flatMap((workload) =>
        rows.map((row) => ({
          ...(test === undefined ? {} : { test }),
          workload,
          flags: { ...row, ...flagsIn(matrix, row['env']) },
          seed,
          round,
        })),
      ),
    ),
  );
}

/** Leaves out the flags that are only for another of the matrix's environments. */
export function flagsIn({ flags, axes, configuredEnvironments = [] }: Matrix, environment: unknown): Flags {
  const all = [...(axes['env'] ?? []), ...configuredEnvironments];
  const isForAnother = (flag: string): boolean => {
    const own = environmentsOfFlag(flag);
    return (
      own !== undefined && !own.some((name) => name === environment) && all.some((name) => own.includes(name))
    );
  };
  return Object.fromEntries(Object.entries(flags).filter(([flag]) => !isForAnother(flag)));
}

/** Merges the lists round-robin, so that every matrix gets an early turn. */
export function interleaved<T>(lists: readonly (readonly T[])[]): readonly T[] {
  const longest = Math.max(0, ...lists.map(({ length }) => length));
  return Array.from({ length: longest }, (_, i) => lists.flatMap((list) => list.slice(i, i + 1))).flat();
}

/** The command of a combination, without `faultline`. */
export function argvOf({ workload, flags, seed }: Combination): readonly string[] {
  return ['test', workload, ...flagsToArgv({ ...flags, seed })];
}

const maxSeeds = 10_000;

/** `random`, `random:20`, or what `seedsOf` accepts. Throws UsageError. */
export function parseSeeds(text: string): Required<Pick<Matrix, 'seeds' | 'hasRandomSeeds'>> {
  const match = /^\s*random(?::(\d+))?\s*$/.exec(text);
  const count = Number(match?.[1] ?? 1);
  if (match === null || count < 1 || count > maxSeeds) return { seeds: seedsOf(text), hasRandomSeeds: false };
  return { seeds: Array.from({ length: count }, (_, i) => i), hasRandomSeeds: true };
}

/** The seeds of `1..3`, `7` or `1,5,9..12`. Throws UsageError. */
export function seedsOf(text: string): readonly number[] {
  const seeds = text.split(',').flatMap((part) => {
    const [, first = '', last = first] = /^\s*(\d+)(?:\.\.(\d+))?\s*$/.exec(part) ?? [];
    const count = Number(last) - Number(first) + 1;
    if (first === '' || !Number.isSafeInteger(Number(last)) || count < 1 || count > maxSeeds)
      throw new UsageError(
        `--seeds: "${text}"; allowed: a seed, FIRST..LAST such as 1..3 with at most ${maxSeeds} seeds, several of them with commas, or random:COUNT`,
      );
    return Array.from({ length: count }, (_, i) => Number(first) + i);
  });
  return [...new Set(seeds)];
}

/** The value of a flag in a test's command: empty for a switch, and undefined if the flag is absent. */
export function flagValue(argv: readonly string[], flag: string): string | undefined {
  if (!argv.includes(flag)) return undefined;
  const next = argv[argv.indexOf(flag) + 1] ?? '';
  return next.startsWith('--') ? '' : next;
}
