// The settings of a test. The flags of `faultline test` and `faultline gate`, the `TestConfig` type, the schema of the config file
// and the reference in the manual are derived from this table. CONTRIBUTING.md explains how to add a row.

import { shardCount } from '../../../cluster/sharding/shards.ts';
import type { EnvironmentProvider } from '../../core/environment.ts';
import type { System } from '../../core/system.ts';
import { requiredLevels } from '../require-level.ts';
import * as scope from './scopes.ts';
import type { SettingGroup, SettingTable } from './setting.ts';
import * as type from './value-types.ts';

export const defaultNemesis = ['partition', 'kill', 'pause'] as const;

const cluster = {
  environment: {
    flag: 'env',
    type: type.nameOr<EnvironmentProvider>(),
    default: 'local',
    help: 'environment to run the nodes in (see "faultline list")',
    link: 'faults-and-environments.md#environments',
    usedBy: [scope.allTests],
  },
  system: {
    flag: 'system',
    type: type.nameOr<System>(),
    defaultText: 'register',
    help: 'system under test (see "faultline list"), or the path of an adapter',
    link: 'faults-and-environments.md#systems',
    usedBy: [scope.allTests],
  },
  settings: {
    flag: 'settings',
    type: type.keyword('NAME=VALUE'),
    defaultText: 'the first value of each',
    help: 'values for the settings that the adapter lists, such as snapshotEntries=10,sync=false',
    link: 'adapters.md#settings',
    usedBy: [scope.rejectedOutside('adapters that list settings')],
  },
  bin: {
    flag: 'bin',
    type: type.external('COMMAND'),
    help: 'Maelstrom node to test instead of a system, with its arguments: "./node --verbose"',
    link: 'maelstrom.md',
    usedBy: [scope.allTests],
  },
  latencyMs: {
    flag: 'latency',
    type: type.durationOrZero,
    default: 0,
    help: 'delay of each message between Maelstrom nodes',
    usedBy: [scope.maelstromNodes],
  },
  topology: {
    flag: 'topology',
    type: type.keyword('NAME'),
    default: 'grid',
    help: 'neighbors that broadcast suggests to Maelstrom nodes: grid, line, total, tree',
    usedBy: [scope.maelstromNodes, scope.workloads('broadcast')],
  },
  nodes: {
    flag: 'nodes',
    type: type.nodeList,
    defaultText: '5, or the default of the system',
    help: 'number of nodes, or their names such as n1,n2,n3',
    usedBy: [scope.allTests],
  },
  mutant: {
    flag: 'mutant',
    type: type.keyword('NAME'),
    help: 'test a cluster with this injected bug (see "faultline list mutants")',
    usedBy: [scope.builtInRegister],
  },
  groups: {
    flag: 'groups',
    type: type.integer(1, shardCount),
    defaultText: '1',
    help: 'divide the keys of the built-in register among this many Raft groups',
    usedBy: [scope.builtInRegister],
  },
  keep: {
    flag: 'keep',
    type: type.boolean,
    help: 'leave the cluster running after the test (docker)',
    usedBy: [scope.rejectedOutside('`--env docker`')],
    copyToPlan: true,
  },
  engines: {
    flag: 'engines',
    type: type.engineList,
    help: 'Docker engines in one Swarm that share the nodes, such as ssh://a,ssh://b (docker)',
    usedBy: [scope.environments('docker')],
  },
  baseImage: {
    flag: 'base-image',
    type: type.external('IMAGE'),
    defaultText: 'see docker/Dockerfile',
    help: 'base of the Docker images',
    usedBy: [scope.dockerImages],
  },
  nodeMemoryMiB: {
    flag: 'node-memory',
    type: type.positiveNumber,
    defaultText: 'none',
    help: 'memory limit of a node in MiB (docker)',
    usedBy: [scope.environments('docker')],
  },
  startTimeoutMs: {
    flag: 'start-timeout',
    type: type.duration,
    default: 60_000,
    help: 'time until all nodes have to serve',
    usedBy: [scope.allTests],
  },
} as const satisfies SettingTable;

