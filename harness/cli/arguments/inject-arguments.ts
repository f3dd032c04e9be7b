// The arguments of `faultline inject`.

import { list, needed, text, toggle } from '../../plan/flags/flag.ts';
import type { ArgumentsOf } from '../../plan/flags/parse-args.ts';
import { runningOptions, testOptions } from '../../plan/flags/test-options.ts';

export const injectSyntax = {
  name: 'inject',
  about: 'inject one fault into a running cluster, then heal it',
  positionals: {
    fault: needed(
      'name of the fault (see "faultline list faults")',
      'the fault is missing (see "faultline list faults")',
    ),
    targets: list('nodes to target; a partition separates them from the rest'),
  },
  flags: {
    for: text('how long the fault lasts [default: until Ctrl-C]'),
    env: text('where the cluster runs: compose, containers, ssh or kubernetes', 'compose'),
    ...runningOptions,
    yes: testOptions.yes,
    'dry-run': toggle('show what would change in a running cluster, without changing it'),
    out: testOptions.out,
  },
};

export type InjectArguments = ArgumentsOf<typeof injectSyntax>;
