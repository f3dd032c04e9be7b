// Runs the shared environment suite against the simulator. The suite must run inside the simulation, so this file starts Vitest
// again there.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { environmentContract } from '../core/environment.contract.ts';
import { askOverTcp, contractCommand } from '../core/testdata/contract-over-tcp.ts';
import { insideVariable, simulationDirectory } from './commands.ts';
import { canSimulate, simulator } from './native/simulator.fixture.ts';
import { linuxSimulator } from './provider.ts';

const skips = {
  'frees everything on disposal, which is idempotent': 'a simulation has one cluster',
};

if (simulationDirectory() === undefined)
  test.skipIf(!canSimulate())(
    'simulated machines pass the suite for all environments',
    { timeout: 400_000 },
    async () => {
      const out = await mkdtemp(join(tmpdir(), 'faultline-contract-'));
      onTestFinished(() => rm(out, { recursive: true, force: true }));
      const root = fileURLToPath(new URL('../..', import.meta.url));
      const options = {
        root,
        include: [relative(root, fileURLToPath(import.meta.url))],
        config: false,
        cache: false,
        watch: false,
        pool: 'threads',
        testTimeout: 120_000,
        hookTimeout: 120_000,
      };
      const script = `import(${JSON.stringify(join(root, 'node_modules/vitest/dist/node.js'))}).then(({ startVitest }) => startVitest('test', [], ${JSON.stringify(options)}))`;
      const { all, exitCode } = await execa(
        simulator,
        ['--seed', '1', '--out', join(out, 'run'), '--keep', root, '--', process.execPath, '--eval', script],
        {
          all: true,
          reject: false,
          extendEnv: false,
          // Machines share only this directory.
          env: {
            PATH: '/usr/bin:/bin',
            NO_COLOR: '1',
            TMPDIR: '/mnt/controller',
            [insideVariable]: '/mnt/controller',
          },
        },
      );
      expect(all).toMatch(/Tests +\d\d passed \| 1 skipped/);
      expect(exitCode).toBe(0);
    },
  );
else
  environmentContract({
    provider: linuxSimulator,
    command: contractCommand,
    ask: (node, request, timeoutMs) => askOverTcp(node.endpoint('client'), request, timeoutMs),
    resetsFirstPacket: true,
    skips,
  });
