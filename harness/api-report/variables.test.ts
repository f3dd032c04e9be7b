import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readPage } from '../repository/documents.fixture.ts';

it('the manual has a row for each environment variable of the API', () => {
  const lines = readFileSync(join(import.meta.dirname, 'api.txt'), 'utf8');
  const variables = [...lines.matchAll(/^variable .*?(\w+)$/gm)].map(([, name]) => name);
  const [, section = ''] = readPage('docs/reference/settings.md').text.split('## Environment variables');
  const firstCells = section.match(/^\|[^|]+/gm)?.join('') ?? '';
  expect(variables).toContain('FAULTLINE_BASE_IMAGE');
  expect(variables.filter((name) => !firstCells.includes(`\`${name}\``))).toEqual([]);
});