/** These locate a running cluster. In a config they are members of `running`. */
export const runningSettings = {
  label: {
    flag: 'label',
    alias: 'selector',
    type: type.external('KEY=VALUE'),
    help: 'select the nodes by this label (containers, kubernetes)',
    link: 'running-clusters.md',
    usedBy: [scope.environments('containers', 'kubernetes')],
  },
  namespace: {
    flag: 'namespace',
    type: type.external('NAME'),
    defaultText: 'the current namespace',
    help: 'namespace of the pods (kubernetes)',
    usedBy: [scope.environments('kubernetes')],
  },
  context: {
    flag: 'context',
    type: type.external('NAME'),
    defaultText: 'the current context',
    help: 'kubectl context (kubernetes)',
    usedBy: [scope.environments('kubernetes')],
  },
  composeFile: {
    flag: 'compose-file',
    type: type.external('FILE'),
    defaultText: 'found by Docker Compose',
    help: 'Compose file (compose)',
    usedBy: [scope.environments('compose')],
  },
  project: {
    flag: 'project',
    type: type.external('NAME'),
    defaultText: 'found by Docker Compose',
    help: 'project name (compose)',
    usedBy: [scope.environments('compose')],
  },
  service: {
    flag: 'service',
    type: type.external('NAME'),
    help: 'systemd service that runs on the hosts (ssh)',
    usedBy: [scope.environments('ssh')],
  },
  process: {
    flag: 'process',
    type: type.external('NAME'),
    help: 'process names of a server that runs without systemd (ssh)',
    usedBy: [scope.environments('ssh')],
  },
  startCommand: {
    flag: 'start-command',
    type: type.external('COMMAND'),
    help: 'with --process: command that starts the server (ssh)',
    usedBy: [scope.environments('ssh')],
  },
  stopCommand: {
    flag: 'stop-command',
    type: type.external('COMMAND'),
    help: 'with --process: command that stops the server, for power (ssh)',
    usedBy: [scope.environments('ssh')],
  },
  sshConfig: {
    flag: 'ssh-config',
    type: type.external('FILE'),
    defaultText: 'your own',
    help: 'ssh configuration file (ssh)',
    usedBy: [scope.environments('ssh')],
  },
  clientPort: {
    flag: 'client-port',
    type: type.integer(1, 65_535),
    defaultText: 'the default of the system',
    help: 'client port of the running nodes',
    usedBy: [scope.environments(...scope.runningEnvironments)],
  },
} as const satisfies SettingTable;

const clients = {
  timeLimitMs: {
    flag: 'time-limit',
    type: type.durationOrSeconds,
    default: 30_000,
    help: 'how long to run operations with faults; recovery, final reads and the check come after it',
    usedBy: [scope.allTests],
  },
  rate: {
    flag: 'rate',
    type: type.positiveNumber,
    default: 200,
    help: 'operations per second of all clients together',
    usedBy: [scope.allTests],
  },
  concurrency: {
    flag: 'concurrency',
    type: type.threadCount,
    default: '2n',
    help: 'number of client threads, or a multiple of the nodes such as 2n',
    usedBy: [scope.allTests],
  },
  values: {
    flag: 'values',
    type: type.oneOf(['unique', 'small']),
    default: 'unique',
    help: 'values to write, all different (cheap to check) or 0 to 4 (more conflicts)',
    usedBy: [scope.registerWorkloads],
  },
  opsPerKey: {
    flag: 'ops-per-key',
    type: type.positiveNumber,
    defaultText: '200; transactions: 256 writes',
    help: 'operations on a key before a new one replaces it',
    usedBy: [scope.keyedWorkloads],
  },
  rereadKeys: {
    flag: 'reread-keys',
    type: type.boolean,
    help: 'send half of the reads to registers that were replaced, to show lost data',
    usedBy: [scope.registerWorkloads],
  },
  followLeader: {
    flag: 'follow-leader',
    type: type.boolean,
    help: 'retry a call that a node rejects on the other nodes (adapters)',
    link: 'adapters.md',
    usedBy: [scope.rejectedOutside('adapters')],
  },
  opTimeoutMs: {
    flag: 'op-timeout',
    type: type.duration,
    default: 5_000,
    help: 'time after which an operation without an answer is recorded as unknown',
    usedBy: [scope.allTests],
  },
  recoveryTimeoutMs: {
    flag: 'recovery-timeout',
    type: type.duration,
    default: 60_000,
    help: 'time from the last heal until a write must succeed',
    link: 'verdicts.md#liveness',
    usedBy: [scope.livenessWorkloads],
  },
  finalTimeoutMs: {
    flag: 'final-timeout',
    type: type.duration,
    default: 30_000,
    help: 'time for the final reads after all faults',
    usedBy: [scope.finalReadWorkloads],
  },
  seed: {
    flag: 'seed',
    type: type.seed,
    defaultText: 'random, printed',
    help: 'seed of all random choices',
    usedBy: [scope.allTests],
  },
} as const satisfies SettingTable;

