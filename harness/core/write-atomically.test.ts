import { mkdtempDisposableSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openAtomically, writeAtomically } from './write-atomically.ts';

const scratch = () => mkdtempDisposableSync(join(tmpdir(), 'faultline-write-'));

it('replaces a file, and leaves no other', () => {
  using directory = scratch();
  const path = join(directory.path, 'file');
  writeFileSync(path, 'old');
  writeAtomically(path, 'ab');
  expect([readFileSync(path, 'utf8'), readdirSync(directory.path)]).toEqual(['ab', ['file']]);
});

it('leaves only the old file without a commit', () => {
  using directory = scratch();
  const path = join(directory.path, 'file');
  writeFileSync(path, 'old');
  {
    using file = openAtomically(path);
    file.append('half');
  }
  expect([readFileSync(path, 'utf8'), readdirSync(directory.path)]).toEqual(['old', ['file']]);
});

it('keeps an existing file unless it may overwrite it', () => {
  using directory = scratch();
  const path = join(directory.path, 'file');
  const create = (text: string): void => {
    using file = openAtomically(path);
    file.append(text);
    file.commit({ overwrite: false });
  };
  create('first');
  expect(() => create('second')).toThrow('EEXIST');
  expect([readFileSync(path, 'utf8'), readdirSync(directory.path)]).toEqual(['first', ['file']]);
});
