import { expect, it } from 'vitest';
import { History, type NewOp } from '../../../checkers/history/history.ts';
import { runOf } from '../../testdata/synthetic-run.ts';
import { comparisonPage } from './comparison.ts';

const ms = 1_000_000;

/** Ten reads a second, each of which takes this long. */
function compared(id: string, latencyMs: number) {
  const ops = Array.from({ length: 10 }, (_, i): NewOp[] => [
    { process: i, time: i * 100 * ms, type: 'invoke', f: 'read', key: 'k' },
    { process: i, time: (i * 100 + latencyMs) * ms, type: 'ok', f: 'read', key: 'k', value: 1 },
  ]).flat();
  const { history, plan, versions, startedAt } = runOf(History.of(ops));
  return {
    id,
    conclusion: 'valid' as const,
    sentence: `VALID: in ${latencyMs} ms`,
    history,
    plan,
    versions,
    startedAt,
  };
}

/** The texts of the row with this title. */
function row(page: string, title: string): readonly string[] {
  const [, ...rows] = page.split('<tr>');
  const cells = rows.find((each) => each.includes(`>${title}<`)) ?? '';
  return cells.split('<td').map((cell) => cell.replaceAll(/<svg.*?<\/svg>|^[^>]*>|<[^>]*>/gs, '').trim());
}

it('marks verdicts that differ, however they are worded', () => {
  const page = comparisonPage(compared('one', 20), { ...compared('two', 20), conclusion: 'unknown' });
  expect(page).toContain('<strong>VALID');
});

it('marks the better latency if it is clearly better', () => {
  const page = comparisonPage(compared('one', 40), compared('two', 20));
  expect(row(page, 'Median latency').slice(-2)).toEqual(['40 ms', '20 ms better']);
  expect(row(page, 'Answers per second').slice(-2).join()).not.toContain('better');
  const alike = comparisonPage(compared('one', 22), compared('two', 20));
  expect(alike).not.toContain('>better<');
  expect(alike).not.toContain('<strong>VALID');
});
