import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { excuses } from '../../harness/run/verdict/excuses.ts';
import { excusedSection } from '../html/excused-section.ts';
import { tableRows } from '../testdata/table-rows.ts';
import { excuseCells, excuseColumns } from './excuse-texts.ts';

const verdicts = { valid: 'can be valid', unknown: 'unknown', stall: 'unknown, also its campaign' };
const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |\n`;

// `npx vitest run reports/model/excuse-texts --update` writes the table.
it("generates the manual's table", async () => {
  const path = fileURLToPath(new URL('../../docs/verdicts.md', import.meta.url));
  const header = `${line(['excuse', ...excuseColumns, "the run's verdict"])}|---|---|---|---|---|---|\n`;
  const [before, rest] = readFileSync(path, 'utf8').split(header);
  expect(rest).toBeDefined();
  const rows = excuses.map((row) =>
    line([`\`${row.id}\``, ...excuseCells(row), verdicts[row.effect ?? 'valid']]),
  );
  await expect(`${before}${header}${rows.join('')}${rest?.replace(/^(?:\|.*\n)*/, '')}`).toMatchFileSnapshot(
    path,
  );
});

it("a run's page has the limits of the excuses that it used, without Markdown", () => {
  const events = ['logged-exception', 'of-a-later-version'].map((excuse) => ({
    excuse,
    signature: excuse,
    sentence: 'it happened',
    reason: 'it may',
    count: 1,
  }));
  const rows = tableRows(excusedSection(events).body()?.markup ?? '', 'Excuses');
  expect(rows.map((row) => Object.values(row).slice(0, 3))).toEqual([
    ['logged-exception', 'A logged exception', 'Every node'],
  ]);
});
