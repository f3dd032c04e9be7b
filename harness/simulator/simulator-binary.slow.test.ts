import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { sourceFiles } from './compile-simulator.ts';
import { canSimulate } from './native/simulator.fixture.ts';
import { ensureSimulator, packagedSources, simulatorFor } from './simulator-binary.ts';

let directory: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-binary-'));
  await mkdir(packagedSources(directory));
  await writeFile(join(packagedSources(directory), 'main.c'), 'int main(void) { return 7; }');
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await rm(directory, { recursive: true, force: true });
});

describe('ensureSimulator', () => {
  it.each([
    ['linux', 'riscv64'],
    ['darwin', 'arm64'],
  ])('says what to use instead on %s %s, even if the package has a binary', async (platform, arch) => {
    await expect(ensureSimulator(undefined, { platform, arch })).rejects.toThrow(
      `this is ${platform} on ${arch}; use --env local or --env docker`,
    );
  });

  it('has the sources in the package', () => {
    expect(sourceFiles(packagedSources())).toEqual(
      sourceFiles(fileURLToPath(new URL('native', import.meta.url))),
    );
  });
});

describe.skipIf(!canSimulate())('ensureSimulator on a supported platform', () => {
  it('compiles a missing binary', async () => {
    expect((await execa(await ensureSimulator(directory), { reject: false })).exitCode).toBe(7);
  });

  it('does not run the binary for another architecture', async () => {
    const other = simulatorFor(process.arch === 'x64' ? 'arm64' : 'x64', directory);
    await mkdir(dirname(other), { recursive: true });
    await writeFile(other, '#!/bin/sh\nexit 9', { mode: 0o755 });
    expect((await execa(await ensureSimulator(directory), { reject: false })).exitCode).toBe(7);
  });

  it('says what to install if there is no compiler', async () => {
    vi.stubEnv('PATH', directory);
    await expect(ensureSimulator(directory)).rejects.toThrow(
      /no C compiler.*apt install gcc.*run the command again/,
    );
  });
});
