// The arguments of `faultline fuzz`, `shrink` and `replay`.

import { needed, number, text, toggle } from '../../plan/flag.ts';
import type { ArgumentsOf } from '../../plan/parse-args.ts';
import { testOptions } from '../../plan/test-options.ts';

export const fuzzSyntax = {
  name: 'fuzz',
  about: 'test the simulated cluster with random faults, seed by seed, and save what fails',
  places: {},
  flags: {
    seeds: text('seeds to run, such as 7, 1..1000, or 500.. until --for is over [1..]'),
    for: text('how long to run, such as 10m [60s, or until all --seeds have run]'),
    system: {
      ...text('a store to search, such as ./my-store.mjs or redis [the built-in register]'),
      conflicts: ['mutant'],
    },
    workload: text('with --system: what clients do (see "faultline list") [all that the store serves]'),
    nemesis: text(
      'with --system: draw faults from these only, such as partition,pause [all that the store supports]',
    ),
    nodes: number('with --system: number of nodes [3, and 5 in some tests]'),
    settings: text('with --system: settings that keep one value, such as snapshotEntries=10 [all are drawn]'),
    'trial-cpu': text(
      'with --system: CPU time limit of a trial [2m, then five times the median, at least 30s]',
    ),
    consistency: {
      ...testOptions.consistency,
      describe: 'with --system: what the store promises, as for "test"',
    },
    allow: text('with --system: findings that are no violation, such as stale,duplicated'),
    jobs: { ...number('number of trials that run at the same time [one per core]'), alias: 'j' },
    shard: text('part of the seeds for this machine, such as 1/4 to 4/4 on four machines'),
    'until-failure': toggle('stop at the first failure'),
    steer: toggle('guide the search: vary trials that reached new behaviour'),
    mutant: testOptions.mutant,
    corpus: text('folder of saved trials: they run first, and new failures are added', 'faultline-corpus'),
    json: toggle('print a line of JSON for each trial'),
  },
};

export type FuzzArguments = ArgumentsOf<typeof fuzzSyntax>;

const trial = needed(
  'saved trial (a file of the corpus), or the folder of a simulated run',
  'the saved trial is missing',
);

export const replaySyntax = {
  name: 'replay',
  about: 'repeat a saved trial exactly, and write its report',
  places: { trial },
  flags: { out: testOptions.out },
};

export type ReplayArguments = ArgumentsOf<typeof replaySyntax>;

export const shrinkSyntax = {
  name: 'shrink',
  about: 'reduce a saved trial to the few operations and faults that it needs',
  places: { trial },
  flags: {
    'time-budget': text(
      'time limit; the smallest trial found until then is saved [60s, 10m for a run of a store]',
    ),
  },
};

export type ShrinkArguments = ArgumentsOf<typeof shrinkSyntax>;
