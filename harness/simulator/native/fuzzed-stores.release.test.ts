// Campaigns tell the correct and the broken forms of the small stores in C apart.

import { copyFile, mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { scriptPath } from '../../core/process/script-path.ts';
import { canSimulate, compileTestBinary, type TestBinary } from './simulator.fixture.ts';
import { patterns } from './store-patterns.fixture.ts';

const isLong = process.env['FAULTLINE_LONG'] === '1';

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
