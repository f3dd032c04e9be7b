// Every pair of faults against correct stores in the simulator: both faults must take effect, and the verdict must be valid.
// FAULTLINE_LONG=1 runs all pairs; otherwise only some whose faults compete for the same nodes.

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { testsNeed } from '../../../cluster/built-in/scenarios/process-node.fixture.ts';
import { simEnvironment } from '../../../cluster/built-in/simulator/simulated-environment.ts';
import { runTest } from '../../controller/run-test.ts';
import type { EnvironmentProvider } from '../../core/environment.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { faultNames, faultNeeds, minNodesOf } from '../../nemesis/registry.ts';
import type { TestConfig } from '../../plan/config/test-config.ts';
import { planTest } from '../../plan/plan-test.ts';
import { linuxSimulator } from '../../simulator/provider.ts';
import { stopWarmSimulators } from '../../simulator/warm-simulators.ts';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';
import { leaseStore } from './lease-store.fixture.ts';
import { simulateIn } from './warm-simulator.fixture.ts';

const isLong = process.env['FAULTLINE_LONG'] !== undefined;
const timeout = 400_000;

const possibleIn = (environment: EnvironmentProvider): readonly string[] =>
  faultNames.filter((name) => faultNeeds(name).every((need) => environment.never?.(need) === undefined));

function pairsOf(faults: readonly string[]): readonly string[] {
  const pairs = faults.flatMap((first, i) => faults.slice(i + 1).map((second) => `${first},${second}`));
  // The command line rejects these: the two clock faults together, and a fault both with and without a target.
  // It also rejects a storm that has nothing to strike with.
  const isIdleStorm = (pair: string) => /^storm,(?!(partition|pause|kill|power)$)/.test(pair);
  return pairs.filter(
    (pair) => !isIdleStorm(pair) && pair !== 'clock,monotonic' && !/^([\w-]+),\1:/.test(pair),
  );
}

describe('the built-in register', { timeout }, () => {
  const groupFaults = /move-shard|leave-group|stop-group/;
  const faults = possibleIn(simEnvironment({ seed: 1 })).filter((name) => name !== 'upgrade');

  // The sharded register does not support these administration commands.
  const all = pairsOf(faults).filter(
    (pair) => !(groupFaults.test(pair) && /snapshot|transfer|membership/.test(pair)),
  );

  it.each(isLong ? all : ['kill,clock', 'pause,terminate', 'freeze,power'])('%s', async (pair) => {
    await using place = await workplace();
    const config: TestConfig = {
      workload: 'register',
      environment: 'sim',
      nemesis: [pair],
      ...(groupFaults.test(pair) && { groups: 2 }),
      nodes: pair.includes('membership') ? 5 : 3,
      rate: 30,
      // A file is damaged only while all links are healthy.
      timeLimitMs: pair.includes('corrupt') ? 60_000 : 18_000,
      nemesisIntervalMs: 1_500,
      seed: 1,
      out: place.path,
    };
    const { run } = await runTest(planTest(config));
    expect(run.verdict.conclusion, run.verdict.sentence).toBe('valid');
  });
});

const canSimulate = process.platform === 'linux';
if (!canSimulate) process.stderr.write('skipped: adapters are simulated on Linux only\n');

describe.runIf(canSimulate && testsNeed(['go'], 'golang-go'))(
  'a store with two programs per node',
  { timeout },
  () => {
    /** These need administration commands or replicated data. */
    const unsupported = /corrupt|snapshot|transfer|membership|move-shard|leave-group|stop-group/;
    const faults = [
      ...possibleIn(linuxSimulator).filter((name) => !unsupported.test(name)),
      'touch',
      'pause:one/sidecar',
      'kill:one/db',
    ];
    const some = [
      'upgrade,pause:one/sidecar',
      'terminate,pause:one/sidecar',
      'kill,upgrade',
      'kill,clock',
      'pause,monotonic',
      'freeze,touch',
      'pause,disk-full',
    ];
    let place: Workplace;
    beforeAll(async () => {
      place = await leaseStore();
    }, timeout);
    afterAll(async () => {
      await stopWarmSimulators();
      await place[Symbol.asyncDispose]();
    });

    // With a single node, both faults always want the same one.
    const cases = (isLong ? pairsOf(faults) : some).map((pair) => {
      const nodes = Math.max(...pair.split(',').map(minNodesOf));
      return [pair, nodes] as const;
    });
    it.each(cases)('%s with --nodes %i', async (pair, nodes) => {
      const schedule = `--rate 20 --time-limit 10s --nemesis-interval 1s --seed 1 --nemesis ${pair}`;
      const { exitCode, stdout, stderr } = await simulateIn(
        place.path,
        `register --system ./no-leases.mjs --nodes ${nodes} ${schedule}`,
      );
      expect(exitCode, `${stderr}\n${stdout}`).toBe(exitCodes.valid);
    });
  },
);
