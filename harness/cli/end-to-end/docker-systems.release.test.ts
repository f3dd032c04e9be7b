// Tests third-party systems in containers against their known verdicts. Both valid and invalid systems are included, because
// a harness that always passes proves nothing. FAULTLINE_LONG=1 runs all of them, every night and before a release; the first run installs their packages.

import { afterAll, beforeAll, expect, it } from 'vitest';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { ensureImage } from '../../../docker/images/image.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';
import { eachFaultOnce, patient, threeNodes } from './real-time.fixture.ts';

interface Expected {
  readonly system: string;
  /** Default: register. */
  readonly workload?: string;
  readonly isNightly?: true;
  readonly nodes: string;
  readonly nemesis: string;
  readonly code: number;
  readonly sentence: RegExp;
  /** Default: those below. */
  readonly flags?: readonly string[];
}

/** Long enough for a node to notice that it is cut off. */
const slowPartitions = ['--time-limit', '60s', '--nemesis-interval', '15s', '--rate', '100'];

/** The titles of violations that an old value can cause. Which of them a system shows first differs from run to run. */
const fromOldValue = [
  'lost write',
  'missing write',
  'lost delete',
  'missing delete',
  'stale read',
  'reads going backwards',
  'reads disagree',
  'two successful cas from one value',
  'spurious cas failure',
  'wrong in every order',
  'no valid order',
];
const oldValue = new RegExp(`^INVALID: .*(?:${fromOldValue.join('|')}) on key `);

/** Keep in sync with docs/reference/systems.md#expected-results, which also lists violations that show only in some runs. */
const expected: readonly Expected[] = [
  {
    system: 'etcd',
    nodes: '3',
    nemesis: 'partition,kill,pause',
    code: exitCodes.valid,
    sentence: /^VALID: .* is linearizable.*^Raft: [1-9].* commits checked; all [\d,]+ messages understood/ms,
  },
  {
    system: 'etcd-serializable',
    nodes: '3',
    nemesis: 'partition',
    code: exitCodes.violation,
    sentence: oldValue,
  },
  {
    system: 'redis-sentinel',
    nodes: '3',
    nemesis: 'partition',
    code: exitCodes.violation,
    sentence: oldValue,
  },
  {
    system: 'redis',
    isNightly: true,
    nodes: '1',
    nemesis: 'kill',
    flags: ['--time-limit', '20s', '--nemesis-interval', '3s'],
    code: exitCodes.valid,
    sentence: /^VALID: .* is linearizable/,
  },
  {
    system: 'redis-everysec',
    workload: 'set',
    isNightly: true,
    nodes: '1',
    nemesis: 'power',
    code: exitCodes.violation,
    sentence: /^INVALID: lost element /,
  },
  {
    system: 'etcd',
    workload: 'set',
    isNightly: true,
    nodes: '3',
    nemesis: 'power',
    code: exitCodes.valid,
    sentence: /^VALID: /,
  },
  {
    system: 'zookeeper',
    isNightly: true,
    nodes: '3',
    nemesis: 'partition',
    code: exitCodes.violation,
    sentence: oldValue,
  },
  {
    system: 'zookeeper-sync',
    isNightly: true,
    nodes: '3',
    nemesis: 'partition,kill',
    // Its programs start slowly.
    flags: ['--time-limit', '60s', '--nemesis-interval', '12s'],
    code: exitCodes.valid,
    sentence: /^VALID: .* is linearizable/,
  },
  {
    system: 'postgres',
    isNightly: true,
    nodes: '3',
    nemesis: 'none',
    code: exitCodes.violation,
    sentence: oldValue,
  },
  {
    system: 'postgres',
    isNightly: true,
    nodes: '1',
    nemesis: 'kill',
    code: exitCodes.valid,
    sentence: /^VALID: .* is linearizable/,
  },
  {
    system: 'nats',
    nodes: '3',
    nemesis: 'none',
    code: exitCodes.violation,
    // Which of its wrong answers comes first differs from run to run.
    sentence: /^INVALID: .* on key /,
  },
  {
    system: 'rabbitmq',
    workload: 'queue',
    isNightly: true,
    nodes: '3',
    nemesis: 'partition',
    flags: slowPartitions,
    code: exitCodes.violation,
    sentence: /^INVALID: lost element /,
  },
  {
    system: 'rabbitmq-quorum',
    workload: 'queue',
    isNightly: true,
    nodes: '3',
    nemesis: 'partition',
    flags: slowPartitions,
    code: exitCodes.valid,
    sentence: /^VALID: /,
  },
  {
    system: 'redis-sentinel',
    workload: 'set',
    isNightly: true,
    nodes: '3',
    nemesis: 'partition',
    flags: ['--time-limit', '60s'],
    code: exitCodes.violation,
    sentence: /^INVALID: lost element /,
  },
  {
    system: 'mariadb',
    workload: 'bank',
    isNightly: true,
    nodes: '1',
    nemesis: 'none',
    flags: ['--time-limit', '10s'],
    code: exitCodes.violation,
    sentence: /^INVALID: wrong total: /,
  },
  {
    system: 'mariadb-locks',
    workload: 'bank',
    isNightly: true,
    nodes: '1',
    nemesis: 'kill',
    code: exitCodes.valid,
    sentence: /^VALID: /,
  },
  {
    system: 'etcd-txn',
    workload: 'append',
    isNightly: true,
    nodes: '3',
    nemesis: 'partition',
    code: exitCodes.valid,
    sentence: /^VALID: .* strict serializable/,
  },
  {
    system: 'etcd-txn-snapshots',
    workload: 'append',
    isNightly: true,
    nodes: '3',
    nemesis: 'none',
    code: exitCodes.violation,
    sentence: /^INVALID: .*write skew \(G2-item\)/,
  },
  {
    system: 'galera',
    workload: 'append',
    isNightly: true,
    nodes: '3',
    nemesis: 'none',
    // Without --fail-fast, which may stop at a weaker anomaly.
    flags: ['--time-limit', '30s'],
    code: exitCodes.violation,
    sentence: /^INVALID: .*lost update \(G-single\)/,
  },
  {
    system: 'redis',
    workload: 'append',
    isNightly: true,
    nodes: '1',
    nemesis: 'kill',
    code: exitCodes.valid,
    sentence: /^VALID: .* strict serializable/,
  },
  {
    system: 'nats',
    workload: 'log',
    isNightly: true,
    nodes: '3',
    nemesis: 'partition,kill',
    code: exitCodes.valid,
    sentence: /^VALID: /,
  },
  {
    system: 'etcd-lock',
    workload: 'lock',
    isNightly: true,
    nodes: '3',
    nemesis: 'none',
    code: exitCodes.violation,
    sentence: /^INVALID: two holders of one lock /,
  },
  {
    system: 'etcd-lock',
    workload: 'fencing',
    isNightly: true,
    nodes: '3',
    nemesis: 'pause',
    code: exitCodes.valid,
    sentence: /^VALID: /,
  },
  {
    system: 'etcd',
    isNightly: true,
    nodes: '3',
    nemesis: 'corrupt',
    code: exitCodes.valid,
    sentence: /^VALID: .* is linearizable/,
  },
  {
    system: 'etcd-lock-forever',
    workload: 'lock',
    isNightly: true,
    nodes: '3',
    nemesis: 'pause',
    code: exitCodes.valid,
    sentence: /^VALID: /,
  },
];

