import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type CheckFileOptions } from './check-file-options.ts';
import { checkRecording } from './check-recording.ts';

let directory = '';
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-check-'));
});
afterAll(() => rm(directory, { recursive: true }));

const defaults = { timeMs: 10_000, memoryBytes: 1e8 };
const read = [
  { type: 'invoke', process: 0, f: 'read', time: 0 },
  { type: 'ok', process: 0, f: 'read', time: 1, value: [3, 'it is'] },
];

it.each<[string, Omit<CheckFileOptions, keyof typeof defaults>]>([
  ['--model register', { model: 'register', read: {} }],
  [
    `--model register --initial '[3,"it is"]' --format jsonl --no-keyed`,
    { model: 'register', initial: { value: [3, 'it is'] }, read: { format: 'jsonl', keyed: false } },
  ],
])('the command that repeats a verdict has all options that affect it: %s', async (flags, options) => {
  const path = join(directory, 'a history.jsonl');
  await writeFile(path, read.map((op) => `${JSON.stringify(op)}\n`).join(''));
  const run = await checkRecording(path, { ...defaults, ...options }, { note() {} });
  expect(run.plan.command).toBe(`faultline check '${path}' ${flags}`);
});
