// Measures the throughput of the harness itself. Clients call an in-process store that replies immediately, while faults pause
// its node. Rates are per CPU second, because wall-clock rates depend on other load. Also measures the overhead of --fail-fast
// at the default rate.
//   npm run bench:harness -- --runs 3 --seconds 10

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { storeSystem } from '../../cluster/adapter/store-system.ts';
import { runTest } from '../controller/run-test.ts';
import { parseScriptFlags, reportUsageErrors, wholeFlag } from '../core/process/script-flags.ts';
import { planTest } from '../plan/plan-test.ts';

const flags = {
  runs: { type: 'string', default: '3' },
  seconds: { type: 'string', default: '10' },
  concurrency: { type: 'string', default: '20' },
} as const;

function instantStore() {
  const values = new Map<string, number>();
  return storeSystem({
    name: 'instant',
    start: ({ listen }) => {
      const port = listen['client']?.split(':').at(-1) ?? '';
      return [process.execPath, '-e', `require('node:net').createServer().listen(${port}, '127.0.0.1')`];
    },
    read: async (_, key) => values.get(key),
    write: async (_, key, value) => void values.set(key, value),
  });
}

interface Speed {
  readonly perCpuSecond: number;
  readonly perSecond: number;
}

async function speedOf(seed: number, seconds: number, concurrency: number, out: string): Promise<Speed> {
  /** CPU time in microseconds at the beginning of each stage. */
  const begun: [stage: string, used: number][] = [];
  const stage = (name: string): void => {
    const { user, system } = process.cpuUsage();
    begun.push([name, user + system]);
  };
  const config = {
    workload: 'register',
    system: instantStore(),
    nodes: 1,
    nemesis: ['pause'],
    nemesisIntervalMs: 2_000,
    rate: 1e6,
    concurrency,
    timeLimitMs: seconds * 1_000,
    seed,
    out,
  };
  const { run: finished } = await runTest(planTest(config), { observer: { stage } });
  stage('end');
  const { conclusion, sentence } = finished.verdict;
  // On a busy machine, the faults may come too late.
  if (conclusion !== 'valid') process.stdout.write(`seed ${seed}: ${sentence}\n`);
  const first = begun.findIndex(([name]) => name === 'operations');
  const used = (begun[first + 1]?.[1] ?? Number.NaN) - (begun[first]?.[1] ?? Number.NaN);
  const operations = finished.history.length / 2;
  return {
    perCpuSecond: operations / (used / 1e6),
    perSecond: finished.measures?.achievedRate ?? Number.NaN,
  };
}

/** The share of a core that checking takes during a one-minute run. */
async function checkingShare(workload: string, out: string): Promise<number> {
  const config = { workload, environment: 'sim', nemesis: ['partition'], timeLimitMs: 60_000, seed: 1, out };
  const { run } = await runTest(planTest(config));
  const checker = planTest({ ...config, failFast: true }).liveChecker;
  if (checker === undefined) throw new Error(`${workload} is not checked during a run`);
  const ops = [...run.history];
  const begun = process.cpuUsage();
  for (const op of ops) checker.append(op);
  const { user, system } = process.cpuUsage(begun);
  return ((user + system) * 1_000) / (ops.at(-1)?.time ?? Number.NaN);
}

await reportUsageErrors(async () => {
  const values = parseScriptFlags(process.argv.slice(2), flags);
  const [runs, seconds] = [wholeFlag('runs', values.runs), wholeFlag('seconds', values.seconds)];
  const concurrency = wholeFlag('concurrency', values.concurrency);
  const out = await mkdtemp(join(tmpdir(), 'faultline-bench-'));
  try {
    for (let seed = 1; seed <= runs; seed++) {
      const { perCpuSecond, perSecond } = await speedOf(seed, seconds, concurrency, out);
      const [used, clock] = [perCpuSecond, perSecond].map((rate) => Math.round(rate).toLocaleString('en-US'));
      process.stdout.write(`${used} operations per CPU second, ${clock} per wall-clock second\n`);
    }
    for (const workload of ['register', 'append']) {
      const percent = (100 * (await checkingShare(workload, out))).toFixed(1);
      process.stdout.write(`checking ${workload} during a run: ${percent}% of one CPU\n`);
    }
  } finally {
    await rm(out, { recursive: true, force: true });
  }
});
