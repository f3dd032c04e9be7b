// Mishaps in the middle of a fault: the controller gets a signal, or someone removes a container. Nothing may be left behind.

import { execa } from 'execa';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Json } from '../../../checkers/json.ts';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { processesIn, workplace } from './compiled-tool.fixture.ts';
import { runsIn, thingsOf } from './docker-runs.fixture.ts';
import { eachFaultOnce } from './real-time.fixture.ts';
import { runningContainers } from './running-containers.fixture.ts';

const out = 'runs';
const skewSeconds = 600;
/** Longer than a test may take, so that the fault is in effect when the mishap happens. */
const holdMs = 3_600_000;

const exitCodeAfter = { SIGINT: exitCodes.interrupted, SIGTERM: exitCodes.terminated, SIGKILL: undefined };
const targets = { partition: 'one', clock: { targets: 'all', byMs: skewSeconds * 1_000 } };

const signalsDuringFaults = (['SIGINT', 'SIGTERM', 'SIGKILL'] as const).flatMap((signal) =>
  (['partition', 'clock'] as const).map((fault) => [signal, fault] as const),
);

await describeDocker('mishaps', (engine) => {
  /** Starts a test, and resolves when its only fault is in effect. */
  async function startFault(flags: readonly string[], nodes: readonly string[], fault: Record<string, Json>) {
    const place = await workplace();
    const faults = await eachFaultOnce(place.path, nodes, fault, holdMs);
    const controller = place.start('test', 'register', ...flags, ...faults, '--out', out);
    /** The reaper is the last process of a run to exit. */
    const ended = async () => {
      const result = await controller;
      await expect.poll(() => processesIn(place.path), { timeout: 180_000, interval: 500 }).toEqual([]);
      return result;
    };
    onTestFinished(async () => {
      controller.kill('SIGKILL');
      await ended();
      await place[Symbol.asyncDispose]();
    }, 300_000);
    const { runOf, whileOperating } = runsIn(place, engine);
    await whileOperating(out);
    const run = await runOf(out);
    return { controller, ended, things: () => thingsOf(engine, run) };
  }

  async function expectRemovalBlamed(container: string, test: Awaited<ReturnType<typeof startFault>>) {
    await execa('docker', ['rm', '-f', container]);
    const { stdout, exitCode } = await test.ended();
    expect(stdout).toMatch(/^HARNESS FAILURE: /);
    expect(stdout).toContain(`the container ${container} was removed from outside Faultline`);
    expect(exitCode).toBe(exitCodes.harnessFailure);
    expect(await test.things()).toEqual([]);
  }

  describe('with --env docker', () => {
    const start = (fault: Record<string, Json>) =>
      startFault(['--env', 'docker', '--rate', '20'], ['n1', 'n2'], fault);

    it.each(signalsDuringFaults)('%s during %s leaves nothing behind', async (signal, fault) => {
      const { controller, ended, things } = await start({ [fault]: targets[fault] });
      expect(await things()).not.toEqual([]);
      controller.kill(signal);
      const { stdout, stderr, exitCode } = await ended();
      expect(exitCode, `${stderr}\n${stdout}`).toBe(exitCodeAfter[signal]);
      expect(await things()).toEqual([]);
    });

    it.each(['partition', 'kill', 'pause'])('a removal during %s is a harness failure', async (fault) => {
      const test = await start({ [fault]: fault === 'partition' ? 'one' : ['n1'] });
      const container = (await test.things()).find((name) => name.endsWith('-n1')) ?? '';
      await expectRemovalBlamed(container.slice(1), test);
    });
  });

  describe('with running containers', () => {
    const names = ['db1', 'db2'];

    async function startCluster() {
      const cluster = runningContainers(engine, names);
      onTestFinished(cluster.remove, 120_000);
      await cluster.start();
      const start = (fault: Record<string, Json>) =>
        startFault([...cluster.flags, '--yes'], names.map(cluster.nameOf), fault);
      return { cluster, start };
    }

    it.each(signalsDuringFaults)('%s during %s leaves nothing behind', async (signal, fault) => {
      const { cluster, start } = await startCluster();
      const before = await cluster.state();
      const { controller, ended, things } = await start({ [fault]: targets[fault] });
      if (fault === 'clock') await expect.poll(cluster.aheadSeconds).toBe(skewSeconds);
      else expect(JSON.stringify(await cluster.state())).toContain('DROP');
      controller.kill(signal);
      const { stdout, stderr, exitCode } = await ended();
      expect(exitCode, `${stderr}\n${stdout}`).toBe(exitCodeAfter[signal]);
      expect(await cluster.state()).toEqual(before);
      await expect.poll(cluster.aheadSeconds).toBe(0);
      expect(await things()).toEqual([]);
    });

    it.each(['partition', 'kill', 'pause'])('a removal during %s is a harness failure', async (fault) => {
      const { cluster, start } = await startCluster();
      const container = cluster.nameOf('db1');
      await expectRemovalBlamed(
        container,
        await start({ [fault]: fault === 'partition' ? 'one' : [container] }),
      );
    });
  });
});
