// The clock fault on a static Go binary, from the command line.

import { chmod } from 'node:fs/promises';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { testsNeed } from '../../../cluster/built-in/scenarios/process-node.fixture.ts';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { processesIn, type Workplace } from './compiled-tool.fixture.ts';
import { leaseStore } from './lease-store.fixture.ts';
import { eachFaultOnce, patient, threeNodes } from './real-time.fixture.ts';

const isSupported = process.platform === 'linux';
if (!isSupported) process.stderr.write('skipped: the clock of a Go program can only be skewed on Linux\n');
const canRun = isSupported && testsNeed(['go'], 'golang-go');

const timeout = 400_000;
const test = ['test', 'register', '--system', './leases.mjs', '--nodes', '3', '--seed', '1', '--rate', '50'];

const untilViolation = '--nemesis clock --nemesis-interval 1s --warm-up 1s --time-limit 4m --fail-fast';

let place: Workplace;
beforeAll(async () => {
  if (!canRun) return;
  place = await leaseStore();
  // Nodes in containers and the unprivileged run belong to other users.
  await chmod(place.path, 0o777);
}, timeout);
afterAll(() => place?.[Symbol.asyncDispose]());

function leaseTests(environment: string): void {
  const run = (...flags: readonly string[]) => place.start(...test, '--env', environment, ...flags);

  it.runIf(canRun)('is linearizable while the clocks agree', { timeout }, async () => {
    const { stdout, exitCode } = await run(
      ...(await eachFaultOnce(place.path, threeNodes, { kill: 'follower' })),
    );
    expect(stdout).toMatch(/^VALID: .* is linearizable/);
    expect(exitCode).toBe(exitCodes.valid);
  });

  it.runIf(canRun)('serves stale reads under clock skew', { timeout }, async () => {
    const { stdout, exitCode } = await run(...untilViolation.split(' '), ...patient);
    expect(stdout).toMatch(/^INVALID: /);
    expect(exitCode).toBe(exitCodes.violation);
    expect(await processesIn(place.path)).toEqual([]);
  });
}

describe('a Go store with a wall-clock lease, in local processes', () => {
  leaseTests('local');

  it.runIf(canRun)(
    'without leases survives skew, pauses and kills, and needs no privileges',
    { timeout },
    async () => {
      const main = scriptPath('harness/cli/main.ts');
      const options = { cwd: place.path, reject: false };
      const nobody = { ...options, uid: 65_534, gid: 65_534 };
      // Root switches to another user, if that user can read this checkout.
      const canSwitch =
        process.getuid?.() === 0 && !(await execa(process.execPath, [main, '--version'], nobody)).failed;
      const faults = await eachFaultOnce(place.path, threeNodes, {
        clock: 'one',
        pause: { targets: 'one', program: 'db' },
        kill: 'one',
      });
      const flags = ['--system', './no-leases.mjs', ...faults, '--out', 'unprivileged'];
      const { stdout, exitCode } = await execa(
        process.execPath,
        [main, ...test, ...flags],
        canSwitch ? nobody : options,
      );
      expect(stdout).toMatch(/^VALID: .* is linearizable[^]*clock applied/);
      expect(exitCode).toBe(exitCodes.valid);
    },
  );
});

await describeDocker('a Go store with a wall-clock lease, in containers', () => leaseTests('docker'));
