import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { campaignOf, invalidTrial } from '../fuzz/campaign.fixture.ts';
import { attempt, gateOf, testCase } from './gate.fixture.ts';
import { showCauseInSeries } from './show-cause.ts';

async function pagesAfterWhy(run: string, signature: string) {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const campaign = campaignOf([invalidTrial(1, 'lost-write')]);
  const gate = gateOf([[testCase('a'), attempt('violation', { folder: 'a/1' })]], { campaign });
  for (const path of [run, 'fuzz']) await mkdir(join(directory, path), { recursive: true });
  await writeFile(join(directory, 'gate.json'), JSON.stringify(gate));
  await writeFile(join(directory, 'fuzz/campaign.json'), JSON.stringify(campaign));
  const sentence = 'kill n1: <b>lost';
  const explanation = {
    format: 1,
    sentence,
    signature,
    directory: 'd',
    highlights: [],
    diagrams: [],
    gaps: [],
  };
  await writeFile(
    join(directory, run, 'minimized.json'),
    JSON.stringify({ format: 1, path: '../small', explanation }),
  );
  await showCauseInSeries(join(directory, run));
  expect(await readdir(directory)).not.toContain('junit.xml');
  const read = (path: string) =>
    readFile(join(directory, path, 'report.html'), 'utf8').catch(() => undefined);
  return { gate: await read('.'), campaign: await read('fuzz') };
}

it("a gate's page shows the cause of a test", async () => {
  const { gate, campaign } = await pagesAfterWhy('a/1', 'stale-read');
  expect(gate).toMatch(/Kill n1: &lt;b&gt;lost\. <a href="a\/small\/report.html"/);
  expect(campaign).toBeUndefined();
});

it("the cause of a finding is on the campaign's page too", async () => {
  const { gate, campaign } = await pagesAfterWhy('fuzz/runs/seed-1', 'lost-write');
  expect(gate).toMatch(/Kill n1.*href="fuzz\/runs\/small\/report.html"/);
  expect(campaign).toMatch(/Kill n1.*href="runs\/small\/report.html"/);
});

it("the cause of a run's other violation is not shown with the finding", async () => {
  expect((await pagesAfterWhy('fuzz/runs/seed-1', 'stale-read')).gate).not.toContain('Kill n1');
});
