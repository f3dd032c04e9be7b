// The arguments of `faultline scorecard`.

import { list, text, toggle } from '../../plan/flags/flag.ts';
import type { ArgumentsOf } from '../../plan/flags/parse-args.ts';
import { testOptions } from '../../plan/flags/test-options.ts';

export const scorecardSyntax = {
  name: 'scorecard',
  about: 'measure which guarantees a system provides',
  positionals: {
    action: text('"compare" shows several scorecards side by side; omit it to measure a system'),
    scorecards: list('for compare: scorecard directories, or systems whose latest scorecards to use'),
  },
  flags: {
    system: testOptions.system,
    env: text(
      'where the nodes run [default: sim for the built-in register, local for an adapter, otherwise docker]',
    ),
    nodes: testOptions.nodes,
    mutant: testOptions.mutant,
    seed: text('seed for all random choices', '1'),
    'base-image': testOptions['base-image'],
    short: toggle('run fewer experiments; the report lists those that were skipped'),
    resume: toggle('resume the latest scorecard after an interruption'),
    json: testOptions.json,
    out: testOptions.out,
  },
};

export type ScorecardArguments = ArgumentsOf<typeof scorecardSyntax>;
