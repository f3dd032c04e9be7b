// Every flag of `faultline test`, from the command line through the plan to what environments, programs and clients are given.

import { expect, it } from 'vitest';
import type { Command, Environment, Node } from '../../core/environment.ts';
import type { Stream } from '../../core/random.ts';
import type { System } from '../../core/system.ts';
import { invocations, simulate } from '../../generator/simulate.ts';
import { planOutages } from '../../nemesis/outages.ts';
import { dockerOptions } from '../environments.ts';
import { planConfig } from '../plan-config.ts';
import { configFromFlags } from '../settings/config-flags.ts';
import { parseArgs } from './parse-args.ts';
import { type TestArguments, type testOptions, testSyntax } from './test-options.ts';

function parsed(line: string): TestArguments {
  return parseArgs(testSyntax, ['register', ...line.split(' ').filter((word) => word !== '')]);
}

/** What a run with these flags would do. */
async function planned(line: string) {
  const config = configFromFlags(parsed(line));
  const { plan } = await planConfig(config);
  const { concurrency } = plan.summary;
  const calls = invocations(simulate(plan.workload.generator, { maxOps: 400, threads: concurrency }));
  // Other keys last for the whole run, with values of their own.
  const ofFirstKey = calls.filter(({ key }) => key === 'k1');
  const numbers = ofFirstKey.flatMap(({ value }) => (typeof value === 'number' ? [value] : []));
  return {
    ...plan,
    docker: dockerOptions(config),
    flagsOfNodes: await startedWith(plan.system),
    highestValue: Math.max(...numbers),
    opsOnFirstKey: ofFirstKey.length,
    rereadsFirstKey:
      calls.findLastIndex(({ key }) => key === 'k1') > calls.findIndex(({ key }) => key === 'k3'),
  };
}

async function startedWith(system: System) {
  const commands: Command[] = [];
  const at = () => ({ host: 'h', port: 1 });
  const node = {
    name: 'n1',
    dataDirectory: '/d',
    logFiles: [],
    listen: at,
    endpoint: at,
    peer: at,
    argvOf: () => ['node'],
  };
  const whole = { ...node, start: async (command: Command) => void commands.push(command) };
  await system.start(whole as unknown as Node, [whole as unknown as Node]);
  return commands.flatMap(({ argv }) => argv);
}

type Row = readonly [line: string, expected: object];
const elsewhere = 'not a part of the plan';
/** The setting has the name of the flag. */
const place = 'where a running cluster is';
const withProgram = 'in maelstrom-program.test.ts';
const ofStores = 'in plan-config.test.ts';
const ofActions = 'in plan-actions.slow.test.ts';

const flags: Readonly<
  Record<
    keyof typeof testOptions,
    Row | typeof elsewhere | typeof place | typeof withProgram | typeof ofStores | typeof ofActions
  >
