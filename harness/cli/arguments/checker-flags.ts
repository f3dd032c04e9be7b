// The flags that decide a verdict: the same for every command that checks a recording.

import { formatNames } from '../../../checkers/formats/registry.ts';
import { choice, type Flag, text, toggle, type ValuesOf } from '../../plan/flag.ts';
import { requiredLevels } from '../../plan/require-level.ts';
import { checkOptions } from '../../plan/test-options.ts';

/** Absent: detected. */
const form = (describe: string): Flag<boolean | undefined> => ({ ...toggle(describe), default: undefined });

export const readFlags = {
  format: choice('format of the file, otherwise detected', formatNames),
  keyed: form('values are pairs [key value], as Jepsen writes them [detected]; --no-keyed: they are not'),
  versioned: form(
    "for versioned-register: values are pairs [version value], as in Jepsen's test of etcd [detected]; --no-versioned: they are not",
  ),
};

export const checkerFlags = {
  model: text(
    'model to check against (see "faultline list models"), or a JavaScript file with one [that of the run, or the one whose calls the history has]',
  ),
  checker: {
    ...text('a JavaScript file whose default export checks the history, in place of a model'),
    conflicts: ['model'],
  },
  consistency: {
    ...choice(
      'the isolation level that transactions have to keep [strict-serializable], or with --model what registers, sets and lists have to keep [linearizability]',
      requiredLevels,
    ),
    conflicts: ['checker'],
  },
  workload: {
    ...text('check the history like a run of this workload (see "faultline list")'),
    conflicts: ['model', 'checker', 'consistency'],
  },
  initial: text(
    'initial value of every key, as JSON, or unknown; for bank: the balance of every account [that of the model, usually absent]',
  ),
  'nil-reads': choice(
    'meaning of a read that returned nil: the key was absent, or the value is unknown, as in Knossos [absent]',
    ['absent', 'unknown'],
  ),
  ...readFlags,
  algorithm: text('use only this algorithm [the cheapest that applies]; a wrong name lists all'),
  threads: text('most worker threads for hard keys; 0 for none [one per processor]'),
  ...checkOptions,
};

export type CheckerFlags = ValuesOf<typeof checkerFlags>;
