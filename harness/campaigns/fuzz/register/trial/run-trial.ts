// Runs a trial and collects its findings. It uses the plan, workload, nemesis and checkers of `faultline test --env sim`, and
// also checks the rules of Raft inside the nodes.

import { callBegunBy } from '../../../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../../../checkers/history/history.ts';
import { mutantNamed } from '../../../../../cluster/built-in/mutants/catalogue.ts';
import { runMutant } from '../../../../../cluster/built-in/mutants/run-mutant.ts';
import { restart } from '../../../../../cluster/built-in/simulator/faults/actions.ts';
import {
  breakMinority,
  handOverTo,
} from '../../../../../cluster/built-in/simulator/faults/broken-minority.ts';
import { latestLeader } from '../../../../../cluster/built-in/simulator/faults/links.ts';
import {
  type FaultContext,
  installEventFaults,
} from '../../../../../cluster/built-in/simulator/faults/registry.ts';
import {
  type BrokenRule,
  watchRules,
} from '../../../../../cluster/built-in/simulator/oracles/raft-oracle.ts';
import {
  type SimOptions,
  simEnvironment,
} from '../../../../../cluster/built-in/simulator/simulated-environment.ts';
import type { ProcessFactory } from '../../../../../cluster/built-in/simulator/simulated-node.ts';
import {
  calmProfile,
  lateNetwork,
  maxDrift,
  type Profile,
  roughProfile,
  stallingDisk,
} from '../../../../../cluster/built-in/simulator/world/profile.ts';
import type { World } from '../../../../../cluster/built-in/simulator/world/world.ts';
import { registerSystem } from '../../../../../cluster/built-in/system/register-system.ts';
import { registerWorkload } from '../../../../../workloads/register.ts';
import { runAndKeep } from '../../../../controller/run-test.ts';
import type { RunOptions } from '../../../../controller/state/run-state.ts';
import type { TestPlan } from '../../../../controller/state/test-plan.ts';
import { defined } from '../../../../core/defined.ts';
import { Stream } from '../../../../core/random.ts';
import type { System } from '../../../../core/system.ts';
import { faultDescriptions } from '../../../../nemesis/registry.ts';
import type { TestConfig } from '../../../../plan/config/test-config.ts';
import type { TestRun } from '../../../../run-directory/finished-run.ts';
import { featuresCheck, shutdownCheck } from '../../../../verdict/names.ts';
import { brokenChecksOf } from './broken-checks.ts';
import { type ExplicitTrial, listOf, scriptOf } from './explicit-trial.ts';
import { lastPhase, lastPhaseMs } from './last-phase.ts';
import { listWorkload } from './list-workload.ts';
import { planWithoutAdditions } from './plan-without-additions.ts';
import { withRepeatingClients } from './repeating-clients.ts';
import { type SavedFaults, scriptOfFaults } from './saved-faults.ts';
import type { Trial } from './trial.ts';

/**
 * violation: the history of the clients is not linearizable.
 * invariant: a node broke a rule of Raft.
 * crash: a node exited unexpectedly.
 * liveness: the cluster did not recover after all faults were healed.
 * storm: the number of events grew without limit.
 * feature: a feature check failed.
 * harness: the harness failed, which says nothing about the cluster.
 */
export const findingKinds = [
  'violation',
  'invariant',
  'crash',
  'liveness',
  'storm',
  'feature',
  'harness',
] as const;
export type FindingKind = (typeof findingKinds)[number];

export interface Finding {
  readonly kind: FindingKind;
  readonly summary: string;
  /** For an `invariant`: the name of the broken rule. */
  readonly rule?: string;
}

export interface TrialResult {
  readonly trial: Trial;
  /** Most severe first; empty if nothing was found. */
  readonly findings: readonly Finding[];
  /** Runs with the same digest are identical. */
  readonly digest: string;
  readonly simulatedMs: number;
  readonly events: number;
  readonly run: TestRun;
}

export interface WatchedPlan {
  readonly plan: TestPlan;
  readonly world: () => World | undefined;
}

export interface TrialOptions extends Pick<FaultContext, 'happened' | 'step'> {
  /** Root of run directories. */
  readonly out?: string;
  /** Replaces the calls and faults that the trial draws. */
  readonly scenario?: ExplicitTrial | undefined;
  /** Replaces the nemesis's calls that the trial draws. */
  readonly faults?: SavedFaults | undefined;
  /** Called each time that a fault timed at Raft events takes effect. */
  readonly onStrike?: (fault: string) => void;
  readonly onWorld?: SimOptions['onWorld'];
  /** Called when a node first breaks a rule of Raft. */
  readonly onBroken?: (what: BrokenRule) => void;
  /** Ends the run as soon as it has such a finding. Only a violation and a broken rule are found before the end. */
  readonly endsAt?: FindingKind;
}

/** A simulated second of a normal trial has a few thousand events. Higher limits would cost more time than a hundred trials. */
const maxEventsPerSecond = 30_000;

