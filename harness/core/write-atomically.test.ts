import { mkdtempDisposableSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { writeAtomically } from './write-atomically.ts';

const scratch = () => mkdtempDisposableSync(join(tmpdir(), 'faultline-write-'));

it.each([['ab'], [Buffer.from('ab')], [['a', 'b']]])('replaces a file with %j', (content) => {
  using directory = scratch();
  const path = join(directory.path, 'file');
  writeFileSync(path, 'old');
  writeAtomically(path, content);
  expect([readFileSync(path, 'utf8'), readdirSync(directory.path)]).toEqual(['ab', ['file']]);
});

it('leaves only the old file if the content fails halfway', () => {
  using directory = scratch();
  const path = join(directory.path, 'file');
  function* failing(): Generator<string> {
    yield 'half';
    throw new Error('no more');
  }
  writeFileSync(path, 'old');
  expect(() => writeAtomically(path, failing())).toThrow('no more');
  expect([readFileSync(path, 'utf8'), readdirSync(directory.path)]).toEqual(['old', ['file']]);
});

it('keeps an existing file unless it may overwrite it', () => {
  using directory = scratch();
  const path = join(directory.path, 'file');
  writeAtomically(path, 'first', { overwrite: false });
  expect(() => writeAtomically(path, 'second', { overwrite: false })).toThrow('EEXIST');
  expect([readFileSync(path, 'utf8'), readdirSync(directory.path)]).toEqual(['first', ['file']]);
});
