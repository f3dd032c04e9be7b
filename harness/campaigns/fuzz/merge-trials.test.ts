import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type CommandDirectory, commandDirectory } from '../../cli/end-to-end/tool-in-process.fixture.ts';
import { exitCodes } from '../../run/exit-codes.ts';

let directory: CommandDirectory;
beforeAll(async () => {
  directory = await commandDirectory();
});
afterAll(() => directory[Symbol.asyncDispose]());

const trial = { digest: 'd', simulatedMs: 40_000, events: 1, isUnknown: false };
const finding = { kind: 'violation', summary: 'stale read' };
const text = (...trials: readonly object[]) => trials.map((each) => `${JSON.stringify(each)}\n`).join('');

async function merged(...shards: readonly string[]) {
  const names = shards.map((_, i) => `${i}.jsonl`);
  await Promise.all(shards.map((shard, i) => writeFile(join(directory.path, `${i}.jsonl`), shard)));
  return directory.start('merge', ...names);
}

test('the shards of a fuzz campaign have one result', async () => {
  const found = { ...trial, seed: 2, finding, kept: 'corpus/2.json' };
  const result = await merged(text({ ...trial, seed: 1 }, { ...trial, seed: 3 }), text(found));
  expect(result.stdout).toBe(
    'seed 2: violation: stale read; saved as corpus/2.json\n3 trials from 2 shards; 2m simulated; found: 1 violation',
  );
  expect(result.exitCode).toBe(exitCodes.violation);
});

test('a shard that was killed or did nothing does not count as a pass', async () => {
  const whole = text({ ...trial, seed: 1 });
  expect((await merged(whole, whole)).exitCode).toBe(exitCodes.valid);
  const cut = await merged(whole, whole + whole.slice(0, 30));
  expect(cut).toMatchObject({
    exitCode: exitCodes.unknown,
    stderr: expect.stringContaining('1.jsonl ends in the middle of a line'),
  });
  const empty = await merged(whole, '');
  expect(empty).toMatchObject({
    exitCode: exitCodes.unknown,
    stderr: expect.stringContaining('1.jsonl has no trials'),
  });
});

test('another file is refused with its line', async () => {
  const { exitCode, stderr } = await merged(
    text({ ...trial, seed: 1 }, { name: 'x' }, { ...trial, seed: 2 }),
  );
  expect(stderr).toContain('merge 0.jsonl: line 2 is not a trial');
  expect(exitCode).toBe(exitCodes.usage);
});