/** Throws UsageError for a trial that cannot be run. */
export function planTrial(drawn: Trial, options: TrialOptions = {}): WatchedPlan {
  let world: World | undefined;
  let broken: BrokenRule | undefined;
  let left: ReadonlySet<string> = new Set();
  const { out, scenario, faults, onBroken, endsAt, happened, step } = options;
  const decisions = scenario && listOf(scenario);
  const trial = scenario === undefined ? drawn : scenarioTrial(drawn, scenario);
  // The system has these two.
  const { mutant: _mutant, snapshotEvery: _snapshotEvery, ...size } = trial;
  const { seed, nemesis, events = [], eventPauseMs = 200, crash = 'kill', workload } = trial;
  const reports = { ...(happened && { happened }), ...(step && { step }) };
  const profile = profileOf({ ...trial, nemesis: drawn.nemesis });
  const environment = simEnvironment({
    seed,
    maxEventsPerSecond,
    profile,
    ...(decisions && { decisions }),
    programs: { 'cluster/built-in/server/main.ts': nodeOf(trial) },
    onWorld(made) {
      world = made;
      options.onWorld?.(made);
      // A run that ends at a violation of clients does not need the rules, which take time to check.
      if (endsAt !== 'violation') {
        watchRules(made, (what) => {
          broken = what;
          onBroken?.(what);
        });
      }
      const untilUs = trial.timeLimitMs * 1_000;
      const stream = made.stream.fork('events');
      installEventFaults(
        events,
        { world: made, stream, crash, pauseMs: eventPauseMs, untilUs, ...reports },
        options.onStrike,
      );
    },
  });
  const keys = new Set<string>();
  const planned = planWithoutAdditions({
    ...size,
    workload: workloadOf(trial),
    environment,
    system: recordKeys(systemOf(trial, profile), keys),
    nodes: scenario?.nodes ?? trial.nodes,
    nemesis: nemesis.length === 0 ? ['none'] : nemesis,
    failFast: endsAt === 'violation',
    ...(out === undefined ? {} : { out }),
  });
  const plan = {
    ...planned,
    // The warm-up is too short for a `cas` to find its value every time.
    summary: {
      ...planned.summary,
      command: `faultline fuzz --seeds ${trial.seed}`,
      requiredOnlyAfter: ['cas'],
      ...defined({ mutant: injectedBug(trial) }),
    },
    ...(faults && { script: scriptOfFaults(faults) }),
    findBrokenChecks: (history: History, error: unknown) =>
      brokenChecksOf(trial, history, { broken, left, storm: world?.time.storm, error }),
  };
  const watched = { world: () => world };
  if (scenario !== undefined) return { ...watched, plan: { ...plan, script: scriptOf(scenario) } };
  const { nodes } = plan.summary;
  const finalGenerator = lastPhase({
    change: workload === undefined ? 'write' : 'append',
    nodes: nodes.length,
    keys,
    begins() {
      if (world !== undefined) left = leaveMinority(trial, world, reports);
    },
    isCore: (thread) => !left.has(nodes[thread % nodes.length] ?? ''),
    failOver() {
      const leader = world && latestLeader(world)?.name;
      if (world !== undefined && leader !== undefined && !left.has(leader))
        restart({ world, crash: 'kill', ...reports }, leader, 'once more');
    },
  });
  return {
    ...watched,
    plan: { ...plan, workload: { ...plan.workload, finalGenerator }, finalMs: lastPhaseMs },
  };
}

/** Returns the nodes that owe no reply in the last phase. */
function leaveMinority(
  { nemesis, core }: Trial,
  world: World,
  reports: Pick<FaultContext, 'happened' | 'step'>,
): ReadonlySet<string> {
  // A corrupted node may stop at any time. Breaking another would then leave no majority for the final reads.
  if (nemesis.includes('corrupt'))
    return new Set(world.machines.filter((machine) => machine.state() === 'dead').map(({ name }) => name));
  if (core === undefined) return new Set();
  const broken = breakMinority(world, world.stream.fork('core'), core, reports);
  if (nemesis.includes('transfer')) handOverTo(broken, world, reports);
  return broken;
}

function workloadOf(trial: Trial): TestConfig['workload'] {
  if (trial.workload === 'list') return listWorkload(trial);
  if (trial.hasDeletes !== true) return 'register';
  // A trial's faults are timed from its start, so its warm-up must not wait for a `cas`.
  return (size) => ({
    name: 'register',
    ...registerWorkload({ ...size, hasMixedDeletes: true }),
    firstSuccessTimeoutMs: 0,
  });
}

/** Limits the nemesis to the faults in the scenario. */
function scenarioTrial(trial: Trial, { nodes, concurrency, seed, world, calls }: ExplicitTrial): Trial {
  const fs = new Set(calls.filter(({ thread }) => thread === 'nemesis').map(({ f }) => callBegunBy(f) ?? f));
  const nemesis = faultDescriptions
    .filter(({ band }) => [...band.from, ...band.to].some((f) => fs.has(f)))
    .map(({ name }) => name);
  return { ...trial, nodes: nodes.length, concurrency, seed, world, nemesis };
}

/**
 * Creates the node program. The simulator handles power loss, with torn writes, so the program's own handling is off.
 * A control runs with the settings of its mutant but without the bug.
 */
