// Complete test runs in virtual time, in memory.

import { describe, expect, it } from 'vitest';
import { formatOp } from '../../../checkers/history/json-lines/operation-json.ts';
import { isDeletableKey } from '../../../checkers/objects/register/deleted-keys.ts';
import { runInMemory } from '../../../harness/campaigns/fuzz/register/trial/run-trial.ts';
import type { RunOptions } from '../../../harness/controller/state/run-state.ts';
import type { TestPlan } from '../../../harness/controller/state/test-plan.ts';
import type { EnvironmentProvider, Grudge } from '../../../harness/core/environment.ts';
import type { TestConfig } from '../../../harness/plan/config/test-config.ts';
import { planTest } from '../../../harness/plan/plan-test.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { type SimOptions, simEnvironment } from './simulated-environment.ts';
import { simTime } from './simulated-time.ts';
import type { Machine, Program } from './world/machine.ts';
import { StuckError } from './world/virtual-time.ts';
import { World } from './world/world.ts';

const seed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 7);

function planOf(config: Partial<TestConfig>, options: Partial<SimOptions> = {}): TestPlan {
  const wanted = { nodes: 3, rate: 100, timeLimitMs: 2_000, nemesis: ['none'], seed, ...config };
  const plan = planTest({ workload: 'register', environment: 'sim', ...wanted });
  return { ...plan, environment: simEnvironment({ seed: wanted.seed, ...options }) };
}

async function recorded(plan: TestPlan, options: RunOptions = {}): Promise<{ run: TestRun; text: string }> {
  const lines: string[] = [];
  const observer = { op: (op: Parameters<typeof formatOp>[0]) => void lines.push(formatOp(op)) };
  const run = await runInMemory(plan, { observer, ...options });
  return { run, text: lines.join('\n') };
}

