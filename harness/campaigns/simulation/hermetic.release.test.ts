// A simulated run depends only on the seed and the store, and a change to the plan leaves everything before it identical.

import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import * as fc from '../../../checkers/fast-check.fixture.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { type SavedConfig, without } from '../../plan/config/saved-config.ts';
import type { RecordedCall } from '../../plan/faults/fault-recording.ts';
import { endingAt, fromTime, invokedFaultCalls, withFaultCalls } from '../../plan/faults/variations.ts';
import { planConfig } from '../../plan/plan-config.ts';
import { readSavedRun } from '../../run-directory/read-run.ts';
import { canSimulate, compileTestBinary, type TestBinary } from '../../simulator/native/simulator.fixture.ts';
import { type StoreSimulation, simulateStore } from './simulate-store.ts';
import { WarmRuns } from './warm-runs.ts';

const isLong = process.env['FAULTLINE_LONG'] === '1';
const timeLimitMs = 5_000;

interface Run {
  readonly directory: string;
  readonly hash: string | undefined;
  readonly wasWarm: boolean | undefined;
  readonly ops: readonly { readonly time: number; readonly process: unknown; readonly value?: unknown }[];
}

const before = ({ ops }: Run, ms: number) => ops.filter(({ time }) => time < ms * nanosPerMs);

