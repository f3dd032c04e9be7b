// The arguments of `faultline gate`: those of `faultline test`, of which some take several values, and those of the whole gate.

import { type Flags, type Matrix, parseSeeds } from '../../campaigns/gate/matrix.ts';
import { UsageError } from '../../core/errors.ts';
import { MAX_JOBS } from '../../core/workers/concurrently.ts';
import { durationMs } from '../../plan/duration.ts';
import { list, number, type Flags as Options, text, toggle } from '../../plan/flag.ts';
import { separated, wholeNumber } from '../../plan/flag-values.ts';
import type { ArgumentsOf } from '../../plan/parse-args.ts';
import { settings } from '../../plan/settings/settings.ts';
import { defaults, optionGroups, testOptions } from '../../plan/test-options.ts';
import { faultSetSeparator } from './prepare-arguments.ts';
import { shardOf } from './shard-argument.ts';

const cells = {
  seeds: {
    ...text('a cell for each seed: 1..3, or 1,5,7; random:20 draws 20 fresh seeds and prints them [1]'),
    alias: 'seed',
  },
  nemesis: text(
    `faults of a cell, separated by commas; repeat the flag for cells with other faults [${defaults.nemesis}]`,
  ),
  env: text('environments, separated by commas [local]'),
  system: text('systems under test, separated by commas [register]'),
  image: text('the ID of the Docker image to be released: the gate passes only if no other one was tested'),
};

const gate = {
  config: {
    ...text('configuration file [faultline.config.ts, .js, .mjs or .json, here or in a folder above]'),
    alias: 'c',
  },
  jobs: {
    ...number('number of tests that run at the same time [one per core for simulated tests, otherwise 1]'),
    alias: 'j',
  },
  budget: text(
    'start only cells that fit into this time, such as 10m; the first seed of everything comes first',
  ),
  shard: text('part of the cells for this machine, such as 1/4 to 4/4 (see "faultline merge")'),
  repeat: number('how often to run every cell', 1),
  'until-failure': toggle('end at the first cell that does not pass'),
  'retry-harness': number(
    'how often to run a cell again whose harness failed; a violation is never tried again',
    1,
  ),
  resume: toggle('continue the latest gate, which was interrupted or ended early, as it was planned'),
  'dry-run': toggle('print the commands of the cells, and run nothing'),
  json: testOptions.json,
  out: testOptions.out,
};

const notOfCells = [...Object.keys({ ...cells, ...gate }), 'seed', 'faults', 'shrink'];

/** Without defaults, so that only what is given replaces the settings of the configuration file. */
const withoutDefaults = (flags: Options): Options =>
  Object.fromEntries(
    Object.entries(flags).flatMap(([name, flag]) =>
      notOfCells.includes(name) ? [] : [[name, { ...flag, default: undefined }]],
    ),
  );

const cellOptions = withoutDefaults(testOptions);

export const gateSyntax = {
  name: 'gate',
  about: 'run many tests as one, such as before a release, with one verdict',
  places: {
    names: list(
      'tests of the configuration file [all]; without a file, workloads [all that the system serves]',
    ),
  },
  flags: { ...cellOptions, ...cells, ...gate },
  groups: {
    Cells: cells,
    Gate: gate,
    ...Object.fromEntries(
      Object.entries(optionGroups).map(([title, flags]) => [title, withoutDefaults(flags)]),
    ),
  },
};

export type GateArguments = ArgumentsOf<{
  readonly places: typeof gateSyntax.places;
  readonly flags: typeof cells & typeof gate;
}>;

/** The names of the given flags that describe the gate's tests. */
export function givenCellFlags(args: GateArguments): readonly string[] {
  return Object.keys({ ...cells, ...cellOptions }).filter(
    (name) => (args as Readonly<Record<string, unknown>>)[name] !== undefined,
  );
}

/** Throws UsageError for flags that would change the plan of a gate that is continued. Its systems may be named again. */
export function refuseReplanning(args: GateArguments): void {
  const { names, shard } = args;
  const given = givenCellFlags(args).find((name) => name !== 'system');
  const wrong =
    names[0] ??
    (given === undefined ? (shard === undefined ? undefined : '--shard') : `--${given}`) ??
    (args.repeat === 1 ? undefined : '--repeat');
  if (wrong !== undefined)
    throw new UsageError(`--resume continues the gate as it was planned; leave out ${wrong}`);
}

export interface GateSettings {
  /** Undefined: the default of each test's environment. */
  readonly jobs: number | undefined;
  readonly budgetMs: number;
  readonly shard: { readonly index: number; readonly count: number } | undefined;
  readonly rounds: number;
  readonly untilFailure: boolean;
  readonly retries: number;
}

/** Throws UsageError. */
export function gateSettings(args: GateArguments): GateSettings {
  return {
    jobs: args.jobs === undefined ? undefined : wholeNumber('jobs', args.jobs, 1, MAX_JOBS),
    budgetMs: args.budget === undefined ? Number.POSITIVE_INFINITY : durationMs('budget', args.budget),
    shard: args.shard === undefined ? undefined : partOf(args.shard),
    rounds: wholeNumber('repeat', args.repeat, 1, 10_000),
    untilFailure: args['until-failure'],
    retries: wholeNumber('retry-harness', args['retry-harness'], 0, 100),
  };
}

/** Without a configuration file. */
export function defaultMatrix({ names }: GateArguments): Matrix {
  return {
    workloads: names.length === 0 ? undefined : names,
    axes: { env: [settings.environment.default] },
    seeds: [1],
    flags: {},
  };
}

/** Flags replace the settings of the matrix. Throws UsageError. */
export function withFlags(matrix: Matrix, args: GateArguments): Matrix {
  const { env, system, nemesis, seeds } = args;
  return {
    ...matrix,
    axes: {
      ...matrix.axes,
      ...(env === undefined ? {} : { env: separated(env) }),
      ...(system === undefined ? {} : { system: separated(system) }),
      ...(nemesis === undefined ? {} : { nemesis: nemesis.split(faultSetSeparator) }),
    },
    ...(seeds !== undefined && parseSeeds(seeds)),
    flags: { ...matrix.flags, ...givenFlags(args) },
  };
}

export function givenFlags(args: Readonly<Record<string, unknown>>): Flags {
  return Object.fromEntries(
    Object.keys(cellOptions).flatMap((name) => {
      const value = args[name];
      return value === undefined ? [] : [[name, value as string | number | boolean]];
    }),
  );
}

function partOf(text: string): GateSettings['shard'] {
  const { shard, shards } = shardOf(text);
  return { index: shard + 1, count: shards };
}