const faults = {
  nemesis: {
    flag: 'nemesis',
    type: type.faultList,
    defaultText: `${defaultNemesis.join(',')}; with --bin: partition`,
    help: 'faults, separated by commas, also with targets: kill:leader; or none (see "faultline list")',
    link: 'faults-and-environments.md#faults',
    usedBy: [scope.allTests],
  },
  nemesisIntervalMs: {
    flag: 'nemesis-interval',
    type: type.duration,
    defaultText: '10s, at most a tenth of the time limit',
    help: 'mean time between two faults of a kind, or a range such as 20ms..2s',
    usedBy: [scope.testsWithFaults],
  },
  warmUpMs: {
    flag: 'warm-up',
    type: type.durationOrZero,
    defaultText: '5s, at most a sixth of it',
    help: 'time before the first fault, part of the time limit',
    usedBy: [scope.testsWithFaults],
  },
  cutClients: {
    flag: 'cut-clients',
    type: type.boolean,
    help: 'partitions also cut off clients from the smaller side (docker)',
    usedBy: [scope.rejectedOutside('`--env docker` with `partition`')],
    copyToPlan: true,
  },
  waitForResume: {
    flag: 'wait-for-resume',
    type: type.boolean,
    help: 'clients of a paused node call it only just before it resumes, to expose stale leaders',
    usedBy: [scope.testsWithPauses],
    copyToPlan: true,
  },
} as const satisfies SettingTable;

const rerun = {
  faults: {
    flag: 'faults',
    type: type.external('RUN'),
    help: 'run directory whose faults are repeated, at the same times and on the same nodes',
    link: 'running-clusters.md#the-same-faults-again',
    usedBy: [scope.allTests],
  },
} as const satisfies SettingTable;

const checkAndOutput = {
  failFast: {
    flag: 'fail-fast',
    type: type.boolean,
    help: 'stop the run at the first violation',
    usedBy: [scope.rejectedOutside('checkers that can run during a test')],
  },
  stopOnCrash: {
    flag: 'stop-on-crash',
    type: type.boolean,
    help: 'stop the run when a node crashes',
    usedBy: [scope.allTests],
    copyToPlan: true,
  },
  consistency: {
    flag: 'consistency',
    type: type.oneOf(requiredLevels),
    defaultText: 'strict-serializable for transactions, otherwise linearizability',
    help: 'required isolation level of transactions, or consistency model of registers, sets and lists',
    link: 'verdicts.md#what-still-holds',
    usedBy: [scope.rejectedOutside('transactions, registers, sets, lists')],
  },
  allow: {
    flag: 'allow',
    type: type.keywords,
    help: 'anomalies to tolerate, such as stale,duplicated, for a system with weaker guarantees',
    usedBy: [scope.rejectedOutside('checkers that classify anomalies')],
  },
  checkTimeoutMs: {
    flag: 'time-budget',
    alias: 'check-timeout',
    type: type.duration,
    default: 300_000,
    help: 'time limit of the check; when it is reached the verdict is unknown',
    usedBy: [scope.allTests],
    copyToPlan: true,
  },
  checkMemoryMiB: {
    flag: 'memory-budget',
    alias: 'check-memory',
    type: type.positiveNumber,
    default: 2048,
    help: 'memory limit of the check in MiB; when it is reached the verdict is unknown',
    usedBy: [scope.allTests],
  },
  atMost: {
    flag: 'at-most',
    type: type.keyword('LIMITS'),
    help: 'thresholds that fail the run, such as messages=30,median=400ms,highest=600ms,failed=0%',
    link: 'maelstrom.md#costs',
    usedBy: [scope.allTests],
  },
  out: {
    flag: 'out',
    type: type.keyword('DIR'),
    default: 'faultline-runs',
    help: 'folder of the runs',
    usedBy: [scope.allTests],
  },
  verbose: {
    flag: 'verbose',
    type: type.boolean,
    help: 'print each step of the run and each fault',
    usedBy: [scope.allTests],
  },
} as const satisfies SettingTable;

export const settings = { ...cluster, ...clients, ...faults, ...rerun, ...checkAndOutput };

export const settingGroups: Readonly<Record<SettingGroup, SettingTable>> = {
  Cluster: cluster,
  'Running cluster': runningSettings,
  Clients: clients,
  Faults: faults,
  'Run again': rerun,
  'Check and output': checkAndOutput,
};