function nodeOf({ isControl = false, keepEntries, chunkLength, mutant }: Trial): ProcessFactory {
  return (args, environment) => async (context) => {
    const server = await runMutant(args, environment, context, (options) => ({
      ...options,
      ...(keepEntries === undefined ? {} : { keepEntries }),
      limits: chunkLength === undefined ? {} : { chunkLength },
      powerLoss: false,
      ...(isControl && mutant !== undefined && mutantNamed(mutant)?.control),
    }));
    if (server !== undefined) context.reveal(server);
  };
}

/** The program's default size of log files would be megabytes of zeros that are read at every start, a tenth of the time of a trial. */
const defaultSegmentBytes = 256 * 1024;

/** Leases are as long as the clocks allow, so that no safety margin hides a bug in their computation. */
function systemOf(trial: Trial, { clock }: Profile): System {
  const { mutant, snapshotEvery, segmentBytes = defaultSegmentBytes, leases, repeating, seed } = trial;
  // Removes `objects`, which limits the calls of users: a trial also appends to lists.
  const { objects: _, ...system } = registerSystem({
    ...(mutant === undefined ? {} : { mutant }),
    ...(snapshotEvery === undefined ? {} : { snapshotEvery }),
    // Rounded up to the precision of the node's option.
    ...(leases && { reads: 'lease', leaseDriftBound: Math.ceil(maxDrift(clock) * 1e6) / 1e6 }),
    segmentBytes,
  });
  return repeating === undefined
    ? system
    : withRepeatingClients(system, repeating, Stream.of(seed).fork('repeating clients'));
}

/** The mutant that reports must name. A control has only its settings. */
export function injectedBug({ mutant, isControl }: Trial): string | undefined {
  return isControl === true ? undefined : mutant;
}

/** Records the keys that clients use, so that the last phase can read them all. */
function recordKeys(system: System, keys: Set<string>): System {
  return {
    ...system,
    async openClient(node, signal) {
      const client = await system.openClient(node, signal);
      return {
        invoke(call, abort) {
          if (call.key !== undefined) keys.add(call.key);
          return client.invoke(call, abort);
        },
        close: () => client.close(),
      };
    },
  };
}

/** If a fault changes the clocks, the rest of the profile must not: it counts as healed only when the clocks are right again. */
function profileOf({ world, nemesis, isLate = false, isStalling = false }: Trial): Profile {
  const profile = world === 'calm' ? calmProfile : roughProfile;
  const changesClocks = nemesis.includes('clock') || nemesis.includes('monotonic');
  return {
    clock: changesClocks ? calmProfile.clock : profile.clock,
    network: isLate ? lateNetwork(profile.network) : profile.network,
    disk: isStalling ? stallingDisk(profile.disk) : profile.disk,
  };
}

/** Keeps the run only in memory: the recorder holds the history, and everything else is in the returned run. */
export async function runInMemory(plan: TestPlan, options: RunOptions = {}): Promise<TestRun> {
  const keeper = { path: undefined, intend() {}, closeHistory() {}, writeRun() {} };
  return (await runAndKeep(plan, options, () => keeper)).run;
}

export async function runTrial(
  trial: Trial,
  options: TrialOptions = {},
  running: RunOptions = {},
): Promise<TrialResult> {
  const ending = new AbortController();
  const watched = planTrial(trial, {
    ...options,
    onBroken(what) {
      options.onBroken?.(what);
      if (options.endsAt === 'invariant') ending.abort();
    },
  });
  const run = await runInMemory(watched.plan, { ...running, signal: ending.signal });
  return resultOf(trial, watched, run);
}

export function resultOf(trial: Trial, { world }: WatchedPlan, run: TestRun): TrialResult {
  const made = world();
  return {
    trial,
    findings: findingsOf(run),
    digest: made?.digest() ?? '',
    simulatedMs: (made?.time.nowUs ?? 0) / 1_000,
    events: made?.time.events ?? 0,
    run,
  };
}

/** By the name of the check. Any other check is about the clients' history. */
const kindsOfChecks: Readonly<Record<string, FindingKind>> = {
  crashes: 'crash',
  invariants: 'invariant',
  liveness: 'liveness',
  storm: 'storm',
  [featuresCheck]: 'feature',
  [shutdownCheck]: 'liveness',
};

function findingsOf({ result: { parts = {} }, problems }: TestRun): readonly Finding[] {
  const found = Object.entries(parts)
    .filter(([, { validity }]) => validity === 'invalid')
    .map(([name, { summary, violations }]): Finding => {
      const kind = kindsOfChecks[name] ?? 'violation';
      return { kind, summary, ...(kind === 'invariant' && defined({ rule: violations?.[0]?.name })) };
    });
  const failures = problems
    .filter(({ message }) => parts['storm']?.summary !== message)
    .map(({ stage, message }): Finding => ({ kind: 'harness', summary: `${stage}: ${message}` }));
  return [...found, ...failures].sort((a, b) => findingKinds.indexOf(a.kind) - findingKinds.indexOf(b.kind));
}
