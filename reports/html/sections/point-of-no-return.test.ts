import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import {
  pointOfNoReturnFile,
  readPointOfNoReturn,
} from '../../../harness/run-directory/point-of-no-return.ts';
import { staleRun } from '../../testdata/synthetic-run.ts';
import { htmlReport } from '../html-report.ts';

/** Format 1, which later versions must still read. */
const stored = `{"format":1,"samples":[{"atMs":0,"runs":2,"failures":0},{"atMs":100,"runs":6,"failures":0},
{"atMs":120,"runs":6,"failures":6}],"provenMs":300,"isTraced":true,"omittedEvents":3,"events":[
{"atMs":104.5,"kind":"message","node":"n1 → n2","text":"<script>put"},{"atMs":110,"kind":"disk","node":"n2","text":"fsync"}]}`;

async function read(text: string, warnings: string[] = []) {
  const directory = await mkdtemp(join(tmpdir(), 'faultline-point-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  await writeFile(join(directory, pointOfNoReturnFile), text);
  return readPointOfNoReturn(directory, (warning) => warnings.push(warning));
}

it('a stored point of no return appears in the report, with its events as text', async () => {
  const pointOfNoReturn = await read(stored);
  const watched = { leaders: [], logs: [], ...(pointOfNoReturn && { pointOfNoReturn }) };
  const [page] = htmlReport.render({ ...staleRun({ operations: 60 }), watched });
  for (const text of ['between 0.100 s and 0.120 s', '&lt;script&gt;put', 'fsync', '3 more events'])
    expect(page?.content).toContain(text);
});

it('a damaged file is named and left out', async () => {
  const warnings: string[] = [];
  expect(await read(stored.replace('"failures":6', '"failures":7'), warnings)).toBeUndefined();
  expect(warnings).toEqual([expect.stringContaining(`${pointOfNoReturnFile} is invalid`)]);
});
