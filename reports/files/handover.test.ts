import { expect, it } from 'vitest';
import { noEvidence } from '../../harness/run-directory/explanation.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { kill, scriptedRun, start } from '../testdata/scripted-run.ts';
import { second } from '../testdata/synthetic-ops.ts';
import { fixCheck } from './handover.ts';
import { markdownReport } from './markdown.ts';

const command = 'faultline test register --system ./store.mjs --seed 6';
const log = { node: 'n2', file: 'nodes/n2/log.txt', leftOut: 0 };

async function redRun(plan: object = {}): Promise<TestRun> {
  const steps = ['n1 write x 1', kill('n2'), 'n1 write x 2', start('n2'), 'n2 read x 1', kill('n3')];
  const run = await scriptedRun(steps);
  const lines = [{ time: 3 * second, text: 'loaded ``` an old snapshot' }];
  return {
    ...run,
    plan: { ...run.plan, command, config: {}, ...plan },
    watched: { directory: 'store/run', leaders: [], logs: [{ ...log, lines }] },
  };
}

const summaryOf = (run: TestRun): string => String(markdownReport.render(run)[0]?.content);

it('summary.md gives the faults with their times, the log, the paths and a check of the fix', async () => {
  const summary = summaryOf(await redRun());
  expect(summary).toMatch(/\*\*Faults up to the violation\*\*\n\n- 1\.000 s: [^\n]*n2[^\n]*\n\n/);
  expect(summary).toContain('````\n[3.000 s] loaded ``` an old snapshot\n````');
  expect(summary).toContain('Files in `store/run`: `report.html`, `results.json`, `nodes/n2/log.txt`.');
  expect(summary).toContain(`\`${command} --repeat 10\``);
});

it('summary.md of a valid run has none of them', async () => {
  const run = await redRun();
  const summary = summaryOf({ ...run, verdict: { ...run.verdict, conclusion: 'valid' } });
  expect(summary).not.toMatch(/Faults up to|Files in|Check a fix/);
});

it.each([
  ['a mutant', { mutant: 'stale-read' }, undefined],
  ['a checked file', { environment: 'none' }, undefined],
  ['a run that keeps its cluster', { config: { keep: true } }, command],
])('the check of a fix for %s', async (_, plan, expected) => {
  expect(fixCheck(await redRun(plan))).toBe(expected);
});

it('summary.md of a minimized run refers to the original, whose summary has the cause', async () => {
  const run = await redRun();
  const explanation = { ...noEvidence, format: 1, directory: 'store/why/1', sentence: 'kill n2' } as const;
  const watched = { directory: 'store/why/1', leaders: [], logs: [] };
  const parent = { kind: 'original-run', path: '../../run' } as const;
  const minimized = summaryOf({ ...run, watched: { ...watched, explanation, parent } });
  expect(minimized).toContain('To check a fix, use the command in `store/run/summary.md`.');
  expect(minimized).not.toContain('--repeat');
  const original = summaryOf({
    ...run,
    watched: { ...watched, minimized: { format: 1, path: 'a', explanation } },
  });
  expect(original).toContain('- kill n2\n- The minimized run is in store/why/1.');
});
