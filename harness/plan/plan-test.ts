// From names and numbers to a plan of objects: the only place that joins workload, system, environment and faults, so
// that the compiler checks that they fit. Mistakes are found here, before anything has an effect.

import { mutantNamed, mutants } from '../../cluster/mutants/catalogue.ts';
import { shardCount } from '../../cluster/sharding/shards.ts';
import { clientsName } from '../../cluster/simulator/world/network/virtual-network.ts';
import { type SystemEntry, systems } from '../../cluster/systems/registry.ts';
import type { ValueMode } from '../../workloads/register-writes.ts';
import { allWorkloads, defaultOpsPerKey, type WorkloadSize } from '../../workloads/registry.ts';
import type { EnvironmentProvider } from '../core/environment.ts';
import { traitsOf } from '../core/environment-traits.ts';
import { UsageError } from '../core/errors.ts';
import { shellWords } from '../core/process/shell-words.ts';
import { Stream } from '../core/random.ts';
import type { System } from '../core/system.ts';
import { entryNamed } from '../core/unknown-name.ts';
import { attachedSystem } from '../environments/attach/attached-system.ts';
import { splitTargets } from '../run/nemesis/fault-targets.ts';
import { faultBands, parseFaultNames } from '../run/nemesis/registry.ts';
import type { TestPlan } from '../run/test-plan.ts';
import type { Workload } from '../run/workload.ts';
import { allowing } from './allow-findings.ts';
import { concurrencyOf } from './concurrency.ts';
import { costLimitsOf } from './cost-limits.ts';
import { environmentOf, environments } from './environments.ts';
import { maelstromProgram } from './maelstrom-program.ts';
import { mutantAdvice } from './mutant-advice.ts';
import { recoveryPlan } from './recovery-plan.ts';
import { refuseImpossible, servedObjects } from './refuse-impossible.ts';
import { type RequiredLevel, requireLevel } from './require-level.ts';
import type { RunningCluster } from './running-cluster.ts';
import { usualNemesis } from './usual-nemesis.ts';
import { versionPair } from './version-pair.ts';
import { checkerOf, checkerSpecOf, liveCheckerOf, modelText } from './workload-checker.ts';

/** The configuration of a run; absent settings have the defaults of the command line. */
export interface TestConfig {
  /** Name of the run's folder. */
  readonly name?: string;
  /** A workload by name, one of your own, or a function that makes it for the size of the run. */
  readonly workload: string | Workload | ((size: WorkloadSize) => Workload);
  /** The system under test by name, or one of your own; the built-in register when absent. */
  readonly system?: string | System;
  /** The command of a program that speaks Maelstrom's protocol, in place of a system. */
  readonly bin?: string;
  /** Of each message between its nodes. */
  readonly latencyMs?: number;
  /** What the run may cost, such as `messages=30,median=400ms,highest=600ms,failed=0%`. */
  readonly atMost?: string;
  /** The neighbours that a workload of broadcasts suggests to its nodes: `grid`, `line`, `total` or `tree`. */
  readonly topology?: string;
  readonly environment?: string | EnvironmentProvider;
  /** How many nodes (named n1, n2, …), or their names. */
  readonly nodes?: number | readonly string[];
  /** Where a cluster is that other tooling has started. */
  readonly running?: RunningCluster;
  readonly nemesis?: readonly string[];
  readonly nemesisIntervalMs?: number;
  /** The shortest wait between two calls of a fault; the interval is the longest one then, and not the mean. */
  readonly shortestWaitMs?: number;
  readonly timeLimitMs?: number;
  readonly warmUpMs?: number;
  /** Operations per second, all clients together. */
  readonly rate?: number;
  /** Client threads, or a multiple of the nodes such as `2n`. */
  readonly concurrency?: number | string;
  readonly values?: ValueMode;
  readonly opsPerKey?: number;
  /** Half of the reads go to registers that were replaced. */
  readonly rereadKeys?: boolean;
  /** Kinds of findings that are counted, but are no violation, such as `stale`. */
  readonly allow?: readonly string[];
  /** The isolation level that transactions have to keep, or what registers, sets and lists have to keep in place of linearizability. */
  readonly consistency?: RequiredLevel;
  /** An integer from 0 to 2^53 - 1; random when absent. */
  readonly seed?: number;
  /** Leave the cluster running at the end. */
  readonly keep?: boolean;
  /** Partitions cut the clients off from their smaller side, too. */
  readonly cutClients?: boolean;
  /** Clients of a paused node call it only just before it resumes. */
  readonly waitForResume?: boolean;
  /** Ends the run at the first violation that is found while operations go on. */
  readonly failFast?: boolean;
  /** Docker engines in one Swarm, as in DOCKER_HOST, that share the nodes. */
  readonly engines?: readonly string[];
  /** The base of Docker images. */
  readonly baseImage?: string;
  /** The memory limit of a node in a container. */
  readonly nodeMemoryMiB?: number;
  /** A planted bug in the built-in register. */
  readonly mutant?: string;
  /** How many Raft groups share the keys of the built-in register. */
  readonly groups?: number;
  readonly opTimeoutMs?: number;
  /** Until all nodes serve; a minute when absent. */
  readonly startTimeoutMs?: number;
  /** From the last heal until a write must succeed; a minute when absent. */
  readonly recoveryTimeoutMs?: number;
  /** For the final reads; 30 seconds when absent. */
  readonly finalTimeoutMs?: number;
  readonly checkTimeoutMs?: number;
  readonly checkMemoryMiB?: number;
  /** Root of the run folders. */
  readonly out?: string;
}

