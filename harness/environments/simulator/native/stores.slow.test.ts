// Correct and broken stores under power losses and disk faults: the correct ones never lose data, and the broken ones are found.

import { copyFile, mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { scriptPath } from '../../../core/process/script-path.ts';
import {
  builds,
  buildTimeoutMs,
  canSimulate,
  compileTestBinary,
  type TestBinary,
} from './simulator.fixture.ts';

const isLong = process.env['FAULTLINE_LONG'] === '1';

/** testdata/stores.c says what the bug of each is. */
const patterns = [
  'append',
  'other-file',
  'dsync',
  'dsync-header',
  'dsync-trailer',
  'torn-tail',
  'group-commit',
  'directory-sync',
  'sync-before-rename',
  'rewrite',
  'sendfile',
  'mmap',
  'mmap-range',
  'write-order',
  'sync-error',
  'sync-retry',
  'write-error',
  'short-write',
  'sync-timeout',
  'early-reply',
];

describe.skipIf(!canSimulate()).each(builds)('25 power losses in a row%s', (build) => {
  let program: TestBinary;
  beforeAll(async () => {
    program = await compileTestBinary('stores', build);
  }, buildTimeoutMs);
  afterAll(() => program[Symbol.asyncDispose]());

  it.each(patterns)('take nothing from the correct store: %s', async (pattern) => {
    for (let seed = 1; seed <= (isLong ? 50 : 1); seed++)
      expect((await program.simulate(['crash', pattern, 'right'], seed)).lines, `seed ${seed}`).toEqual([
        'intact',
      ]);
  });

  it.each(patterns)('take acknowledged data from the broken store: %s', async (pattern) => {
    let lines: readonly string[] = [];
    for (let seed = 1; seed <= 5 && lines[0] !== 'lost'; seed++)
      ({ lines } = await program.simulate(['crash', pattern, 'wrong'], seed));
    expect(lines).toEqual(['lost']);
  });
});

describe.skipIf(!canSimulate())('faultline fuzz', { timeout: 1_800_000 }, () => {
  let program: TestBinary;
  beforeAll(async () => {
    program = await compileTestBinary('stores');
    await copyFile(
      fileURLToPath(new URL('testdata/set-store.mjs', import.meta.url)),
      join(program.directory, 'set-store.mjs'),
    );
  });
  afterAll(() => program[Symbol.asyncDispose]());

  async function fuzz(pattern: string, form: string, seeds: string, moreFlags: readonly string[] = []) {
    const system = join(program.directory, `${pattern}-${form}.mjs`);
    await writeFile(
      system,
      `import store from './set-store.mjs';\nexport default store('${pattern}', '${form}');`,
    );
    const flags = [
      '--system',
      system,
      '--workload',
      'set',
      '--nodes',
      '1',
      '--seeds',
      seeds,
      '--until-failure',
      '-j',
      '1',
    ];
    return execa(process.execPath, [scriptPath('harness/cli/main.ts'), 'fuzz', ...flags, ...moreFlags], {
      cwd: await mkdtemp(join(program.directory, 'fuzz-')),
      reject: false,
      all: true,
    });
  }

  it.each(isLong ? patterns : ['mmap'])('finds the broken store: %s', async (pattern) => {
    const { exitCode, all } = await fuzz(pattern, 'wrong', '1..60');
    expect(all).toMatch(/: violation: .*(?:lost|missing) element[^]* saved in runs\/.*\[reproducible\]/);
    if (pattern === 'mmap') expect(all).toMatch(/: violation: .*lost element/);
    expect(exitCode).toBe(1);
  });

  it('lets a store stop and log a panic after a disk error, and reports its coverage', async () => {
    const { exitCode, all, cwd } = await fuzz('sync-error', 'right', '1..1', ['--nemesis', 'disk-error']);
    expect(await readFile(join(cwd, 'faultline-runs/fuzz/latest/junit.xml'), 'utf8')).toMatch(
      /functions: \d+ of \d+ entered in stores/,
    );
    expect({ exitCode, all }).toMatchObject({ exitCode: 0 });
  });

  it.each(isLong ? patterns : ['group-commit'])('does not blame the correct store: %s', async (pattern) => {
    const { exitCode, all } = await fuzz(pattern, 'right', isLong ? '1..20' : '1..1');
    expect({ exitCode, all }).toMatchObject({ exitCode: 0 });
  });
});
