// The arguments of `check` and `convert`.

import { writtenFormats } from '../../../checkers/formats/registry.ts';
import { choice, list, needed, text, toggle } from '../../plan/flag.ts';
import type { ArgumentsOf } from '../../plan/parse-args.ts';
import { testOptions } from '../../plan/test-options.ts';
import { checkerFlags, readFlags } from './checker-flags.ts';

export const checkSyntax = {
  name: 'check',
  about: 'check recorded histories, or check runs again',
  places: {
    paths: list(
      'run directories or history files; - for standard input',
      'the path of a run directory or history file is missing',
    ),
  },
  flags: {
    ...checkerFlags,
    orders: text('file to write the order found for each key to, as ids of operations'),
    report: text('report (.html) to write for a history file'),
    json: testOptions.json,
  },
};

export type CheckArguments = ArgumentsOf<typeof checkSyntax>;

const missing = 'the history file and the file to write are missing';

export const convertSyntax = {
  name: 'convert',
  about: 'convert a history to another format',
  places: {
    in: needed('history file; - for standard input', missing),
    out: needed('file to write; - for standard output', missing),
  },
  flags: {
    to: choice('format to write [by the extension of out]', writtenFormats),
    force: toggle('overwrite an existing file'),
    ...readFlags,
  },
};

export type ConvertArguments = ArgumentsOf<typeof convertSyntax>;