> = {
  nodes: ['--nodes a1,b2,c3', { summary: { nodes: ['a1', 'b2', 'c3'] } }],
  nemesis: [
    '--nemesis kill:leader,delay,partition:n1+n2,kill:n3',
    {
      faults: ['partition', 'delay', 'kill'],
      faultTargets: {
        kill: ['primaries', ['n3']],
        partition: [
          [
            ['n1', 'n2'],
            ['n3', 'n4', 'n5'],
          ],
        ],
      },
    },
  ],
  'max-outage': ['--max-outage 40s', { maxOutageMs: 40_000 }],
  'nemesis-interval': ['--nemesis-interval 1500ms', { nemesisIntervalMs: 1_500 }],
  'time-limit': ['--time-limit 2m', { summary: { timeLimitMs: 120_000 }, nemesisIntervalMs: 10_000 }],
  'warm-up': ['--warm-up 3s', { warmUpMs: 3_000 }],
  rate: ['--rate 7', { summary: { rate: 7 } }],
  concurrency: ['--concurrency 3n', { summary: { concurrency: 15 } }],
  values: ['--values small --seed 1', { highestValue: 4 }],
  'ops-per-key': [
    '--ops-per-key 10 --concurrency 5',
    { opsOnFirstKey: expect.closeTo(10, -1), rereadsFirstKey: false },
  ],
  'reread-keys': ['--reread-keys --ops-per-key 10 --concurrency 5 --seed 1', { rereadsFirstKey: true }],
  'skip-calls': ['--skip-calls cas', { summary: { required: ['read', 'write'] } }],
  'keep-connections': ofStores,
  'follow-leader': ofStores,
  seed: ['--seed 5', { summary: { seed: 5 } }],
  env: ['--env sim', { environment: { name: 'sim' } }],
  system: ['--system register-stale', { system: { name: 'register-stale' } }],
  engines: ['--env docker --engines ssh://a,ssh://b', { docker: { engines: ['ssh://a', 'ssh://b'] } }],
  bin: withProgram,
  latency: withProgram,
  topology: withProgram,
  raft: withProgram,
  label: place,
  namespace: place,
  context: place,
  'compose-file': place,
  project: place,
  service: place,
  process: place,
  'start-command': place,
  'stop-command': place,
  'ssh-config': place,
  'client-port': place,
  yes: elsewhere,
  keep: ['--env docker --keep', { keep: true, docker: { keep: true } }],
  'large-value-bytes': [
    '--env docker --system etcd --large-value-bytes 70000',
    { summary: { largeValueBytes: 70_000 } },
  ],
  'avoid-refusals': ['--avoid-refusals', { avoidRefusals: true }],
  'wait-for-resume': ['--wait-for-resume', { waitForResume: true }],
  'first-start-loss': [
    '--env sim --nemesis power --first-start-loss',
    { summary: expect.not.objectContaining({ durableStart: true }) },
  ],
  'strict-exits': ['--strict-exits', { summary: { strictExits: true } }],
  'cut-clients': ['--env docker --cut-clients', { cutClients: true }],
  image: [
    '--system etcd --image etcd:3.6',
    { environment: { name: 'docker' }, system: { software: { images: ['etcd:3.6'] } } },
  ],
  'base-image': ['--env docker --base-image x', { docker: { baseImage: 'x' } }],
  'node-memory': ['--env docker --node-memory 100', { docker: { memoryMiB: 100 } }],
  settings: ['--env sim --system etcd --settings snapshotEntries=7', { settings: { snapshotEntries: 7 } }],
  'fault-calls': [
    '--nemesis kill --fault-calls [[9,"kill","one"]]',
    { script: { replaces: 'timed faults' } },
  ],
  'stop-clients': [
    '--stop-clients 1@2s,3',
    {
      stopped: {
        threads: new Map([
          [1, 2_000],
          [3, 0],
        ]),
      },
    },
  ],
  'stop-keys': ['--stop-keys k1@5ms', { stopped: { keys: new Map([['k1', 5]]) } }],
  reseed: ['--env sim --system etcd --reseed 7@1s', { reseeds: [{ seed: 7, atMs: 1_000 }] }],
  'failover-timeout': ['--failover-timeout 1m', { failoverTimeoutMs: 60_000 }],
  faultline: ['--faultline 0.8', { summary: { config: { faultline: '0.8' } } }],
  without: ['--without laps', { summary: { turnedOff: ['laps'] } }],
  overtime: ['--overtime 2s', { overtimeMs: 2_000 }],
  'continue-after': ['--continue-after ["a,b"]', { continueAfter: ['a,b'] }],
  'kill-at-end': ['--kill-at-end', { killAtEnd: true }],
  'stop-on-crash': ['--stop-on-crash', { stopOnCrash: true }],
  'fail-fast': ['--fail-fast', { failFast: true, liveChecker: expect.anything() }],
  consistency: [
    '--consistency sequential',
    { summary: { checker: { checker: 'consistency', level: 'sequential' } } },
  ],
  'at-most': [
    '--at-most messages=30,median=0.4s,highest=600ms,failed=5%',
    { summary: { costLimits: { messages: 30, medianMs: 400, highestMs: 600, failed: 0.05 } } },
  ],
  mutant: ['--mutant stale-read', { flagsOfNodes: expect.arrayContaining(['--mutant=stale-read']) }],
  'snapshot-every': [
    '--snapshot-every 50',
    { flagsOfNodes: expect.arrayContaining(['--snapshot-every=50', '--keep-entries=5']) },
  ],
  groups: ['--groups 4', { flagsOfNodes: expect.arrayContaining(['--groups=4']) }],
  'op-timeout': ['--op-timeout 700ms', { summary: { opTimeoutMs: 700 } }],
  'start-timeout': ['--start-timeout 3m', { setUpMs: 180_000 }],
  'recovery-timeout': ['--recovery-timeout 2m', { recovery: { timeoutMs: 120_000 } }],
  'extra-laps': ['--extra-laps 6', { extraLaps: 6 }],
  'background-errors': ['--background-errors ["busy"]', { summary: { backgroundErrors: ['busy'] } }],
  'final-timeout': ['--final-timeout 2m', { finalMs: 120_000 }],
  'quiet-time': ofActions,
  out: ['--out x', { directory: 'x' }],
  verbose: elsewhere,
  faults: elsewhere,
  repeat: elsewhere,
  'time-budget': ['--time-budget 40s', { checkTimeoutMs: 40_000 }],
  'memory-budget': ['--memory-budget 100', { checkMemoryBytes: 104_857_600 }],
  allow: elsewhere,
  'dry-run': elsewhere,
  json: elsewhere,
};

