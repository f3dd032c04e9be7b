// The arguments of `faultline inject`.

import { list, needed, text } from '../../plan/flag.ts';
import type { ArgumentsOf } from '../../plan/parse-args.ts';
import { runningOptions, testOptions } from '../../plan/test-options.ts';

export const injectSyntax = {
  name: 'inject',
  about: 'inject one fault into a running cluster by hand, and heal it',
  places: {
    fault: needed(
      'name of the fault (see "faultline list faults")',
      'the fault is missing (see "faultline list faults")',
    ),
    targets: list('nodes that it hits; a partition separates them from the others'),
  },
  flags: {
    for: text('how long it lasts [until Ctrl-C]'),
    env: text('where the cluster runs', 'compose'),
    ...runningOptions,
    yes: testOptions.yes,
    'dry-run': testOptions['dry-run'],
    out: testOptions.out,
  },
};

export type InjectArguments = ArgumentsOf<typeof injectSyntax>;
