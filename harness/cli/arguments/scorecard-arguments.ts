// The arguments of `faultline scorecard`.

import { list, text, toggle } from '../../plan/flag.ts';
import type { ArgumentsOf } from '../../plan/parse-args.ts';
import { testOptions } from '../../plan/test-options.ts';

export const scorecardSyntax = {
  name: 'scorecard',
  about: 'show which promises of replicated systems yours keeps, with an experiment for each',
  places: {
    action: text('"compare" puts several scorecards side by side; without it, one is made'),
    scorecards: list('compare: systems, of which the latest scorecard counts, or folders of scorecards'),
  },
  flags: {
    system: testOptions.system,
    env: text(
      'environment to run the nodes in [sim for our own register, local for a file, docker for other systems]',
    ),
    nodes: testOptions.nodes,
    mutant: testOptions.mutant,
    seed: text('seed of all random choices', '1'),
    'base-image': testOptions['base-image'],
    short: toggle('fewer experiments; the page says what was left out'),
    resume: toggle('continue the latest scorecard, which was interrupted'),
    json: testOptions.json,
    out: testOptions.out,
  },
};

export type ScorecardArguments = ArgumentsOf<typeof scorecardSyntax>;
