import { expect, it } from 'vitest';
import { excused } from '../../../checkers/excused-event.ts';
import { excusedSection } from '../../html/excused-section.ts';
import { tableRows } from '../../testdata/table-rows.ts';

it("a run's page has the limits of the excuses that it used, without Markdown", () => {
  const events = ['clock', 'logged-exception'].map((excuse) =>
    excused({
      level: 'detail',
      excuse,
      signature: excuse,
      sentence: 'it happened',
      reason: 'it may',
      count: 1,
    }),
  );
  const rows = tableRows(excusedSection(events).body()?.markup ?? '', 'Excuses');
  expect(rows.map((row) => Object.values(row).slice(0, 3))).toEqual([
    ['clock', 'Not serving, and a missed deadline', expect.stringContaining('whose clock was wrong')],
  ]);
});
