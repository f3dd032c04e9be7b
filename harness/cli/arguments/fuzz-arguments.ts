// The arguments of `faultline fuzz` and `replay`.

import { fuzzOptions } from '../../campaigns/fuzz/fuzz-options.ts';
import { needed, text, toggle } from '../../plan/flags/flag.ts';
import type { ArgumentsOf } from '../../plan/flags/parse-args.ts';
import { configFlag, flagsOf, testOptions } from '../../plan/flags/test-options.ts';

const optionFlags = flagsOf(fuzzOptions);

export const fuzzSyntax = {
  name: 'fuzz',
  about: 'search for bugs with many randomized tests',
  positionals: {},
  flags: {
    ...optionFlags,
    system: { ...optionFlags.system, conflicts: ['mutant'] },
    config: {
      ...configFlag,
      describe: 'configuration file with the defaults and the known findings [default: as for "gate"]',
    },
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
    debug: {
      ...text('open a node in gdb or Delve at NODE@TIME, op:NUMBER or violation'),
      placeholder: 'MOMENT',
    },
  },
};

export type ReplayArguments = ArgumentsOf<typeof replaySyntax>;
