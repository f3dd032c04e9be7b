// The arguments of commands about existing runs.

import { choice, number, showingDefault, text, toggle } from '../../plan/flags/flag.ts';
import type { ArgumentsOf } from '../../plan/flags/parse-args.ts';
import { defaults, testOptions } from '../../plan/flags/test-options.ts';
import { checkerFlags } from './checker-flags.ts';

const positionals = {
  run: text('a run, gate or campaign directory, or a name from "faultline runs" [default: the latest]'),
};

/** Has no default value, because an explicit --out means that the run must be in that directory. */
const out = showingDefault(text('directory for results'), defaults.out);

const system = { ...text('the adapter to use for a run from another machine'), placeholder: 'FILE' };

export const openSyntax = {
  name: 'open',
  about: 'open the report of a run in the browser',
  positionals,
  flags: { out },
};

export const explainSyntax = {
  name: 'explain',
  about: 'explain a violation, with a diagram',
  positionals,
  flags: { out, ...checkerFlags },
};

export const reportSyntax = { ...explainSyntax, name: 'report', about: 'regenerate the reports of a run' };

export type OpenArguments = ArgumentsOf<typeof openSyntax>;
export type CheckedRunArguments = ArgumentsOf<typeof explainSyntax>;

const signature = text(
  'the violation to follow, if the run has several [default: the first that was not already known]',
);

export const whySyntax = {
  name: 'why',
  about: 'rerun a violation to find the faults and operations it needs',
  positionals,
  flags: {
    out,
    'time-budget': text('time limit; the smallest reproduction found by then is reported', '10m'),
    repeat: number('in real time: runs of the final reproduction, to measure how often it fails', 5),
    bisect: toggle('in simulated time: also search for the moment from which the violation is certain'),
    signature,
    system,
    json: toggle('print the cause as JSON on stdout, and the text on stderr'),
    yes: testOptions.yes,
  },
};

export type WhyArguments = ArgumentsOf<typeof whySyntax>;

export const keepSyntax = {
  name: 'keep',
  about: 'save a violation as a regression test that every gate runs first',
  positionals,
  flags: {
    out,
    name: text('name of the finding [default: its kind, such as lost-write]'),
    tries: number(
      'how many seeds a gate tries [default: enough that the unfixed bug passes less than 1% of the time]',
    ),
    'time-budget': text('time limit; the form of the test that has failed most often by then is saved', '2m'),
    signature,
    system,
  },
};

export type KeepArguments = ArgumentsOf<typeof keepSyntax>;

/** `violation` is the name of `invalid` in JSON results. */
const verdicts = [
  'valid',
  'invalid',
  'violation',
  'unknown',
  'harness-failure',
  'interrupted',
  'unfinished',
] as const;

export const runsSyntax = {
  name: 'runs',
  about: 'list runs, gates and fuzz campaigns, newest first',
  positionals: {},
  flags: {
    out: testOptions.out,
    verdict: {
      ...choice('', verdicts),
      describe: `list only runs with this verdict: ${verdicts.filter((name) => name !== 'violation').join(', ')}`,
    },
    limit: number('number of runs to list; 0 for all', 50),
    json: toggle('print a JSON array'),
  },
};

export const serveSyntax = {
  name: 'serve',
  about: 'browse, compare and watch runs in a web browser',
  positionals: {},
  flags: { out: testOptions.out, port: number('port on 127.0.0.1; 0 for any free port', 7700) },
};

export type RunsArguments = ArgumentsOf<typeof runsSyntax>;
export type ServeArguments = ArgumentsOf<typeof serveSyntax>;