await describeDocker('real systems in Docker', (engine) => {
  let place: Workplace;

  beforeAll(async () => {
    place = await workplace();
    const packages = [['etcd-server'], ['redis-server', 'redis-sentinel']];
    for (const software of [
      'register' as const,
      ...packages.map((names) => ({ packages: names, debian: 12 as const })),
    ]) {
      await ensureImage(engine, { software, note: () => {}, signal: new AbortController().signal });
    }
  }, 600_000);
  afterAll(() => place[Symbol.asyncDispose]());

  const run = async ({ system, workload = 'register', nodes, nemesis, code, flags, isNightly }: Expected) => {
    const test = ['test', workload, '--env', 'docker', '--system', system, '--nodes', nodes];
    if (code === exitCodes.valid && !isNightly) {
      const targets = Object.fromEntries(nemesis.split(',').map((fault) => [fault, 'one']));
      return place.start(...test, '--rate', '60', ...(await eachFaultOnce(place.path, threeNodes, targets)));
    }
    // The run of an incorrect system ends at its first violation, so that a long limit costs nothing.
    const end =
      code === exitCodes.violation
        ? ['--time-limit', '8m', '--warm-up', '2s', '--fail-fast']
        : ['--time-limit', '30s', '--rate', '60'];
    return place.start(...test, '--nemesis', nemesis, ...patient, ...(flags ?? end));
  };

  for (const row of expected) {
    const { system, workload = 'register', nodes, nemesis, code, sentence, isNightly = false } = row;
    const title = `${workload} on ${system} with ${nodes} nodes under ${nemesis} exits ${code}`;
    it.skipIf(isNightly && process.env['FAULTLINE_LONG'] !== '1')(title, { timeout: 900_000 }, async () => {
      const { exitCode, stdout, stderr } = await run(row);
      expect({ exitCode, stdout, stderr: exitCode === code ? '' : stderr }).toMatchObject({ exitCode: code });
      expect(stdout).toMatch(sentence);
    });
  }
});