const SECOND = 1000;
const CALM_MS = 5 * SECOND;

/**
 * Throws UsageError for a configuration that cannot be run. `argv` repeats the run, without the seed; empty for a
 * run that was started by a program.
 */
export function planTest(config: TestConfig, argv: readonly string[]): TestPlan {
  const entry =
    typeof config.system === 'string' ? entryNamed('--system', config.system, systems) : undefined;
  const nodes = nodeNames(config.nodes ?? entry?.nodes.usual ?? 5, config.bin !== undefined);
  // From the operating system: the only random choice that is not made by the seed.
  const seed = config.seed ?? crypto.getRandomValues(new Uint32Array(1))[0] ?? 0;
  const named = environments.find(({ name }) => name === (config.environment ?? 'local'));
  const nemesis = config.nemesis ?? usualNemesis(config);
  const wanted = splitTargets((nemesis.length === 0 ? ['none'] : nemesis).join(','), nodes);
  const { bin } = config;
  const place = environmentOf(config, seed);
  const program =
    bin === undefined ? undefined : maelstromProgram({ ...config, bin }, place, Stream.of(seed));
  const environment = program?.environment ?? place;
  const own = program?.system ?? systemOf(config, entry);
  const faults = parseFaultNames(wanted.names, {
    ...(named?.all && { all: named.all }),
    own: Object.keys(own.faults ?? {}),
  });
  const upgrade = faults.includes('upgrade') ? versionPair(own, wanted.targets['upgrade']) : undefined;
  const timeLimitMs = positive('time-limit', config.timeLimitMs ?? 30 * SECOND);
  const rate = positive('rate', config.rate ?? 200);
  const concurrency = concurrencyOf(String(config.concurrency ?? '2n'), nodes.length);
  if (config.nodeMemoryMiB !== undefined) positive('node-memory', config.nodeMemoryMiB);
  if (environment.attached !== undefined && config.system === undefined)
    throw new UsageError('--system: name what runs on these nodes, such as etcd, or a file of yours');
  const system = environment.attached === undefined ? own : attachedSystem(own);
  const workload = workloadOf(config, system, { nodes: nodes.length, concurrency, seed });
  refuseImpossible({
    config,
    environment,
    system,
    entry,
    workload,
    faults,
    nodes: nodes.length,
    concurrency,
  });
  const allowed = allowing(checkerSpecOf(workload), config.allow);
  const spec = config.consistency === undefined ? allowed : requireLevel(allowed, config.consistency);
  const mutant = config.mutant === undefined ? undefined : mutantNamed(config.mutant);
  return {
    summary: {
      name: safeName(config.name ?? runName(workload.name, system.name)),
      workload: workload.name,
      model: modelText(workload, spec),
      ...(spec && { checker: spec }),
      required: workload.required,
      environment: environment.name,
      system: { ...system.description, name: system.name },
      nodes,
      concurrency,
      rate,
      timeLimitMs,
      opTimeoutMs: positive('op-timeout', config.opTimeoutMs ?? 5 * SECOND),
      seed,
      faults: faultBands(faults),
      ...(upgrade && { upgrade }),
      ...(config.atMost !== undefined && { costLimits: costLimitsOf(config.atMost) }),
      command: repeatCommand(argv, seed),
      ...(mutant && {
        mutant: mutant.name,
        mutantAdvice: mutantAdvice(mutant, { faults, environment: environment.name }),
      }),
    },
    environment,
    system,
    workload,
    checker: checkerOf(workload, spec),
    faults,
    faultTargets: { ...wanted.targets, ...(upgrade && { upgrade: [{ ...upgrade }] }) },
    nemesisIntervalMs: positive(
      'nemesis-interval',
      config.nemesisIntervalMs ?? Math.min(10 * SECOND, timeLimitMs / 10),
    ),
    ...(config.shortestWaitMs !== undefined && {
      shortestWaitMs: positive('nemesis-interval', config.shortestWaitMs),
    }),
    warmUpMs: notNegative('warm-up', config.warmUpMs ?? Math.min(5 * SECOND, timeLimitMs / 6)),
    calmMs: Math.min(CALM_MS, timeLimitMs / 6),
    recovery: recoveryPlan(workload, positive('recovery-timeout', config.recoveryTimeoutMs ?? 60 * SECOND), {
      config,
      system,
      faults,
      isSimulated: traitsOf(environment.name).hasVirtualTime,
    }),
    finalMs: positive('final-timeout', config.finalTimeoutMs ?? 30 * SECOND),
    setUpMs: positive('start-timeout', config.startTimeoutMs ?? 60 * SECOND),
    keep: config.keep === true,
    cutClients: config.cutClients === true,
    waitForResume: config.waitForResume === true,
    ...(config.failFast === true && { failFast: liveCheckerOf(workload, spec) }),
    checkTimeoutMs: positive('time-budget', config.checkTimeoutMs ?? 300 * SECOND),
    checkMemoryBytes: positive('memory-budget', config.checkMemoryMiB ?? 2048) * 1024 * 1024,
    directory: config.out ?? 'faultline-runs',
  };
}

