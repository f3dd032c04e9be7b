import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { parseHistory } from '../../checkers/formats/read-history-file.ts';
import type { EnvironmentError } from '../core/errors.ts';
import { makeRunDirectory, RunDirectory } from './run-directory.ts';

let disk: string;
let isMounted: boolean;

/** A separate disk of 64 KiB, which only root can mount. */
beforeEach(async () => {
  disk = mkdtempSync(join(tmpdir(), 'faultline-disk-'));
  const { exitCode } = await execa('mount', ['-t', 'tmpfs', '-o', 'size=64k', 'tmpfs', disk], {
    reject: false,
  });
  isMounted = exitCode === 0;
});
afterEach(async () => {
  if (isMounted) await execa('umount', [disk]);
  rmSync(disk, { recursive: true, force: true });
});

describe('the run directory', () => {
  it('reports a full disk, keeps the history in memory, and writes it when there is space', (context) => {
    if (!isMounted) {
      process.stderr.write('NOT TESTED: a disk that fills up: only root can mount a small one\n');
      if (process.env['CI'] === 'true') throw new Error('CI must be able to mount a tmpfs');
      context.skip();
    }
    writeFileSync(join(disk, 'filling'), Buffer.alloc(40_000));
    const errors: EnvironmentError[] = [];
    const directory = new RunDirectory(makeRunDirectory(disk, 'run', new Date(0)), (error) =>
      errors.push(error),
    );
    const written = 400;
    for (let index = 0; index < written; index++) {
      // Characters of several bytes, so that a partial write ends within one.
      directory.record({
        index,
        type: 'invoke',
        process: index,
        time: index,
        f: 'write',
        key: '€€€€',
        value: 'ü',
      });
    }
    directory.flush();
    expect(errors[0]?.message).toMatch(/cannot write the history to .*ENOSPC/);
    expect(statSync(join(directory.path, 'history.jsonl')).size).toBeGreaterThan(0);
    rmSync(join(disk, 'filling'));
    directory.flush();
    directory.closeHistory();
    const text = readFileSync(join(directory.path, 'history.jsonl'), 'utf8');
    const { history, truncated } = parseHistory(text, 'history.jsonl');
    expect(truncated).toBeUndefined();
    expect(history.length).toBe(written);
  });
});
