// What processes see of reboots, clock jumps, cut links and power losses. The expected times follow from tcp(7) and Linux's defaults.

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { canSimulate, compileTestBinary, type TestBinary } from './simulator.fixture.ts';

describe.skipIf(!canSimulate())('faults in the simulator', () => {
  let program: TestBinary;
  beforeAll(async () => {
    program = await compileTestBinary('faults');
  });
  afterAll(() => program[Symbol.asyncDispose]());

  const linesOf = async (...args: readonly string[]) => (await program.simulate(args)).lines;

  it('a reboot, unlike a kill, changes the boot ID and restarts the monotonic clock', async () => {
    expect(await linesOf('reboot')).toEqual(['00000000 1000', '00000000 1000', '00000001 10']);
  });

  it('System V shared memory belongs to one machine, and is gone after a reboot', async () => {
    expect(await linesOf('sharedMemory')).toEqual(['created', 'exists', 'created', 'created']);
  });

  it('absolute waits follow jumps of the wall clock, and relative ones do not', async () => {
    const absolute = ['futex', 'sleep', 'timer'].flatMap((way) => [`${way} 15`, `${way} 5`]);
    expect(await linesOf('clockJumps')).toEqual([...absolute, 'relative 10', 'relative 10']);
  });

  it.each(['write', 'mmap', 'sendfile', 'copy', 'rename'])(
    'an unsynced %s can be lost and is then reported, until it is written back',
    async (way) => {
      expect(await linesOf('writeback', way)).toEqual(['some are lost', 'all']);
    },
  );

  // The fault comes after 1 s, a late connect or a send after 2 s, and the reboot after 10 s. The client gives up after 2,000 s.
  const silence = 'Resource temporarily unavailable';
  it.each([
    ['drop n2>n1', 'sends user-timeout', 'Connection timed out after 5 s'],
    ['drop n1>n2', 'sends user-timeout', 'Connection timed out after 5 s'],
    ['drop n2>n1', 'sends', 'Connection timed out after 926 s'],
    ['drop n2>n1', 'keep-alive', 'Connection timed out after 11 s'],
    ['drop n2>n1', 'keep-alive user-timeout', 'Connection timed out after 7 s'],
    ['drop n2>n1', 'user-timeout', `${silence} after 2000 s`],
    ['drop n2>n1', 'late', 'Connection timed out after 129 s'],
    ['heal', 'sends keep-alive user-timeout', `${silence} after 2002 s`],
    ['heal', 'floods user-timeout', 'Connection timed out after 3 s'],
    // A slow link that makes progress must not time out.
    ['limit 1000 n2>n1', 'bursts user-timeout', `${silence} after 2002 s`],
    ['kill n1', 'idle', 'End of file after 1 s'],
  ])('after "%s", a client (%s) sees: %s', async (fault, client, expected) => {
    expect(await linesOf('connection', `${fault}:${client}`)).toEqual([expected]);
  });

  it.each([
    ['idle', ['Connection reset by peer after 10 s', 'Resource temporarily unavailable after 2000 s']],
    ['sends', ['Connection reset by peer after 10 s']],
    ['floods', ['Connection reset by peer after 10 s']],
    ['keep-alive', ['Connection reset by peer after 10 s', 'Connection timed out after 11 s']],
  ])('a powered-off machine is silent until it reboots: a client (%s)', async (client, outcomes) => {
    const seen = new Set<string>();
    for (let seed = 1; seed <= 10; seed++)
      seen.add((await program.simulate(['connection', `power n1 off:${client}`], seed)).lines.join());
    expect([...seen].toSorted()).toEqual(outcomes);
  });
});
