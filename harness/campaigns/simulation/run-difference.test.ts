import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { areIdentical, areIdenticalUntil, firstDifference, stoppedAtNs } from './run-difference.ts';
import { saveCalls } from './saved-calls.ts';

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-difference-'));
});
afterEach(() => rm(directory, { recursive: true, force: true }));

interface Recorded {
  readonly hash?: string;
  readonly trace?: readonly string[];
  readonly history?: string;
}

async function run(name: string, { hash = name, trace, history = '' }: Recorded): Promise<string> {
  const path = join(directory, name);
  await mkdir(path);
  const checkpoints = [
    { ms: 1_000, hash: 'same' },
    { ms: 2_000, hash },
  ];
  await writeFile(join(path, 'simulation.json'), JSON.stringify({ hash, checkpoints }));
  await writeFile(join(path, 'history.jsonl'), history);
  if (trace !== undefined) await writeFile(`${path}.txt`, `${trace.join('\n')}\n`);
  await saveCalls(`${path}.txt`, path, (text) => text);
  return path;
}

it.each([
  [
    ['2.5 n2/0.1 write'],
    ['2.5 n3/0.1 write'],
    'at 0.002500 s of the simulation on n2, the first run has "2.5 n2/0.1 write", and the second "2.5 n3/0.1 write"',
  ],
  [
    ['3.0 n1 logs 1 bytes 0a', '3.0 text a'],
    ['3.0 n1 logs 1 bytes 0b', '3.0 text b'],
    'at 0.003000 s of the simulation on n1, the first run has "3.0 n1 logs 1 bytes 0a" ("a"), and the second "3.0 n1 logs 1 bytes 0b" ("b")',
  ],
  [
    ['2.0 connection 1: n2 sends 4 bytes 0a', '2.0 text ***'],
    ['2.0 connection 1: n2 sends 4 bytes 0a', '2.0 text plum', '4.0 connection 1: n2 ends it'],
    'at 0.004000 s of the simulation on n2, the first run has no more lines, and the second "4.0 connection 1: n2 ends it"',
  ],
  [
    ['7.0 command heal'],
    ['6.0 command heal'],
    'at 0.006000 s of the simulation, the first run has "7.0 command heal", and the second "6.0 command heal"',
  ],
])('shows the first line that differs: %j', async (before, after, expected) => {
  const one = await run('one', { trace: ['1.0 n1/0.0 read', ...before] });
  const two = await run('two', { trace: ['1.0 n1/0.0 read', ...after] });
  expect(await areIdentical(one, two)).toBe(false);
  expect(await firstDifference(one, two)).toBe(expected);
});

it('names the second if the first run has no trace', async () => {
  expect(await firstDifference(await run('one', {}), await run('two', { trace: [] }))).toMatch(
    /^after 1\.0 s of the simulation; /,
  );
});

it('compares the histories too', async () => {
  const one = await run('one', { hash: 'x', history: 'a\nb\n' });
  const two = await run('two', { hash: 'x', history: 'a\nc\n' });
  expect(await areIdentical(one, await run('same', { hash: 'x', history: 'a\nb\n' }))).toBe(true);
  expect(await areIdentical(one, two)).toBe(false);
  expect(await firstDifference(one, two)).toBe(
    'the nodes did the same, but line 2 of history.jsonl was "b", and is now "c"',
  );
});

it('compares a stopped run only in the seconds before its stop', async () => {
  const [one, two] = [await run('one', {}), await run('two', {})];
  expect(await areIdenticalUntil(one, two, 0.5e9)).toBe(false);
  expect(await areIdenticalUntil(one, two, 1.5e9)).toBe(true);
  expect(await areIdenticalUntil(one, two, 2.5e9)).toBe(false);
});

it.each([
  ['a stopped run', '{"simulatedMs":2500,"signaled":true,"signaledAtNs":2000000123}', 2_000_000_123],
  ['a stored run without that time', '{"simulatedMs":2500,"signaled":true}', 2.5e9],
  ['a complete run', '{"simulatedMs":2500,"signaled":false}', undefined],
])('reads the time of the stop from the facts of %s', async (_, facts, expected) => {
  await writeFile(join(directory, 'simulation.json'), facts);
  expect(await stoppedAtNs(directory)).toBe(expected);
});
