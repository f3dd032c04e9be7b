import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { htmlReport } from '../../../reports/html/html-report.ts';
import { staleRun, validRun } from '../../../reports/testdata/synthetic-run.ts';
import { explanationFile, minimizedFile, readMinimized } from '../../run-directory/explanation.ts';
import { linkCause } from './link-cause.ts';

const explanation =
  '{"format":1,"sentence":"kill n1: a stale read","directory":"d","highlights":[],"diagrams":[],"gaps":[]}';
const stored = `{"format":1,"path":"../why/run 1","explanation":${explanation}}`;

async function directories(): Promise<readonly [original: string, minimized: string]> {
  const root = await mkdtemp(join(tmpdir(), 'faultline-'));
  onTestFinished(() => rm(root, { recursive: true }));
  const both = [join(root, 'original'), join(root, 'why/run 1')] as const;
  for (const directory of both) await mkdir(directory, { recursive: true });
  return both;
}

it("a violation's page leads to why, and afterwards shows the cause", async () => {
  const [directory, minimized] = await directories();
  const run = staleRun({ operations: 60 });
  expect(htmlReport.render(run)[0]?.content).toContain('Find the cause');
  expect(htmlReport.render(validRun({ operations: 60 }))[0]?.content).not.toContain('Find the cause');
  await writeFile(join(minimized, explanationFile), explanation);
  await linkCause({ directory, run }, minimized);
  const page = await readFile(join(directory, 'report.html'), 'utf8');
  expect(/<section.*?<\/section>/s.exec(page)?.[0]).toMatch(
    /Kill n1: a stale read.*href="..\/why\/run%201\/report.html"/s,
  );
  expect(page).not.toContain('Find the cause');
  expect((await readdir(directory)).sort()).toEqual([minimizedFile, 'report.html', 'summary.md']);
  expect(await readMinimized(directory, () => {})).toEqual(JSON.parse(stored));
});

it.each([
  ['../why/run 1', 0],
  ['//example.com', 1],
])('a stored link to %s gets %i warnings', async (path, count) => {
  const [directory] = await directories();
  await writeFile(join(directory, minimizedFile), stored.replace('../why/run 1', path));
  const warnings: string[] = [];
  const read = await readMinimized(directory, (warning) => warnings.push(warning));
  expect([warnings.length, read?.path]).toEqual([count, count === 0 ? path : undefined]);
});
