// A cluster of containers that other tooling has started: tested under faults, and left as it was, after kill -9 too.

import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { helperName } from '../../../docker/attach/joined-helper.ts';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { whyNoClockBinary } from '../../../docker/machines/clock/clock-in-container.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { eventually, processesIn, workplace } from './compiled-tool.fixture.ts';
import { eachFaultOnce, untilViolation } from './real-time.fixture.ts';
import { label, runningContainers, stateOf, testdata } from './running-containers.fixture.ts';

const names = ['db1', 'db2', 'db3'];

await describeDocker('containers that run already', (engine) => {
  const cluster = runningContainers(engine, names);
  const { mark, nameOf, place, flags, state, aheadSeconds } = cluster;
  beforeAll(cluster.start, 300_000);
  afterAll(cluster.remove);

  let before: Awaited<ReturnType<typeof state>>;
  beforeAll(async () => {
    before = await state();
  });

  it('is checked under partitions and kills, and is left as it was', { timeout: 600_000 }, async () => {
    await using directory = await workplace();
    const faults = await eachFaultOnce(directory.path, names.map(nameOf), {
      partition: 'one',
      kill: [nameOf('db2')],
      pause: 'one',
    });
    const { stdout, stderr, exitCode } = await directory.start(
      'test',
      'register',
      ...flags,
      ...faults,
      '--yes',
    );
    expect(exitCode, `${stderr}\n${stdout}`).toBe(exitCodes.valid);
    expect(stdout).toMatch(/^VALID: .* partitions?, \d+ pauses? and \d+ kills?/);
    expect(await state()).toEqual(before);
  });

  it('is invalid if it serves stale reads', { timeout: 600_000 }, async () => {
    await using directory = await workplace();
    const staleReads = [
      '--system',
      testdata('one-writer-cached.mjs'),
      '--client-port',
      '7000',
      '--rate',
      '40',
    ];
    const { stdout, stderr, exitCode } = await directory.start(
      'test',
      'register',
      ...place,
      ...staleReads,
      ...untilViolation,
      '--yes',
    );
    expect(stdout, stderr).toMatch(/^INVALID: /);
    expect(exitCode).toBe(exitCodes.violation);
  });

  describe.runIf(whyNoClockBinary(engine) === undefined)('clock skew', { timeout: 600_000 }, () => {
    const expectAhead = (seconds: number) => expect.poll(aheadSeconds, { timeout: 60_000 }).toBe(seconds);

    it('needs no software in the containers, and works together with kills and pauses', async () => {
      await using directory = await workplace();
      const faults = await eachFaultOnce(directory.path, names.map(nameOf), {
        clock: 'all',
        kill: [nameOf('db1')],
        pause: 'one',
      });
      const { stdout, stderr, exitCode } = await directory.start(
        'test',
        'register',
        ...flags,
        ...faults,
        '--yes',
      );
      expect(exitCode, `${stderr}\n${stdout}`).toBe(exitCodes.valid);
      expect(await state()).toEqual(before);
      await expectAhead(0);
    });

    it('outlasts a restart of the container, and is undone after its helper was killed', async () => {
      await using directory = await workplace();
      const injection = directory.start('inject', 'clock', nameOf('db1'), ...place, '--yes');
      let said = '';
      injection.stdout.on('data', (text: Buffer) => {
        said += text.toString('utf8');
      });
      await eventually(120_000, async () => (said.includes('injected') ? true : undefined));
      await expectAhead(-30);
      await engine.attempt('restart', (docker) => docker.getContainer(nameOf('db1')).restart({ t: 0 }));
      await expectAhead(-30);
      await engine.attempt('kill the helper', async (docker) => {
        const { Id: id } = await docker.getContainer(nameOf('db1')).inspect();
        await docker.getContainer(helperName({ id })).kill();
      });
      injection.kill('SIGINT');
      await injection;
      await expectAhead(0);
    });
  });

  it('is held by one run, whose faults end when it is killed', { timeout: 600_000 }, async () => {
    await using directory = await workplace();
    const first = directory.start('inject', 'partition', nameOf('db1'), ...place, '--yes');
    let said = '';
    first.stdout.on('data', (text: Buffer) => {
      said += text.toString('utf8');
    });
    await eventually(120_000, async () => (said.includes('injected') ? true : undefined));
    expect(JSON.stringify(await state())).toContain('DROP');
    const second = await directory.start('test', 'register', ...flags, '--yes');
    expect(second.stderr).toContain('another run is testing');
    expect(second.exitCode).toBe(exitCodes.harnessFailure);
    first.kill('SIGKILL');
    await first;
    // The reaper is the last process of the run to exit.
    await expect.poll(() => processesIn(directory.path), { timeout: 120_000 }).toEqual([]);
    expect(await state()).toEqual(before);
  });

  it('can be healed right after kill -9, while the reaper is running', { timeout: 600_000 }, async () => {
    await using directory = await workplace();
    const injection = directory.start('inject', 'partition', nameOf('db1'), ...place, '--yes');
    const rules = async () => (await stateOf(engine, nameOf('db1'))).rules;
    await expect.poll(rules, { timeout: 120_000, interval: 1_000 }).toContain('DROP');
    injection.kill('SIGKILL');
    await injection;
    const { stdout, stderr, exitCode } = await directory.start('heal', ...place);
    expect(exitCode, `${stderr}\n${stdout}`).toBe(0);
    expect(await state()).toEqual(before);
  });

  it.skipIf(process.getuid?.() !== 0)(
    'is healed from another machine when that of the run is gone',
    { timeout: 600_000 },
    async () => {
      await using directory = await workplace();
      const isOff = async () => {
        const look = () => engine.attempt('look', (docker) => docker.getContainer(nameOf('db1')).inspect());
        return (await look()).State.Status === 'exited';
      };
      const power = ['inject', 'power', nameOf('db1'), ...place, '--yes', '--out', 'first'];
      // Its processes end together, as in a machine failure, and are invisible from outside.
      const machine = ['--pid', '--fork', '--kill-child', '--mount-proc', process.execPath];
      const running = execa('unshare', [...machine, scriptPath('harness/cli/main.ts'), ...power], {
        reject: false,
        cwd: directory.path,
      });
      await eventually(120_000, async () => ((await isOff()) ? true : undefined));
      running.kill('SIGKILL');
      await running;
      const heal = (...flags: string[]) => directory.start('heal', '--out', 'second', ...flags);
      const own = ['--env', 'containers', '--label', `${label}=${mark}`];
      const other = await heal('--env', 'containers', '--label', `${label}=another`);
      expect(other.exitCode).toBe(exitCodes.harnessFailure);
      expect((await heal('--dry-run', ...own)).stdout).toContain(`would start ${nameOf('db1')}`);
      expect(await isOff()).toBe(true);
      const healed = await heal(...own);
      expect(healed.stdout, healed.stderr).toContain(`healed the outage of ${nameOf('db1')}`);
      expect(await state()).toEqual(before);
    },
  );
});
