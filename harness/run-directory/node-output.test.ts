import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { NodeImage } from '../core/environment.ts';
import { OutputCopies, type OutputNode } from './node-output.ts';

it('copies a file that exceeds the output of one command from a node that can only run commands', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline node-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const content = Buffer.alloc(1_500_000, 'é\0 1\n.');
  for (const name of ['out-1', 'other']) writeFileSync(join(directory, name), content);
  const node: OutputNode = {
    dataDirectory: join(directory, 'data'),
    logFiles: [],
    image: {} as NodeImage,
    run: async ({ argv: [file = '', ...args] }) =>
      execFileSync(file, args, { encoding: 'utf8', maxBuffer: 1e6 }),
  };
  using copies = new OutputCopies();
  const copy = await copies.add(node, 'out-');
  expect(readdirSync(copy)).toEqual(['out-1']);
  expect(readFileSync(join(copy, 'out-1')).equals(content)).toBe(true);
  copies[Symbol.dispose]();
  expect(existsSync(copy)).toBe(false);
});
