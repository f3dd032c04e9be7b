// The same probes run on the real kernel and in the simulator, and must print the same.

import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  builds,
  buildTimeoutMs,
  canSimulate,
  compileTestBinary,
  type Simulated,
  type TestBinary,
} from './simulator.fixture.ts';

/** What the simulator prints where it differs from Linux, or where Linux depends on the host. The manual lists these. */
const differences = {
  kernelVersion: '6.1.0',
  ioUring: '[Function not implemented]',
  ipv6Loopback: '[Cannot assign requested address]',
  // As on ext4; the host's temporary directory may be in memory.
  diskFeatures: '3 0 1 0 4096 [Invalid argument]',
};

function byProbe(lines: readonly string[]): Record<string, string> {
  return Object.fromEntries(lines.map((line) => line.split(': ', 2) as [string, string]));
}

describe.skipIf(!canSimulate()).each(builds)('system calls in the simulator%s', (build) => {
  let program: TestBinary;
  let simulated: Simulated;
  beforeAll(async () => {
    program = await compileTestBinary('conformance', build);
    simulated = await program.simulate(['simulated']);
  }, buildTimeoutMs);
  afterAll(() => program[Symbol.asyncDispose]());

  it('do what the real kernel does, apart from the documented differences', async () => {
    const { stdout } = await execa(program.path, { cwd: program.directory });
    const real = byProbe(stdout.split('\n'));
    expect(Object.keys(real)).toHaveLength(19);
    // A host may have IPv6 turned off.
    if (real['dualStack'] === 'no IPv6') real['dualStack'] = '0 0 ::ffff:127.0.0.1';
    expect(byProbe(simulated.lines)).toEqual({ ...real, ...differences });
  });

  it('repeat with the same seed', async () => {
    expect(await program.simulate(['simulated'])).toEqual(simulated);
  });

  it('are listed if they are not simulated', () => {
    expect(simulated.facts.unsupportedCalls).toEqual([
      { node: 'n1', program: 'conformance', call: 'io_uring_setup', error: 'ENOSYS' },
    ]);
  });
});
