// Reads files recorded by others, whose verdicts are known.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { budget } from '../checker.ts';
import { knownHistories } from '../known-histories.fixture.ts';
import { check } from '../linearizability/check.ts';
import { modelNamed } from '../objects/registry.ts';
import { readHistoryFile } from './read-history-file.ts';

const title =
  'every recorded file is read, with the number of operations and the verdict that are known for it';

it(title, { timeout: 240_000 }, async (context) => {
  const directory = knownHistories('porcupine', context);
  const rows = readFileSync(new URL('expected.csv', directory), 'utf8').trim().split('\n').slice(1);
  const wrong: string[] = [];
  for (const row of rows) {
    const [file = '', format, model = '', operations, , , expected] = row.split(',');
    const loaded = await readHistoryFile(fileURLToPath(new URL(file, directory)));
    const known = modelNamed(model);
    if (known === undefined) throw new Error(`no model ${model}`);
    const { validity } = await check(loaded.history, known.make(), budget({ timeMs: 60_000 }));
    const invocations =
      loaded.history.length === 0 ? 0 : [...loaded.history].filter(({ type }) => type === 'invoke').length;
    const found = [loaded.format, invocations, validity].join();
    const due = [
      format === 'edn-lines' ? 'edn' : format,
      operations,
      expected === 'linearizable' ? 'valid' : 'invalid',
    ].join();
    if (found !== due) wrong.push(`${file}: ${found}, known to be ${due}`);
  }
  expect(wrong).toEqual([]);
  expect(rows.length).toBeGreaterThan(80);
});
