import { afterAll, expect, test } from 'vitest';
import { execShell } from '../engine/exec-shell.ts';
import { describeDocker } from '../engine.fixture.ts';
import { clockDirectory } from '../helper/container-processes.ts';
import { ensureImage } from '../images/image.ts';
import { removeClock } from '../machines/clock/faketime-clock.ts';
import { targetOf } from './target.ts';
import { chooseClockMethods, faketimeClock, missingVariable, TargetClock } from './target-clock.ts';

const variables = {
  LD_PRELOAD: '/usr/$LIB/faketime/libfaketimeMT.so.1',
  FAKETIME_TIMESTAMP_FILE: '/dev/shm/faultline/control',
  FAKETIME_NO_CACHE: '1',
  FAKETIME_DONT_FAKE_MONOTONIC: '1',
};

test("a process's clock can be changed if libfaketime rereads the control file each time", () => {
  expect(missingVariable(variables)).toBeUndefined();
});

test.each([
  [
    { LD_PRELOAD: '' },
    'started without LD_PRELOAD=…/libfaketimeMT.so.1; see docs/reference/running-clusters.md#clocks',
  ],
  [{ FAKETIME_TIMESTAMP_FILE: '/etc/faketimerc' }, 'FAKETIME_TIMESTAMP_FILE=/dev/shm/faultline/control'],
  [{ FAKETIME_NO_CACHE: '0' }, 'without FAKETIME_NO_CACHE=1'],
])('a missing variable is named: %o', (changed, message) => {
  expect(missingVariable({ ...variables, ...changed })).toContain(message);
});

/** Keeps writing the time to a file. */
const program = `while (1) { open(F, ">", "/tmp/new"); print F time; close F; rename("/tmp/new", "/tmp/seen"); select(undef, undef, undef, 0.02) }`;

await describeDocker('the clock of a running container', (engine) => {
  const name = `faultline-clock-test-${process.pid}`;
  afterAll(() =>
    engine.attempt('remove a container', (docker) => docker.getContainer(name).remove({ force: true })),
  );

  test("changes only for the container's process, and leaves no files", { timeout: 300_000 }, async () => {
    const { signal } = new AbortController();
    const { name: Image } = await ensureImage(engine, { software: 'register', note: () => {}, signal });
    const facts = await engine.attempt('start a container', async (docker) => {
      const container = await docker.createContainer({
        name,
        Image,
        User: '1000:1000',
        Entrypoint: ['perl', '-e', program],
        Env: Object.entries(variables).map((pair) => pair.join('=')),
        HostConfig: { NetworkMode: 'none', Init: true },
      });
      await container.start();
      return container.inspect();
    });
    const target = targetOf('db1', facts);
    expect((await chooseClockMethods(engine, [target])).methods.get('db1')).toBe('libfaketime');
    const shell = execShell(engine, target);
    const aheadMs = async (read: string): Promise<number> =>
      Number((await shell.run(read)).stdout) * 1000 - Date.now();
    const clock = new TargetClock(faketimeClock(engine, target), () => false);
    await clock.prepare();
    const near = (ms: number) => expect.closeTo(ms, -5);
    await clock.bump(-3_600_000);
    await expect.poll(() => aheadMs('cat /tmp/seen'), { interval: 500 }).toEqual(near(-3_600_000));
    expect(await clock.offsetMs()).toEqual(near(-3_600_000));
    expect(await aheadMs('date +%s')).toEqual(near(0));
    await clock.setRate(2);
    expect(await removeClock(shell, clockDirectory)).toBe(true);
    await expect.poll(() => aheadMs('cat /tmp/seen'), { interval: 500 }).toEqual(near(0));
    expect((await shell.run('ls /dev/shm; grep -l perl /proc/[0-9]*/comm')).stdout).not.toMatch(
      /faultline|comm[^]*comm/,
    );
  });
});
