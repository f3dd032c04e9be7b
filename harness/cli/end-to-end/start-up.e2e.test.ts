// Loading code takes most of the time of a short command. One careless import can add megabytes.

import { mkdir, readdir, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { workplace } from './compiled-tool.fixture.ts';

const history = (read: number) =>
  [
    { type: 'invoke', f: 'write', value: 1 },
    { type: 'ok', f: 'write', value: 1 },
    { type: 'invoke', f: 'read' },
    { type: 'ok', f: 'read', value: read },
  ]
    .map((op) => `${JSON.stringify({ ...op, process: 0 })}\n`)
    .join('');

const model = `export default {
  init: () => null,
  step: (state, { f, value }) => ({ ok: true, state: f === 'write' ? value : state }),
};`;

/** V8's coverage lists every script that a process has loaded. */
async function loadedBundles(directory: string): Promise<string[]> {
  const reports = await Promise.all(
    (await readdir(directory)).map((name) => readFile(join(directory, name), 'utf8')),
  );
  const urls = reports.flatMap((text) =>
    (JSON.parse(text).result as { url: string }[]).map(({ url }) => url),
  );
  return [...new Set(urls)].filter((url) => url.includes('/dist/bundle/')).map((url) => fileURLToPath(url));
}

it.each([
  ['--help', 300, exitCodes.valid],
  ['check valid.jsonl', 1_500, exitCodes.valid],
  ['check invalid.jsonl', 1_700, exitCodes.violation],
  ['check valid.jsonl --workload register', 1_700, exitCodes.valid],
  ['check valid.jsonl --model ./model.mjs', 1_700, exitCodes.valid],
])('faultline %s loads at most %i kB of code', async (command, maxKilobytes, exitCode) => {
  await using place = await workplace();
  await writeFile(join(place.path, 'valid.jsonl'), history(1));
  await writeFile(join(place.path, 'invalid.jsonl'), history(2));
  await writeFile(join(place.path, 'model.mjs'), model);
  const coverage = join(place.path, 'coverage');
  await mkdir(coverage);
  const ended = await place.startWith({ NODE_V8_COVERAGE: coverage }, ...command.split(' '));
  expect(ended.exitCode, ended.stderr).toBe(exitCode);
  const files = await loadedBundles(coverage);
  const sizes = await Promise.all(files.map(async (file) => (await stat(file)).size));
  const kilobytes = sizes.reduce((sum, size) => sum + size, 0) / 1000;
  expect(kilobytes).toBeGreaterThan(100);
  expect(kilobytes, `import large modules lazily; loaded: ${files.join(', ')}`).toBeLessThan(maxKilobytes);
});
