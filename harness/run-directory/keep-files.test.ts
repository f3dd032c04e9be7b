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
    run: async ({ argv: [file = '', ...args] }: Command) => (await execute(file, args)).stdout,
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
