// The arguments of `faultline fuzz`, `shrink` and `replay`.

import { needed, number, text, toggle } from '../../plan/flags/flag.ts';
import type { ArgumentsOf } from '../../plan/flags/parse-args.ts';
import { testOptions } from '../../plan/flags/test-options.ts';

export const fuzzSyntax = {
  name: 'fuzz',
  about: 'search for bugs with many randomized tests',
  positionals: {},
  flags: {
    seeds: text('seeds to run, such as 7, 1..1000, 500.. for an open range, or random [default: 1..]'),
    for: text('how long to run, such as 10m [default: 5m with --system, else 60s; with a last seed, none]'),
    system: {
      ...text(
        'system to fuzz, such as ./store.mjs or redis [default: as in the config file, or the built-in register]',
      ),
      conflicts: ['mutant'],
    },
    env: text('where trials run: sim, or in real time with local or docker [default: sim]'),
    image: testOptions.image,
    'base-image': testOptions['base-image'],
    'min-trials': number('with fewer trials that reach a verdict, the campaign is unknown [default: 1]'),
    workload: text('with --system: the workload [default: all that the system supports]'),
    nemesis: text(
      'with --system: faults to draw from, such as partition,pause [default: all that the system supports]',
    ),
    except: {
      ...text('with --system: faults to leave out of the default ones, such as kill,power'),
      placeholder: 'A,B',
    },
    nodes: number('with --system: number of nodes [default: 3, or 5 in some trials]'),
    settings: text(
      'with --system: adapter settings to pin, such as snapshotEntries=10 [default: all are randomized]',
    ),
    'trial-cpu': text(
      'with --system: CPU time limit per trial [default: 2m, then five times the median, at least 30s]',
    ),
    consistency: {
      ...testOptions.consistency,
      describe: 'with --system: isolation level or consistency model to require, as for "test"',
    },
    allow: text('with --system: anomalies to tolerate, such as stale,duplicated'),
    jobs: {
      ...number('number of parallel trials [default: one per CPU, or 1 with --env docker]'),
      alias: 'j',
    },
    shard: text('run only this share of the seeds, such as 1/4'),
    'until-failure': toggle('stop at the first failure'),
    steer: toggle('has no effect; accepted for older scripts'),
    mutant: testOptions.mutant,
    corpus: text(
      'directory of failing trials: they run first, and new ones are added [default: faultline-corpus]',
    ),
    config: text('config file with the defaults and the known findings [default: as for "gate"]'),
    out: testOptions.out,
    json: toggle('print one JSON line per trial'),
  },
};

export type FuzzArguments = ArgumentsOf<typeof fuzzSyntax>;

const trial = needed(
  'a trial file from the fuzz corpus, or the directory of a simulated run',
  'the saved trial is missing',
);

export const replaySyntax = {
  name: 'replay',
  about: 'replay a simulated run or a fuzz trial exactly',
  positionals: { trial },
  flags: {
    out: testOptions.out,
    system: { ...text('your copy of the adapter, for a run from elsewhere'), placeholder: 'FILE' },
  },
};

export type ReplayArguments = ArgumentsOf<typeof replaySyntax>;

export const shrinkSyntax = {
  name: 'shrink',
  about: 'the older name of "faultline why", for simulated runs only',
  isHidden: true,
  positionals: { trial },
  flags: {
    'time-budget': text(
      'time limit; the smallest trial found by then is saved [default: 60s, or 10m for systems that are not built in]',
    ),
  },
};

export type ShrinkArguments = ArgumentsOf<typeof shrinkSyntax>;