describe(`a simulated run (FAULTLINE_TEST_SEED=${seed})`, { timeout: 120_000 }, () => {
  it('is the same for the same seed, and differs for another', async () => {
    const config = { nemesis: ['partition', 'kill', 'pause', 'clock'] };
    const first = await recorded(planOf(config));
    const second = await recorded(planOf(config));
    expect(second.text).toBe(first.text);
    expect(second.run.result).toEqual(first.run.result);
    expect(first.run.verdict.conclusion).toMatch(/^(valid|unknown)$/);
    expect(first.run.history.length).toBeGreaterThan(200);
    expect((await recorded(planOf({ ...config, seed: seed + 1 }))).text).not.toBe(first.text);
  });

  it.each([
    [['partition', 'reset', 'slow', 'delay', 'loss', 'duplicate', 'reorder']],
    [['freeze', 'power', 'terminate', 'crash-loop', 'disk-full', 'disk-read-only', 'monotonic']],
    [['membership', 'transfer']],
  ])('under %j finds no error, neither in the register nor in the harness', async (nemesis) => {
    const { run } = await recorded(planOf({ nemesis, timeLimitMs: 4_000 }));
    expect(run.problems).toEqual([]);
    expect(run.verdict.conclusion, run.verdict.sentence).toMatch(/^(valid|unknown)$/);
    const happened = new Set<string>();
    for (let i = 0; i < run.history.length; i++) if (run.history.isNemesis(i)) happened.add(run.history.f(i));
    expect(happened.size).toBeGreaterThan(nemesis.length);
  });

  it.each([
    [3, 10],
    [1, 1],
  ])('with %i nodes and damaged data does not blame the register', async (nodes, unlucky) => {
    const config = { nodes, nemesis: ['corrupt', 'kill'], nemesisIntervalMs: 500, timeLimitMs: 6_000 };
    const { run } = await recorded(planOf({ ...config, seed: unlucky }));
    expect(run.verdict.sentence).toMatch(/^VALID/);
  });

  it.each([
    ['register', 'local-read'],
    ['bank', 'early-conditions'],
  ])('of the workload %s finds the mutant %s', async (workload, mutant) => {
    const { run } = await recorded(planOf({ workload, mutant, seed: 1, timeLimitMs: 6_000 }));
    expect(run.verdict.sentence).toContain(`INVALID [mutant ${mutant}]`);
  });

  it('finds the mutant stale-read with each of ten seeds', async () => {
    const size = { nodes: 5, rate: 30, timeLimitMs: 10_000 };
    const config = { ...size, mutant: 'stale-read', nemesis: ['partition', 'kill', 'clock'], failFast: true };
    for (let each = 1; each <= 10; each++) {
      const { run } = await recorded(planOf({ ...config, seed: each }));
      expect(run.verdict.sentence).toMatch(/^INVALID \[mutant stale-read\]: stale read/);
    }
  });

  it.each(['register', 'register-lease'])('of the system %s deletes keys, and is valid', async (system) => {
    const { run } = await recorded(planOf({ system }));
    expect(run.verdict.sentence).toMatch(/^VALID/);
    const deletes = run.history.opsWhere(({ type, f }) => type === 'ok' && f === 'delete');
    expect(new Set(deletes.map(({ key }) => isDeletableKey(key)))).toEqual(new Set([true, false]));
  });

  it('asks the environment to cut off clients and to keep the cluster', async () => {
    const asked: string[] = [];
    const sim = simEnvironment({ seed });
    const environment: EnvironmentProvider = {
      name: 'sim that can do more',
      async up(options) {
        const up = await sim.up(options);
        const cut = up.net.cut.bind(up.net);
        Object.assign(up.net, {
          cut(grudge: Grudge, clients: readonly string[] = []) {
            if (clients.length > 0) asked.push('cut clients');
            return cut(grudge);
          },
        });
        const keep = async () => {
          asked.push('keep');
          return [];
        };
        return Object.assign(up, { lacks: () => undefined, keep });
      },
    };
    const config = { workload: 'register', environment, nodes: 3, rate: 50, timeLimitMs: 2_000, seed };
    await runInMemory(planTest({ ...config, nemesis: ['partition'], cutClients: true, keep: true }));
    expect(new Set(asked)).toEqual(new Set(['cut clients', 'keep']));
  });

  it('reports a crash', async () => {
    const machines: Machine[] = [];
    const plan = planOf({}, { onWorld: (world) => machines.push(...world.machines) });
    const { run } = await recorded(plan, {
      observer: {
        op: ({ index }) => {
          const [machine] = machines;
          if (index === 200 && machine !== undefined) machine.disk.syncFailure = 'EIO: the disk is broken';
        },
      },
    });
    expect(run.verdict.conclusion).toBe('violation');
    expect(run.verdict.sentence).toMatch(/n1 crashed with exit code 1: fatal: .*EIO/);
  });

  it('that is interrupted heals its faults, has a partial verdict, and ends', async () => {
    const wish = new AbortController();
    const observer = {
      op: ({ index }: { index: number }) => {
        if (index === 200) wish.abort();
      },
    };
    const run = await runInMemory(planOf({ nemesis: ['partition'] }), { observer, signal: wish.signal });
    expect(run.verdict).toMatchObject({ conclusion: 'interrupted', partial: true });
    expect(run.problems).toEqual([]);
  });

  it('that is interrupted during its start does not count as a failed start', async () => {
    const idle: Program = () => {};
    const programs = { 'cluster/built-in/server/main.ts': () => idle };
    const wish = new AbortController();
    const observer = {
      stage: (name: string) => {
        if (name === 'system up') wish.abort();
      },
    };
    const run = await runInMemory(planOf({}, { programs }), { observer, signal: wish.signal });
    expect(run.verdict).toMatchObject({ conclusion: 'interrupted', partial: true });
    expect(run.problems).toEqual([]);
  });

  it('of a program that never serves fails during setup, without a real delay', async () => {
    const idle: Program = () => {};
    const programs = { 'cluster/built-in/server/main.ts': () => idle };
    const { run } = await recorded(planOf({}, { programs }));
    expect(run.verdict.conclusion).toBe('harness-failure');
    expect(run.verdict.sentence).toMatch(/^HARNESS FAILURE.*: n\d was not ready within 60 s/);
    expect(run.stages.find(({ stage }) => stage === 'system up')?.ms).toBeGreaterThanOrEqual(60_000);
  });
});

describe('the time of a simulated run', () => {
  it('ends when it waits for something that can never happen', async () => {
    const time = simTime(new World({ seed, nodes: ['n1'], ports: [] }));
    await expect(time.drive(() => new Promise(() => {}))).rejects.toThrow(StuckError);
  });

  it('passes exactly as long as a wait lasts, and a wait can end early', async () => {
    const time = simTime(new World({ seed, nodes: ['n1'], ports: [] }));
    const end = new AbortController();
    await time.drive(async () => {
      await time.sleep(1_500.0004);
      expect(time.now()).toBe(1_500_001_000);
      const late = time.timeout(500);
      await Promise.all([time.sleep(1e12, end.signal), time.sleep(400).then(() => end.abort())]);
      expect(time.now()).toBe(1_900_001_000);
      expect(late.aborted).toBe(false);
      await time.sleep(100);
      expect(late.aborted).toBe(true);
      expect(late.reason).toMatchObject({ name: 'TimeoutError' });
      await time.sleep(5, AbortSignal.abort());
      expect(time.now()).toBe(2_000_001_000);
    });
  });
});
