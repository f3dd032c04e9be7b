// Runs the environment's contract tests and the tests of stores' own images on Podman.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { Engine } from '../../../docker/engine/engine.ts';
import { helperImage } from '../../../docker/images/helper-image.fixture.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { engineScript, longTestTool } from './engines.fixture.ts';

const podman = longTestTool('podman');

it.skipIf(podman === undefined)(
  'passes the contract of all environments on Podman',
  { timeout: 1_800_000 },
  async () => {
    const directory = await mkdtemp(join(tmpdir(), 'faultline-podman-'));
    try {
      // This base image has every package, which matters because Podman has no network here.
      const base = await helperImage(await Engine.open());
      const archive = join(directory, 'base.tar');
      await execa('docker', ['save', '--output', archive, base.name]);
      const tests = [
        'docker/docker.contract.e2e.test.ts',
        'harness/cli/end-to-end/store-images.release.test.ts',
      ];
      // The simulator imitates Docker, whose default capabilities and host names are not Podman's.
      const others = ['--testNamePattern', '^(?!.*a simulated container sees and may do the same)'];
      const vitest = [process.execPath, 'node_modules/vitest/vitest.mjs', 'run', ...tests, ...others];
      const { exitCode, all } = await execa(
        engineScript('isolate.sh'),
        [engineScript('with-podman.sh'), podman ?? '', archive, ...vitest],
        {
          cwd: scriptPath('..'),
          env: { FAULTLINE_BASE_IMAGE: base.name, CI: 'true' },
          all: true,
          reject: false,
        },
      );
      expect(exitCode, all).toBe(0);
    } finally {
      await rm(directory, { recursive: true });
    }
  },
);