const rows = Object.entries(flags).flatMap(([flag, row]) =>
  typeof row === 'string' ? [] : [[flag, ...row] as const],
);
it.each(rows)('--%s reaches the plan', async (_, line, expected) => {
  expect(await planned(line)).toMatchObject(expected);
});

it('--max-outage 0 is accepted, and means no long outages', async () => {
  const { plan } = await planConfig(configFromFlags(parsed('--max-outage 0')));
  expect(plan.maxOutageMs).toBe(0);
  expect(planOutages(plan, {} as Environment, {} as Stream)).toBeUndefined();
});

it('the flags for running clusters locate them', async () => {
  const names = Object.keys(flags).filter((flag) => flags[flag as keyof typeof flags] === place);
  const line = names.map((flag, i) => `--${flag} ${i}`).join(' ');
  const setting = (flag: string) => flag.replaceAll(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
  const values = names.map((flag, i) => [setting(flag), flag === 'client-port' ? i : String(i)]);
  expect(configFromFlags(parsed(line)).running).toEqual(Object.fromEntries(values));
});

it('the fault interval can be a range', async () => {
  expect(await planned('--nemesis-interval 20ms..2s')).toMatchObject({
    shortestWaitMs: 20,
    nemesisIntervalMs: 2_000,
  });
  await expect(planned('--nemesis-interval 2s..20ms')).rejects.toThrow('use 20ms..2s');
  await expect(planned('--nemesis-interval 1..2s')).rejects.toThrow('"1" is not a duration');
});

it('an invalid memory budget is refused', async () => {
  await expect(planned('--memory-budget 0')).rejects.toThrow('--memory-budget: 0; allowed: more than 0');
});

it('a time limit without a unit is in seconds', async () => {
  expect(await planned('--time-limit 60')).toMatchObject({ summary: { timeLimitMs: 60_000 } });
});

it('a short run has shorter phases', async () => {
  const plan = await planned('--time-limit 12s');
  expect(plan).toMatchObject({ warmUpMs: 2_000, calmMs: 2_000, nemesisIntervalMs: 1_200 });
});

it('without flags the plan has the documented defaults', async () => {
  expect(await planned('')).toMatchObject({
    summary: {
      nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
      concurrency: 10,
      rate: 200,
      timeLimitMs: 30_000,
      opTimeoutMs: 5_000,
    },
    environment: { name: 'local' },
    system: { name: 'register' },
    faults: ['partition', 'pause', 'kill'],
    nemesisIntervalMs: 3_000,
    warmUpMs: 5_000,
    calmMs: 5_000,
    keep: false,
    cutClients: false,
    waitForResume: false,
    avoidRefusals: false,
    checkTimeoutMs: 300_000,
    checkMemoryBytes: 2_147_483_648,
    directory: 'faultline-runs',
  });
});

it('a duration that may be zero needs no unit then', async () => {
  // Only the opening lap is left.
  expect(await planned('--warm-up 0')).toMatchObject({ warmUpMs: 300, summary: { addedWarmUpMs: 300 } });
});
