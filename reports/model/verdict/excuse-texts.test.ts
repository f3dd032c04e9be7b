import { expect, it } from 'vitest';
import { excusedSection } from '../../html/excused-section.ts';
import { tableRows } from '../../testdata/table-rows.ts';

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
    ['logged-exception', 'A logged exception, other than a failed assertion', 'Every node'],
  ]);
});
