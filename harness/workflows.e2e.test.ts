import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from './documents.fixture.ts';
import { canLintWorkflows, lintWorkflows } from './templates/actionlint.fixture.ts';

it.runIf(canLintWorkflows)("the repository's workflows pass actionlint", async () => {
  const directory = join(root, '.github/workflows');
  const files = readdirSync(directory);
  expect(files).toEqual(expect.arrayContaining(['ci.yml', 'nightly.yml']));
  expect(await lintWorkflows(directory, files)).toEqual([]);
});
