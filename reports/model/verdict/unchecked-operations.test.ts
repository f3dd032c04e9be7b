import { expect, it } from 'vitest';
import { htmlReport } from '../../html/html-report.ts';
import { runOf, validRun } from '../../testdata/synthetic-run.ts';

it('counts the writes that a failed read left unchecked on the page', () => {
  const part = {
    validity: 'valid',
    summary: 'linearizable: 3 keys',
    afterFailedReads: { unchecked: 2, acknowledged: 73 },
  } as const;
  const result = { ...part, parts: { linearizable: part } };
  const run = {
    ...runOf(validRun().history, { result }),
    verdict: { conclusion: 'valid', sentence: 'VALID: a store', partial: false },
  } as const;
  expect(htmlReport.render(run)[0]?.content).toMatch(
    /id="operations".*A failed read left 2 of 73 acknowledged writes unchecked\./s,
  );
});
