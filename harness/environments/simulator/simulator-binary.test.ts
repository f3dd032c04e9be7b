import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { sourceFiles } from './compile-simulator.ts';
import { canSimulate } from './native/simulator.fixture.ts';
import { ensureSimulator, simulatorBinary, sourcesBeside } from './simulator-binary.ts';

let directory: string;
let binary: string;
beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'faultline-binary-'));
  binary = join(directory, 'simulator');
  await mkdir(sourcesBeside(binary));
  await writeFile(join(sourcesBeside(binary), 'main.c'), 'int main(void) { return 7; }');
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await rm(directory, { recursive: true, force: true });
});

describe('ensureSimulator', () => {
  it.each([
    ['linux', 'arm64'],
    ['darwin', 'x64'],
  ])('says what to use instead on %s %s, even if the package has a binary', async (platform, arch) => {
    await expect(ensureSimulator(simulatorBinary, { platform, arch })).rejects.toThrow(
      `this is ${platform} on ${arch}; use --env local or --env docker`,
    );
  });

  it('has the sources in the package', () => {
    expect(sourceFiles(sourcesBeside(simulatorBinary))).toEqual(
      sourceFiles(fileURLToPath(new URL('native', import.meta.url))),
    );
  });
});

describe.skipIf(!canSimulate())('ensureSimulator on a supported platform', () => {
  it('compiles a missing binary', async () => {
    expect((await execa(await ensureSimulator(binary), { reject: false })).exitCode).toBe(7);
  });

  it('replaces a binary for another CPU', async () => {
    const forArm64 = Buffer.alloc(64);
    forArm64.write('\u007FELF');
    forArm64.writeUInt16LE(183, 18);
    await writeFile(binary, forArm64, { mode: 0o755 });
    expect((await execa(await ensureSimulator(binary), { reject: false })).exitCode).toBe(7);
  });

  it('says what to install if there is no compiler', async () => {
    vi.stubEnv('PATH', directory);
    await expect(ensureSimulator(binary)).rejects.toThrow(
      /no C compiler.*apt install gcc.*run the command again/,
    );
  });
});
