import { expect, it } from 'vitest';
import { checkedCountOf } from '../../../checkers/checked-count.ts';
import { markdownReport } from '../../files/markdown.ts';
import { htmlReport } from '../../html/html-report.ts';
import { runOf, validRun } from '../../testdata/synthetic-run.ts';
import { verdictText } from './verdict-text.ts';

it('counts the writes that a failed read left unchecked on the page', () => {
  const part = {
    validity: 'valid',
    summary: 'linearizable: 3 keys',
    afterFailedReads: { unchecked: 2, acknowledged: 73 },
  } as const;
  const result = { ...part, parts: { linearizable: part } };
  const run = {
    ...runOf(validRun().history, { result }),
    verdict: {
      conclusion: 'valid',
      sentence: 'VALID: a store',
      reason: 'a store',
      partial: false,
      checklist: [],
    },
  } as const;
  expect(htmlReport.render(run)[0]?.content).toMatch(
    /id="operations".*A failed read left 2 of 73 acknowledged writes unchecked\./s,
  );
});

it("leaves the checker's count to the section Operations, and keeps the rest of its summary beside the verdict", () => {
  const checkedCount = checkedCountOf(1);
  const summary = `all IDs are unique${checkedCount.clause}; not checked: 1 key`;
  const part = { validity: 'valid', summary, checkedCount } as const;
  const run = {
    ...runOf(validRun().history, { result: { ...part, parts: { ids: part } } }),
    verdict: {
      conclusion: 'valid',
      sentence: 'VALID: a store',
      reason: 'a store',
      partial: false,
      checklist: [],
    },
  } as const;
  const [header, body] = String(htmlReport.render(run)[0]?.content).split('</header>');
  for (const text of [header, verdictText(run), markdownReport.render(run)[0]?.content]) {
    expect(text).toContain('All IDs are unique; not checked: 1 key');
    expect(text).not.toContain('operation checked');
  }
  expect(body).toMatch(/id="operations".*1 operation checked; not checked: 1 key\. Of the \d+ operations/s);
});
