// What processes see of full, slow and failing disks, of stalled disk calls and of slow threads.

import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { canSimulate, compileTestBinary, type TestBinary } from './simulator.fixture.ts';

const ioError = 'Input/output error';
const noSpace = 'No space left on device';

describe.skipIf(!canSimulate())('system call faults in the simulator', () => {
  let binary: TestBinary;
  beforeAll(async () => {
    binary = await compileTestBinary('syscall-faults');
  });
  afterAll(() => binary[Symbol.asyncDispose]());

  const linesOf = async (...args: readonly string[]) => (await binary.simulate(args)).lines;

  it('a full disk behaves like a full file system on the real kernel', async () => {
    const script =
      'mount -t tmpfs -o size=64k none "$1" && cd "$1" && "$0" createFiles && { cat /dev/zero >ballast; "$0" useFullDisk; }';
    const mountPoint = await mkdtemp(join(binary.directory, 'full-'));
    const real = await execa('unshare', ['-Urm', 'sh', '-c', script, binary.path, mountPoint]);
    expect(real.stdout).toContain(`append that fits in part: 46\nappend: ${noSpace}`);
    expect(await linesOf('fullDisk')).toEqual(real.stdout.split('\n'));
  });

  it.each([
    ['full 1', ['200', '200', '200']],
    ['full 3', ['200', '112', noSpace]],
  ])('"%s" cuts an append where its block ends, unless it is preallocated', async (fault, results) => {
    expect(await linesOf('stepWithFault', `${fault}:appendRecords`)).toEqual([
      ...results.map((result) => `file: ${result}`),
      ...Array(3).fill('log: 200'),
    ]);
  });

  it('a full copy-on-write disk refuses overwrites too', async () => {
    expect(await linesOf('fullDisk', 'copy-on-write')).toEqual(
      expect.arrayContaining([
        `overwrite: ${noSpace}`,
        `create: ${noSpace}`,
        'preallocated: 4096',
        'remove: 0',
      ]),
    );
  });

  // The file starts as `aa`, one letter for each page. The outcomes match ext4 in Rebello et al., section 3.3.
  it.each([
    ['a failed write changes nothing', 'write-errors 1:01s', 'EIO synced ab', 'ab'],
    ['a retried sync succeeds without writing', 'sync-errors 9:0ss', 'EIO synced ba', 'aa'],
    ['a sync without dirty pages succeeds', 'sync-errors 1:s', 'synced aa', 'aa'],
    ['a page that is changed again is written whole', 'sync-errors 1:01sxs', 'EIO synced bb', 'ba'],
    ['a page that fails twice keeps its oldest data', 'sync-errors 2:0s0s', 'EIO EIO ba', 'aa'],
    ['a failed append disappears', 'sync-errors 1:2s', 'EIO aab', 'aa'],
    [
      'a failed append before a successful one becomes a hole',
      'sync-errors 1:2s3s',
      'EIO synced aabb',
      'aa0b',
    ],
  ])('%s', async (_title, scenario, whileRunning, afterRestart) => {
    expect(await linesOf('failingDisk', scenario)).toEqual([whileRunning, afterRestart]);
  });

  it('each open file gets the error of a failed sync once, whichever thread asks', async () => {
    expect(await linesOf('stepWithFault', 'sync-errors 1:syncThroughSeveralFiles')).toEqual([
      `first: ${ioError}`,
      'same open file, other thread: 0',
      'opened later: 0',
      `other open file: ${ioError}`,
      'its duplicate: 0',
    ]);
  });

  it.each([
    ['write-errors 1', ioError, '0', '0'],
    ['sync-errors 9', ioError, '0', ioError],
    ['full 1', '0', '0', noSpace],
    ['full 2', noSpace, noSpace, noSpace],
  ])('"%s" reaches a mapped file', async (fault, data, descriptor, hole) => {
    expect(await linesOf('stepWithFault', `${fault}:useMapping`)).toEqual([
      `data: ${data}`,
      `its descriptor: ${descriptor}`,
      `hole: ${hole}`,
    ]);
  });

  it.each([
    ['slow 0', 'written, written, fast bab'],
    ['slow 1000', 'written, written, slow bab'],
    ['write-errors 1', `${ioError}, written, fast aab`],
    ['sync-errors 9', `${ioError}, ${ioError}, fast aa`],
    ['full 1', `written, ${noSpace}, fast ba`],
  ])('"%s" reaches io_submit', async (fault, expected) => {
    expect(await linesOf('stepWithFault', `${fault}:submitWrites`)).toEqual([expected]);
  });

  it('a slow disk delays syncs until it is healed', async () => {
    const [slow = 0, healedMeanwhile = 0, healed = 0] = (await linesOf('slowDisk')).map(Number);
    expect(slow).toBeGreaterThanOrEqual(500);
    expect(slow).toBeLessThanOrEqual(1001);
    expect(Math.abs(healedMeanwhile - 100)).toBeLessThan(5);
    expect(healed).toBeLessThan(5);
  });

  it.each([
    ['connection 200', '1 delayed'],
    ['thread 200', '1 delayed'],
    ['thread 0', '0 delayed'],
  ])('of three activities, "slow %s" leaves %s', async (fault, expected) => {
    expect(await linesOf('slowActivity', fault)).toEqual([expected]);
  });

  it.each([
    // The first disk call creates the log, and the first write to it is still rare.
    ['disk-calls 8', 'write 7', '6 bytes, not renamed'],
    ['rare-disk-calls 3', 'rename', '50 bytes, not renamed'],
  ])('a kill at "%s" comes while that call stalls and other threads run', async (event, stalled, files) => {
    const lines = await linesOf('stall', event);
    const after = lines.slice(lines.indexOf(stalled) + 1);
    expect(after.pop()).toBe(files);
    expect(new Set(after)).toEqual(new Set(['tick']));
    expect(after.length).toBeGreaterThanOrEqual(3);
  });
});
