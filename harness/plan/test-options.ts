// The flags of `faultline test`, with help and defaults.

import { choice, type Flags, needed, number, text, toggle } from './flag.ts';
import type { ArgumentsOf } from './read-words.ts';
import { requiredLevels } from './require-level.ts';

export const defaults = { nemesis: 'partition,kill,pause', out: 'faultline-runs' } as const;

const cluster = {
  env: text('environment to run the nodes in (see "faultline list")', 'local'),
  system: text('system under test (see "faultline list"), or a file that describes yours [register]'),
  bin: text('program that speaks the protocol of Maelstrom, with its arguments: "./node --verbose"'),
  latency: text('delay of each message between nodes (with --bin) [0s]'),
  topology: text('neighbours that broadcast suggests to nodes: grid, line, total, tree (with --bin) [grid]'),
  nodes: text('number of nodes, or their names such as n1,n2,n3 [5, or the default of the system]'),
  mutant: text('test a cluster with this injected bug (see "faultline list mutants")'),
  groups: number('divide the keys of our own register among this many Raft groups [1]'),
  keep: toggle('leave the cluster running after the test (docker)'),
  engines: text('Docker engines in one Swarm that share the nodes, such as ssh://a,ssh://b (docker)'),
  'base-image': text('base of the Docker images [see docker/Dockerfile]'),
  'node-memory': number('memory limit of a node in MiB (docker) [none]'),
  'start-timeout': text('time until all nodes have to serve [1m]'),
};

/** They find a running cluster. */
const place = {
  label: { ...text('the nodes are those with this label (containers, kubernetes)'), alias: 'selector' },
  namespace: text('namespace of the pods (kubernetes) [that of kubectl]'),
  context: text('context of kubectl (kubernetes) [the current one]'),
  'compose-file': text('file of the project (compose) [found by Docker Compose]'),
  project: text('name of the project (compose) [found by Docker Compose]'),
  service: text('systemd service that runs on the hosts (ssh)'),
  process: text('without systemd: names of its processes (ssh)'),
  'start-command': text('with --process: command that starts it (ssh)'),
  'stop-command': text('with --process: command that stops it, for power (ssh)'),
  'ssh-config': text('configuration file for ssh (ssh) [your own]'),
};

export const placeFlags = Object.keys(place) as readonly (keyof typeof place)[];

const runningCluster = {
  ...place,
  'client-port': number('port for clients on running nodes [that of the system]'),
  yes: toggle('inject faults into a running cluster without asking'),
  'dry-run': toggle('print what would be touched in a running cluster, and change nothing'),
};

const clients = {
  'time-limit': text(
    'how long to run operations with faults; recovery, final reads and the check come after it',
    '30s',
  ),
  rate: number('operations per second of all clients together', 200),
  concurrency: text('number of client threads, or a multiple of the nodes such as 2n', '2n'),
  values: choice(
    'values to write, all different (cheap to check) or 0 to 4 (more conflicts), in the register workload [unique]',
    ['unique', 'small'],
  ),
  'ops-per-key': number('operations on a key before a new one replaces it [200; transactions: 256 writes]'),
  'reread-keys': toggle('half of the reads go to registers that were replaced, to show lost data'),
  'follow-leader': toggle('a call that a node refuses goes on to the others (with the file of a store)'),
  'op-timeout': text('time after which an operation without an answer is recorded as unknown', '5s'),
  'recovery-timeout': text('time from the last heal until a write must succeed [60s]'),
  'final-timeout': text('time for the final reads after all faults [30s]'),
  seed: text('seed of all random choices [random, printed]'),
};

const faults = {
  nemesis: text(
    `faults, separated by commas, also with targets: kill:leader; or none (see "faultline list") [${defaults.nemesis}; with --bin: partition]`,
  ),
  'nemesis-interval': text(
    'mean time between two faults of a kind, or a range such as 20ms..2s [10s, at most a tenth of the time limit]',
  ),
  'warm-up': text('time before the first fault, part of the time limit [5s, at most a sixth of it]'),
  'cut-clients': toggle('partitions also cut off clients from the smaller side (docker)'),
  'wait-for-resume': toggle('clients of a paused node call it only just before it resumes'),
};

const again = {
  repeat: number(
    'run the test this often, and count the violations; with --shrink: tries for each schedule [3]',
  ),
  faults: text('run folder whose faults are repeated, at the same times and on the same nodes'),
  shrink: { ...toggle('leave out --faults that the violation does not need'), alias: 'thin' },
};

/** Those of a check. */
export const checkOptions = {
  allow: text('findings that are no violation, such as stale,duplicated, for a system that promises less'),
  'time-budget': {
    ...text('time limit of the check; when it is reached the verdict is unknown', '300s'),
    alias: 'check-timeout',
  },
  'memory-budget': {
    ...number('memory limit of the check in MiB; when it is reached the verdict is unknown', 2048),
    alias: 'check-memory',
  },
};

const output = {
  'fail-fast': toggle('stop the run at the first violation'),
  consistency: choice(
    'the isolation level that transactions have to keep [strict-serializable], or what registers and sets have to keep [linearizability]',
    requiredLevels,
  ),
  ...checkOptions,
  'at-most': text('what the run may cost, such as messages=30,median=400ms,highest=600ms,failed=0%'),
  out: text('folder of the runs', defaults.out),
  json: toggle('print the results as JSON on stdout'),
  verbose: toggle('print each step of the run and each fault'),
};

/** By the titles of the help. */
export const optionGroups: Readonly<Record<string, Flags>> = {
  Cluster: cluster,
  'Running cluster': runningCluster,
  Clients: clients,
  Faults: faults,
  'Run again': again,
  'Check and output': output,
};

export const testOptions = { ...cluster, ...runningCluster, ...clients, ...faults, ...again, ...output };

/** For commands about clusters that run already. */
export const runningOptions = {
  nodes: text('its nodes, separated by commas'),
  ...place,
  'base-image': testOptions['base-image'],
};

export const testSyntax = {
  name: 'test',
  about: 'run a workload with faults and check the result',
  places: {
    workload: needed(
      'workload of the clients (see "faultline list"), or a file such as ./transfer.mjs',
      'the workload is missing (see "faultline list")',
    ),
  },
  flags: testOptions,
  groups: optionGroups,
};

export type TestArguments = ArgumentsOf<typeof testSyntax>;
