// The arguments of commands about existing runs.

import { choice, needed, number, text, toggle } from '../../plan/flag.ts';
import type { ArgumentsOf } from '../../plan/parse-args.ts';
import { defaults, testOptions } from '../../plan/test-options.ts';
import { checkerFlags } from './checker-flags.ts';

const places = { run: text('run or gate: its folder, or its name in "faultline runs" [the newest]') };

/** Without a default: a folder that is given means that the run is in it. */
const out = text(`folder of the runs [${defaults.out}]`);

const system = text('the file of the store, for a run that was made on another machine');

export const openSyntax = {
  name: 'open',
  about: 'open the report of a run in the browser',
  places,
  flags: { out },
};

export const explainSyntax = {
  name: 'explain',
  about: 'explain a violation in words and as a diagram',
  places,
  flags: { out, ...checkerFlags },
};

export const reportSyntax = { ...explainSyntax, name: 'report', about: 'regenerate the reports of a run' };

export type OpenArguments = ArgumentsOf<typeof openSyntax>;
export type CheckedRunArguments = ArgumentsOf<typeof explainSyntax>;

export const whySyntax = {
  name: 'why',
  about: 'find the few faults and operations that a violation needs, by repeating it',
  places,
  flags: {
    out,
    'time-budget': text(
      'time limit; the fewest faults and operations found until then are the result',
      '10m',
    ),
    repeat: number('how often to run the result, to count the violations', 5),
    system,
    yes: testOptions.yes,
  },
};

export type WhyArguments = ArgumentsOf<typeof whySyntax>;

export const keepSyntax = {
  name: 'keep',
  about: 'keep a violation as a file in your repository, which "faultline gate" tries first',
  places,
  flags: {
    out,
    name: needed('name of the finding, such as lost-write', 'name the finding: --name lost-write'),
    tries: number('how often the gate tries it, each time with another seed', 20),
    system,
  },
};

export type KeepArguments = ArgumentsOf<typeof keepSyntax>;

const verdicts = ['valid', 'violation', 'unknown', 'harness-failure', 'interrupted', 'unfinished'] as const;

export const runsSyntax = {
  name: 'runs',
  about: 'list runs and gates, newest first',
  places: {},
  flags: {
    out: testOptions.out,
    verdict: choice('only runs with this verdict', verdicts),
    limit: number('number of runs to list; 0 for all', 50),
    json: toggle('print a JSON array'),
  },
};

export const serveSyntax = {
  name: 'serve',
  about: 'browse, search and compare runs in a web browser, and watch a running one',
  places: {},
  flags: { out: testOptions.out, port: number('port on 127.0.0.1; 0 for any free one', 7700) },
};

export type RunsArguments = ArgumentsOf<typeof runsSyntax>;
export type ServeArguments = ArgumentsOf<typeof serveSyntax>;
