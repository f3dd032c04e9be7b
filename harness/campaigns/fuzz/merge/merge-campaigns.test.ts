import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type CommandDirectory, commandDirectory } from '../../../cli/end-to-end/tool-in-process.fixture.ts';
import { exitCodes } from '../../../core/exit-codes.ts';
import { invalidTrial, plan, validTrial } from '../campaign.fixture.ts';

let directory: CommandDirectory;
beforeAll(async () => {
  directory = await commandDirectory();
});
afterAll(() => directory[Symbol.asyncDispose]());

const text = (...trials: readonly object[]) => trials.map((each) => `${JSON.stringify(each)}\n`).join('');

async function merged(...shards: readonly string[]) {
  const names = shards.map((_, i) => `${i}.jsonl`);
  await Promise.all(shards.map((shard, i) => writeFile(join(directory.path, `${i}.jsonl`), shard)));
  const { stdout, stderr, exitCode } = await directory.start('merge', ...names);
  return { exitCode, output: `${stdout} ${stderr}`.replaceAll(/\s+/g, ' ') };
}

const first = (index: number, changes = {}) =>
  validTrial(index, { campaign: { ...plan, shard: { index, count: 2 }, ...changes } });
const shard = (index: number, changes = {}) =>
  text(first(index, changes), validTrial(index + 2, { totalTrials: 2 }));

test.each([
  ['both shards', [shard(1), shard(2)], exitCodes.valid, 'VALID: no findings in 4 trials'],
  ['one of two', [shard(1)], exitCodes.unknown, 'missing shard 2 of 2'],
  [
    'one shard twice',
    [shard(1), shard(1)],
    exitCodes.unknown,
    'in 2 trials; missing shard 2 of 2; 1.jsonl is the same shard',
  ],
  ['a killed shard', [shard(1), text(first(2))], exitCodes.unknown, '1.jsonl did not run to its end'],
  [
    'a shard without its first line',
    [text(validTrial(4, { totalTrials: 2 }))],
    exitCodes.unknown,
    "does not begin with its campaign's plan",
  ],
  ['a cut line', [shard(1), `${shard(2)}{"seed`], exitCodes.unknown, '1.jsonl ends in the middle of a line'],
  ['an empty file', [shard(1), ''], exitCodes.unknown, '1.jsonl has no trials'],
  [
    'too few trials',
    [shard(1, { minTrials: 5 }), shard(2, { minTrials: 5 })],
    exitCodes.unknown,
    '5 trials must reach a verdict',
  ],
  [
    'a violation in an incomplete campaign',
    [text(first(1), invalidTrial(3, 'stale-read'))],
    exitCodes.violation,
    'INVALID: 1 finding in 2 trials; missing shard 2',
  ],
  [
    'a second copy of a shard that found a violation',
    [shard(1), shard(2), text(first(2), invalidTrial(4, 'stale-read', { totalTrials: 2 }))],
    exitCodes.violation,
    'INVALID: 1 finding in 5 trials; 2.jsonl is the same shard',
  ],
  [
    'another campaign',
    [shard(1), shard(2, { id: 'other' })],
    exitCodes.usage,
    'merge the shards of one campaign',
  ],
  [
    'another file',
    [text(first(1), { name: 'x' }, validTrial(2))],
    exitCodes.usage,
    'merge 0.jsonl: line 2 is not a trial',
  ],
])('merging %s', async (_, shards, exitCode, sentence) => {
  expect(await merged(...shards)).toEqual({ exitCode, output: expect.stringContaining(sentence) });
});