describe.skipIf(!canSimulate())('a simulated run', { timeout: 600_000 }, () => {
  let program: TestBinary;
  let config: SavedConfig;
  let base: Run;
  let calls: readonly RecordedCall[];

  /** Copies the store into a directory of its own, and returns the path of its adapter. */
  async function project(name: string, prelude = ''): Promise<string> {
    const directory = join(program.directory, name);
    await mkdir(directory, { recursive: true });
    await copyFile(program.path, join(directory, 'stores'));
    const source = new URL('../../simulator/native/testdata/set-store.mjs', import.meta.url);
    await copyFile(fileURLToPath(source), join(directory, 'set-store.mjs'));
    const adapter = `import make from './set-store.mjs';\nconst store = make('append', 'right');\n${prelude}\nexport default store;`;
    await writeFile(join(directory, 'store.mjs'), adapter);
    return join(directory, 'store.mjs');
  }

  async function run(test: SavedConfig, simulate = simulateStore): Promise<Run> {
    const {
      folder: directory = '',
      facts,
      wasWarm,
    } = await simulate({
      plan: (await planConfig(test)).plan.summary,
      out: join(program.directory, 'runs'),
      directory: program.directory,
      signal: new AbortController().signal,
      onLine: () => {},
    });
    const lines = (await readFile(join(directory, 'history.jsonl'), 'utf8')).trim().split('\n');
    return { directory, wasWarm, hash: facts?.hash, ops: lines.map((line) => JSON.parse(line)) };
  }

  function expectSame({ hash, ops }: Run): void {
    expect(ops).toEqual(base.ops);
    expect(hash).toBe(base.hash);
  }

  beforeAll(async () => {
    program = await compileTestBinary('stores');
    config = {
      workload: 'set',
      environment: 'sim',
      system: await project('a'),
      nodes: 2,
      // With a target, `clock` tests no lease, whose pause would take most of the time.
      nemesis: ['pause', 'power', 'clock:one'],
      rate: 40,
      opTimeoutMs: 300,
      finalTimeoutMs: 1_000,
      timeLimitMs,
      seed: 5,
    };
    base = await run(config);
    calls = invokedFaultCalls((await readSavedRun(base.directory)).history);
    expect(calls.length).toBeGreaterThan(8);
    expect(base.ops.length).toBeGreaterThan(200);
  }, 600_000);
  afterAll(() => program[Symbol.asyncDispose]());

  it('is the same in another directory, with an adapter that computes, allocates, reads files and sets timers', {
    tags: 'sample',
  }, async () => {
    const busy = `
      import { execFileSync } from 'node:child_process';
      import { readFile, writeFile } from 'node:fs/promises';
      let garbage = [];
      if (process.env.FAULTLINE_SIMULATION !== undefined) {
        execFileSync('true');
        await writeFile(process.env.FAULTLINE_SIMULATION + '/scratch', '', { flush: true });
        setInterval(() => void readFile(import.meta.filename), 37).unref();
      }
      const { add } = store.objects.set;
      store.objects.set.add = (...args) => {
        garbage = Array.from({ length: 20000 }, (_, i) => ({ i, at: i % 1000 === 0 && Date.now() }));
        return add(...args);
      };`;
    expectSame(await run({ ...config, system: await project('a/much/longer/path', busy) }));
  });

  const short = (): SavedConfig => ({ ...config, timeLimitMs: 1_500, rate: 10 });

  const withRerun = (warm: WarmRuns) => async (simulation: StoreSimulation) => {
    const first = await warm.simulate(program.directory, simulation);
    return (await first.rerun?.(simulation)) ?? first;
  };

  it('is the same with a warm controller', async () => {
    await using warm = new WarmRuns();
    const simulate = withRerun(warm);
    await run({ ...short(), seed: 1 }, simulate);
    await run({ ...short(), seed: 2 }, simulate);
    const third = await run(config, simulate);
    expect(third.wasWarm).toBe(true);
    expectSame(third);
  });

  it('is cold once an adapter turns out to keep state between runs', async () => {
    const stateful = `
      globalThis.loads = (globalThis.loads ?? 0) + 1;
      const { connect } = store;
      store.connect = async (node) => {
        await new Promise((resolve) => setTimeout(resolve, globalThis.loads));
        return connect(node);
      };`;
    const test = { ...short(), system: await project('stateful', stateful) };
    await using warm = new WarmRuns();
    const simulate = withRerun(warm);
    const runs = [await run(test, simulate), await run(test, simulate), await run(test, simulate)];
    expect([...new Set(runs.map(({ hash }) => hash))]).toEqual([expect.any(String)]);
    expect(runs.map(({ wasWarm }) => wasWarm)).toEqual([false, undefined, undefined]);
  });

  it('is the same with its own faults', async () => {
    expectSame(await run({ ...without(config, 'nemesis', 'timeLimitMs', 'seed'), faults: base.directory }));
  });

  it('is extended by a longer time limit', { tags: 'sample' }, async () => {
    const longer = await run({ ...config, timeLimitMs: timeLimitMs + 2_000 });
    expect(before(longer, timeLimitMs)).toEqual(before(base, timeLimitMs));
    expect(longer.ops.length).toBeGreaterThan(base.ops.length);
  });

  const changes: Readonly<Record<string, (atMs: number) => SavedConfig>> = {
    'dropping faults': (atMs) =>
      withFaultCalls(
        config,
        calls.filter((call) => call.atMs < atMs),
      ),
    'ending the main phase': (atMs) => endingAt(config, atMs),
    'stopping clients': (atMs) => ({ ...config, stopClients: [fromTime(0, atMs), fromTime(3, atMs)] }),
    reseeding: (atMs) => ({ ...config, reseed: [fromTime(atMs, atMs)] }),
  };

  it.each(Object.entries(changes))(
    'keeps its history before %s, and changes after',
    async (_, change) =>
      await fc.assert(
        fc.property(fc.noBias(fc.integer({ min: 1_200, max: 3_500 })), async (atMs) => {
          const varied = await run(change(atMs));
          expect(before(varied, atMs)).toEqual(before(base, atMs));
          expect(before(varied, timeLimitMs)).not.toEqual(before(base, timeLimitMs));
        }),
        { numRuns: isLong ? 20 : 1, endOnFailure: true },
      ),
  );

  it('makes no calls on stopped clients until the final reads', async () => {
    const varied = await run({ ...config, stopClients: ['1', '2@0s', '3'] });
    const threads = before(varied, timeLimitMs).flatMap(({ process }) =>
      typeof process === 'number' ? [process % 4] : [],
    );
    expect(new Set(threads)).toEqual(new Set([0]));
  });
});
