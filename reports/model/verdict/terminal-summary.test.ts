import { describe, expect, it } from 'vitest';
import { staleRun, validRun } from '../../testdata/synthetic-run.ts';
import { terminalSummary } from './terminal-summary.ts';

const terminal = { columns: 80, isLatest: true, colours: false, directory: 'faultline-runs/register/1' };

describe('the end of a run on a terminal', () => {
  it.each([
    ['a violation', staleRun({ operations: 300 }), 'faultline why'],
    ['a pass', validRun(), 'faultline open'],
  ])('fits 80 x 24 with %s, and ends with the report and the next command', (_, run, next) => {
    const lines = terminalSummary(run, terminal).split('\n');
    expect(lines.length).toBeLessThan(21);
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(80);
    expect(lines.slice(-2)).toEqual(['Report:  faultline-runs/register/1/report.html', `Next:    ${next}`]);
  });

  it('names only a command that has something to say', () => {
    const run = staleRun({ operations: 60 });
    const next = (changes: Partial<typeof run>) =>
      terminalSummary({ ...run, ...changes }, terminal)
        .split(' ')
        .at(-1);
    const plan = { ...run.plan, environment: 'none' };
    const result = { ...run.result, counterexamples: [] };
    expect([next({ result }), next({ plan }), next({ plan, result })]).toEqual(['why', 'explain', 'open']);
  });

  it('colors only the verdict', () => {
    const text = terminalSummary(validRun(), { ...terminal, columns: 200, colours: true });
    expect(text.split('\n').filter((line) => line.includes('\u001b'))).toEqual([
      expect.stringContaining('Valid:'),
    ]);
  });
});
