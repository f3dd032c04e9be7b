// The same probes run on the real kernel and in the simulator, and must print the same.

import { mkdir, mkdtemp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectConformance } from './conformance.fixture.ts';
import {
  canSimulate,
  compileTestBinary,
  type Simulated,
  simulator,
  type TestBinary,
} from './simulator.fixture.ts';

describe.skipIf(!canSimulate())('system calls in the simulator', () => {
  let program: TestBinary;
  let simulated: Simulated;
  beforeAll(async () => {
    program = await compileTestBinary('conformance');
    simulated = await program.simulate(['simulated']);
  });
  afterAll(() => program[Symbol.asyncDispose]());

  it('do what the real kernel does, apart from the documented differences', async () => {
    const { stdout } = await execa(program.path, { cwd: program.directory });
    expectConformance(stdout.split('\n'), simulated.lines);
  });

  it('repeat with the same seed', async () => {
    expect(await program.simulate(['simulated'])).toEqual(simulated);
  });

  it('give a listed file the same inode number when the host has one more file', async () => {
    const { directory } = program;
    const [first, second] = [join(directory, 'first'), join(directory, 'second')];
    await Promise.all([mkdir(first), mkdir(second)]);
    await writeFile(join(second, 'file'), '');
    const lastEntry = async () => {
      const flags = ['--seed', '1', '--out', await mkdtemp(join(directory, 'run-')), '--keep', directory];
      const { stdout } = await execa(simulator, [...flags, '--', '/bin/ls', '-i', first, second]);
      return stdout.split('\n').at(-1);
    };
    const before = await lastEntry();
    expect(before).toMatch(/^ *\d+ file$/);
    await writeFile(join(first, 'unrelated'), '');
    expect(await lastEntry()).toBe(before);
  });

  it('are listed if they are not simulated', () => {
    expect(simulated.facts.unsupportedCalls).toEqual([
      { node: 'n1', program: 'conformance', call: 'io_uring_setup', error: 'ENOSYS' },
      { node: 'n1', program: 'conformance', call: 'futex with priority inheritance', error: 'ENOSYS' },
      ...[
        'setsockopt with option 250 of level 6',
        'getsockopt with option 250 of level 1',
        'setsockopt with option 101 of level 17',
      ].map((call) => ({ node: 'n1', program: 'conformance', call, error: 'ENOPROTOOPT' })),
      { node: 'n1', program: 'conformance', call: 'setsockopt with option 18 of level 1', error: 'ignored' },
    ]);
  });
});
