// The arguments of `check` and `convert`.

import { writtenFormats } from '../../../checkers/formats/registry.ts';
import { choice, list, needed, text, toggle } from '../../plan/flags/flag.ts';
import type { ArgumentsOf } from '../../plan/flags/parse-args.ts';
import { testOptions } from '../../plan/flags/test-options.ts';
import { checkerFlags, readFlags } from './checker-flags.ts';

export const checkSyntax = {
  name: 'check',
  about: 'check a recorded history, or recheck a run',
  positionals: {
    paths: list(
      'run directories or history files; - for standard input',
      'the path of a run directory or history file is missing',
    ),
  },
  flags: {
    ...checkerFlags,
    orders: text('write the linearization of each key to this file, as operation IDs'),
    report: text('write an HTML report for a history file'),
    json: testOptions.json,
  },
};

export type CheckArguments = ArgumentsOf<typeof checkSyntax>;

const missing = 'expected an input file and an output file';

export const convertSyntax = {
  name: 'convert',
  about: 'convert a history to another format',
  positionals: {
    in: needed('input history; - for standard input', missing),
    out: needed('output file; - for standard output', missing),
  },
  flags: {
    to: choice('output format, if the file extension does not imply it', writtenFormats),
    force: toggle('overwrite an existing file'),
    assume: text('how to read an input that has two readings, such as line-order'),
    ...readFlags,
  },
};

export type ConvertArguments = ArgumentsOf<typeof convertSyntax>;
