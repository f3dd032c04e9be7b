import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { fileInFolder } from './file-in-directory.ts';
import { openRunFolder } from './run-directory.ts';
import { replaceFile } from './series-directory.ts';

let place: string;
let folder: string;
let secret: string;

beforeEach(async () => {
  place = await mkdtemp(join(tmpdir(), 'faultline-inside-'));
  folder = join(place, 'run');
  secret = join(place, 'secret.log');
  await mkdir(join(folder, 'nodes', 'n1'), { recursive: true });
  await writeFile(secret, 'not yours');
});
afterEach(() => rm(place, { recursive: true }));

it('resolves a path in the directory, including through a symlink and for a missing file', async () => {
  await writeFile(join(folder, 'history.jsonl'), '');
  await symlink(folder, join(place, 'latest'));
  for (const path of [folder, join(place, 'latest')]) {
    expect(await fileInFolder(path, 'history.jsonl')).toBe(join(path, 'history.jsonl'));
    expect(await fileInFolder(path, 'leaders.jsonl')).toBe(join(path, 'leaders.jsonl'));
  }
});

it('links and names that lead out of the folder are refused', async () => {
  await symlink(secret, join(folder, 'history.jsonl'));
  await symlink(place, join(folder, 'nodes', 'n2'));
  for (const path of ['history.jsonl', 'nodes/n2', 'nodes/n2/secret.log', 'nodes/../..', '../secret.log'])
    await expect(fileInFolder(folder, path)).rejects.toThrow(`points outside the directory ${folder}`);
});

it('reports are not written through links', async () => {
  for (const name of ['a.html', 'a.html.new', 'b.html', 'b.html.new'])
    await symlink(secret, join(folder, name));
  await openRunFolder(folder).write('a.html', 'a report');
  replaceFile(join(folder, 'b.html'), 'a report');
  expect(await readFile(secret, 'utf8')).toBe('not yours');
  expect(await readFile(join(folder, 'a.html'), 'utf8')).toBe('a report');
  expect(await readFile(join(folder, 'b.html'), 'utf8')).toBe('a report');
});
