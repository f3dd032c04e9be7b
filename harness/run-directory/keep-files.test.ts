import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Command, Node } from '../core/environment.ts';
import { needsLinux } from '../core/needs-linux.fixture.ts';
import { keepCrashedData, keepLogs } from './keep-files.ts';

const execute = promisify(execFile);
let place = '';
beforeEach(async () => {
  place = await mkdtemp(join(tmpdir(), 'faultline-'));
  await mkdir(join(place, 'machine/a'), { recursive: true });
  await mkdir(join(place, 'machine/b'));
});
afterEach(() => rm(place, { recursive: true }));

const machine = () =>
  ({
    name: 'n1',
    dataDirectory: join(place, 'machine'),
    run: async ({ argv: [file = '', ...args] }: Command) =>
      (await execute(file, args, { maxBuffer: Infinity })).stdout,
  }) as unknown as Node;

it('log files of the same name are all kept', async () => {
  const files = ['a/LOG', 'b/LOG', 'server.log'].map((file) => join(place, 'machine', file));
  for (const file of files) await writeFile(file, `text of ${file}`);
  const notes: string[] = [];
  await keepLogs({ logs: { files: () => files } } as never, [machine()], join(place, 'run'), (text) =>
    notes.push(text),
  );
  const kept = join(place, 'run/nodes/n1');
  expect(notes).toEqual([]);
  expect((await readdir(kept)).toSorted()).toEqual(['a-LOG.log', 'b-LOG.log', 'server.log']);
  expect(await readFile(join(kept, 'b-LOG.log'), 'utf8')).toMatch(/b\/LOG$/);
});

it('the data directory of a crashed node is kept, unless the run directory has it', async (context) => {
  needsLinux(context, 'a script that runs only in containers');
  await writeFile(join(place, 'machine/core.7'), 'dump');
  const run = join(place, 'run');
  const notes: string[] = [];
  await keepCrashedData([machine()], run, (text) => notes.push(text));
  expect(notes).toEqual([]);
  const { stdout } = await execute('tar', ['-xzOf', join(run, 'nodes/n1/data.tar.gz'), './core.7']);
  expect(stdout).toBe('dump');
  await keepCrashedData([machine()], place, () => {});
  expect(await readdir(place)).not.toContain('nodes');
});

const withRule = (...files: string[]) => ({ logs: { never: [/PANIC/], files: () => files } }) as never;

it('a log with a rule is kept whole, and one that does not exist is reported', async () => {
  const [large, missing] = [join(place, 'machine/large.log'), join(place, 'machine/gone.log')];
  const text = `PANIC\n${'ünïcode\n'.repeat(1_700_000)}`;
  await writeFile(large, text);
  const unread = await keepLogs(withRule(large, missing), [machine()], place, expect.unreachable);
  expect(unread).toEqual([{ node: 'n1', file: missing, reason: 'it does not exist' }]);
  expect(await readdir(join(place, 'nodes/n1'))).toEqual(['large.log']);
  expect((await readFile(join(place, 'nodes/n1/large.log'), 'utf8')) === text).toBe(true);
});

it('a directory is not taken for an empty log', async () => {
  const unread = await keepLogs(withRule(join(place, 'machine/a')), [machine()], place, expect.unreachable);
  expect(unread).toHaveLength(1);
});

it('a log that is already in its place under another path survives', async () => {
  await mkdir(join(place, 'nodes/n1'), { recursive: true });
  await writeFile(join(place, 'nodes/n1/own.log'), 'PANIC');
  await keepLogs(withRule(`${place}/nodes/n1/./own.log`), [machine()], place, expect.unreachable);
  expect(await readFile(join(place, 'nodes/n1/own.log'), 'utf8')).toBe('PANIC');
});
