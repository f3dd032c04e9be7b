// The manual's reference tables list everything that the code declares.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript-6';
import { expect, it } from 'vitest';
import { systems } from '../../cluster/systems/registry.ts';
import { readSection, root } from './documents.fixture.ts';

const read = (path: string) => readFileSync(join(root, path), 'utf8');

function fieldsOf(file: string, name: string): string[] {
  const { statements } = ts.createSourceFile(file, read(file), ts.ScriptTarget.Latest, true);
  const declaration = statements.filter(ts.isInterfaceDeclaration).find((each) => each.name.text === name);
  return (declaration?.members ?? []).flatMap((member) => member.name?.getText() ?? []);
}

/** The names in code spans in the first column of a text's tables, without parameters or a path. */
function rowsOf(text: string): string[] {
  const firstCells = [...text.matchAll(/^\| (.*?) \|/gm)].map(([, cell = '']) => cell).join(' ');
  return [...firstCells.matchAll(/`(?:[^`(]*\.)?([\w-]+)[`(]/g)].map(([, name = '']) => name);
}

const adapter = 'harness/api/adapter.ts';

it.each([
  ['docs/reference/adapter.md', 'Store', adapter],
  ['docs/reference/adapter.md', 'StoreNode', adapter],
  ['docs/reference/configuration.md', 'GateConfig', 'harness/campaigns/gate/gate-config.ts'],
  ['docs/reference/configuration.md', 'GateTest', 'harness/campaigns/gate/gate-config.ts'],
  ['docs/reference/configuration.md', 'Policy', 'harness/campaigns/runner/policy.ts'],
  ['docs/reference/configuration.md', 'ExpectedViolation', 'harness/campaigns/runner/policy.ts'],
])('%s has a row for each field of %s', (page, type, file) => {
  const fields = fieldsOf(file, type);
  expect(fields).not.toEqual([]);
  expect(fields.filter((field) => !rowsOf(read(page)).includes(field))).toEqual([]);
});

it('the list of systems has one row for each system', () => {
  const rows = rowsOf(readSection('docs/reference/systems.md#expected-results').text).filter(
    (name) => name !== '--system',
  );
  const names = systems.map(({ name }) => name);
  expect(rows.toSorted()).toEqual(names.toSorted());
});
