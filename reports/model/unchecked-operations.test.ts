import { expect, it } from 'vitest';
import { History } from '../../checkers/history/history.ts';
import { runOf } from '../testdata/synthetic-run.ts';
import { terminalSummary } from './terminal-summary.ts';
import { verdictText } from './verdict-text.ts';

it('counts the writes that a failed read left unchecked below the verdict', () => {
  const part = {
    validity: 'valid',
    summary: 'linearizable: 3 keys',
    afterFailedReads: { unchecked: 2, acknowledged: 73 },
  } as const;
  const result = { ...part, parts: { linearizable: part } };
  const run = {
    ...runOf(History.of([]), { result }),
    verdict: { conclusion: 'valid', sentence: 'VALID: a store', partial: false },
  } as const;
  for (const text of [
    verdictText(run),
    terminalSummary(run, { columns: 80, isLatest: true, colours: false }),
  ])
    expect(text).toMatch(/^VALID.*\nA failed read left 2 of 73 acknowledged writes unchecked\./s);
});
