import { mkdir, mkdtempDisposable, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { testsOfFinding } from './finding-tests.ts';
import { readFindings, skippedSubdirectories } from './findings-directory.ts';
import { readScenarioFinding, type ScenarioFinding, withFinding } from './scenario-finding.ts';

const keptFile = join(import.meta.dirname, '../../../stored/testdata/scenario-finding-1.mjs');
const kept = await readFile(keptFile, 'utf8');

async function findingsIn(files: Readonly<Record<string, string>>) {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'faultline-findings-'));
  for (const [name, text] of Object.entries(files)) await writeFile(join(directory.path, name), text);
  return await readFindings(directory.path);
}

it('a gate tries a kept scenario of format 1 with its own file, whatever its command names', async () => {
  const finding = (await readScenarioFinding(keptFile)) as ScenarioFinding;
  const tests = await testsOfFinding({ name: 'kept', path: keptFile, finding });
  expect(tests.map(({ seed }) => seed)).toEqual([1, 2, 3, 4, 5]);
  expect(tests[0]).toMatchObject({
    faults: ['partition'],
    environment: 'sim',
    finding: { failedOn: '2027-01-09', reproduced: { failures: 11, runs: 11 } },
  });
  expect(resolve(tests[0]?.words[1] ?? '')).toBe(keptFile);
});

it('a module without a scenario is not a finding', async () => {
  const findings = await findingsIn({ 'a.mjs': kept, 'helper.mjs': 'export const key = "x";' });
  expect(findings.map(({ name }) => name)).toEqual(['a']);
});

it.each([
  [{ 'a.mjs': 'export async function scenario() {}' }, /a\.mjs: has no export `finding`/],
  [{ 'a.mjs': kept.replace('function scenario', 'function other') }, /a\.mjs: exports `finding`, but no/],
  [{ 'a.mjs': kept.replace('"format": 1', '"format": 2') }, /needs a newer version/],
  [{ 'a.mjs': kept.replace('"tries": 5', '"tries": 0') }, /a\.mjs: finding.*tries/],
  [{ 'a.mjs': kept, 'a.mts': kept }, /two findings have the same name/],
])('a gate skips no malformed scenario: %#', async (files, message) => {
  await expect(findingsIn(files)).rejects.toThrow(message);
});

it('a scenario that is kept again has only the new finding', async () => {
  const finding = { ...((await readScenarioFinding(keptFile)) as ScenarioFinding), violation: '\n};\n*/' };
  const [read] = await findingsIn({ 'a.mjs': withFinding(withFinding(kept, finding), finding) });
  expect(read?.finding).toEqual(finding);
});

it('names a finding so that its runs can have a directory', async () => {
  expect(await findingsIn({ 'lost+write.mjs': kept })).toMatchObject([{ name: 'lost-write' }]);
});

it('lists a subdirectory as not checked', async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'faultline-findings-'));
  await mkdir(join(directory.path, 'disk'));
  expect(await skippedSubdirectories(directory.path)).toMatchObject([
    { name: 'the files in faultline-findings/disk' },
  ]);
});