/** The workload, with the system unless that is the default. */
function runName(workload: string, system: string): string {
  if (system === 'register') return workload;
  return system.startsWith(`${workload}-`) ? system : `${workload}-${system}`;
}

/** `likeMaelstrom`: counted from 0, as some programs expect, and more of them. */
function nodeNames(nodes: number | readonly string[], likeMaelstrom: boolean): readonly string[] {
  const most = likeMaelstrom ? 50 : 15;
  if (typeof nodes !== 'number') {
    // In evidence, this name stands for all clients.
    const bad = nodes.find((name) => !/^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/.test(name) || name === clientsName);
    if (bad !== undefined)
      throw new UsageError(`--nodes: "${bad}" is no node name; write a number, or names such as n1,n2,n3`);
    if (new Set(nodes).size !== nodes.length)
      throw new UsageError(`--nodes: a name occurs twice in ${nodes.join(',')}`);
    return nodeNames(nodes.length, likeMaelstrom) && nodes;
  }
  if (!Number.isSafeInteger(nodes) || nodes < 1 || nodes > most)
    throw new UsageError(`--nodes: ${nodes} nodes; allowed: 1 to ${most}`);
  return Array.from({ length: nodes }, (_, i) => `n${likeMaelstrom ? i : i + 1}`);
}

function positive(flag: string, value: number): number {
  if (Number.isFinite(value) && value > 0) return value;
  const found = Number.isNaN(value) ? 'not a number' : value;
  throw new UsageError(`--${flag}: ${found}; allowed: more than 0`);
}

function notNegative(flag: string, value: number): number {
  if (Number.isFinite(value) && value >= 0) return value;
  throw new UsageError(`--${flag}: ${value}; allowed: 0 or more`);
}

function systemOf({ system, mutant, groups }: TestConfig, entry: SystemEntry | undefined): System {
  if (mutant !== undefined && mutantNamed(mutant) === undefined) entryNamed('--mutant', mutant, mutants);
  if (groups !== undefined && !(Number.isInteger(groups) && groups >= 1 && groups <= shardCount))
    throw new UsageError(`--groups: ${groups}; allowed: 1 to ${shardCount}`);
  if (typeof system !== 'object') {
    const chosen = entry ?? entryNamed('--system', 'register', systems);
    return chosen.make({ ...(mutant !== undefined && { mutant }), ...(groups !== undefined && { groups }) });
  }
  if (mutant !== undefined)
    throw new UsageError('--mutant: only our own register has mutants, not a system of yours');
  if (groups === undefined) return system;
  throw new UsageError('--groups: only our own register has Raft groups, not a system of yours');
}

function workloadOf(
  { workload, values = 'unique', opsPerKey, rereadKeys }: TestConfig,
  system: System,
  size: { readonly nodes: number; readonly concurrency: number; readonly seed: number },
): Workload {
  if (typeof workload === 'object') return workload;
  const sizes = {
    nodes: size.nodes,
    concurrency: size.concurrency,
    values,
    opsPerKey: positive('ops-per-key', opsPerKey ?? defaultOpsPerKey),
    ...(rereadKeys === true && { rereadKeys }),
    stream: Stream.of(size.seed).fork('workload'),
  };
  if (typeof workload === 'function') return workload(sizes);
  const entry = entryNamed('workload', workload, allWorkloads);
  const calls = servedObjects(system)[entry.object];
  const perKey = opsPerKey ?? entry.defaultOpsPerKey ?? defaultOpsPerKey;
  return entry.make({ ...sizes, opsPerKey: perKey, ...(calls && { calls }) });
}

function safeName(name: string): string {
  return name.replaceAll(/[^A-Za-z0-9._-]+/g, '-').replace(/^[.-]+/, '') || 'run';
}

function repeatCommand(argv: readonly string[], seed: number): string {
  if (argv.length === 0) return '';
  const hasSeed = argv.some((word) => word.startsWith('--seed'));
  return shellWords(['faultline', ...argv, ...(hasSeed ? [] : ['--seed', String(seed)])]);
}
