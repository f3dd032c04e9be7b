import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { writeAtomically } from '../core/write-atomically.ts';
import { fileInDirectory } from './file-in-directory.ts';
import { openRunDirectory } from './run-directory.ts';

let place: string;
let directory: string;
let secret: string;

beforeEach(async () => {
  place = await mkdtemp(join(tmpdir(), 'faultline-inside-'));
  directory = join(place, 'run');
  secret = join(place, 'secret.log');
  await mkdir(join(directory, 'nodes', 'n1'), { recursive: true });
  await writeFile(secret, 'not yours');
});
afterEach(() => rm(place, { recursive: true }));

it('resolves a path in the directory, including through a symlink and for a missing file', async () => {
  await writeFile(join(directory, 'history.jsonl'), '');
  await symlink(directory, join(place, 'latest'));
  for (const path of [directory, join(place, 'latest')]) {
    expect(await fileInDirectory(path, 'history.jsonl')).toBe(join(path, 'history.jsonl'));
    expect(await fileInDirectory(path, 'leaders.jsonl')).toBe(join(path, 'leaders.jsonl'));
  }
});

it('links and names that lead out of the directory are refused', async () => {
  await symlink(secret, join(directory, 'history.jsonl'));
  await symlink(place, join(directory, 'nodes', 'n2'));
  for (const path of ['history.jsonl', 'nodes/n2', 'nodes/n2/secret.log', 'nodes/../..', '../secret.log'])
    await expect(fileInDirectory(directory, path)).rejects.toThrow(
      `points outside the directory ${directory}`,
    );
});

it('reports are not written through links', async () => {
  for (const name of ['a.html', 'b.html'].flatMap((file) => [file, `${file}.${process.pid}.new`]))
    await symlink(secret, join(directory, name));
  await openRunDirectory(directory).write('a.html', 'a report');
  writeAtomically(join(directory, 'b.html'), 'a report');
  expect(await readFile(secret, 'utf8')).toBe('not yours');
  expect(await readFile(join(directory, 'a.html'), 'utf8')).toBe('a report');
  expect(await readFile(join(directory, 'b.html'), 'utf8')).toBe('a report');
});
