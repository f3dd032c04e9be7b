// Executes a plan and records its history. This is the part of a run with side effects. Faults are healed and everything is
// torn down on every code path.

import { rarePlacesIn } from '../../checkers/faults/rare-places.ts';
import { isRead } from '../../checkers/history/reads.ts';
import type { Environment, Node, UnexpectedExit } from '../core/environment.ts';
import { EnvironmentError, ImpossibleFaultError, UsageError } from '../core/errors.ts';
import { allowedInstead } from '../core/nearest-word.ts';
import { isOrdinaryExit } from '../core/process/ordinary-exit.ts';
import { clientNodes } from '../core/roles.ts';
import type { System } from '../core/system.ts';
import { forbiddenPatterns, systemOfNode } from '../core/system-roles.ts';
import { type Clock, nanosPerMs } from '../core/time/clock.ts';
import { clockFromNow, type RunTime, realTime } from '../core/time/run-time.ts';
import { AssertionCollector } from './assertions/assertion-collector.ts';
import { neverServed, startError } from './failures/start-errors.ts';
import type { HarnessMeasures } from './finished-run.ts';
import { type InterpreterReport, interpret } from './interpreter/interpreter.ts';
import { stoppedCalls } from './interpreter/stopped-calls.ts';
import { NodeLifecycle } from './lifecycle/node-lifecycle.ts';
import { awaitRecovery } from './liveness/await-recovery.ts';
import { awaitLeader } from './nemesis/await-leader.ts';
import { needsRareCode } from './nemesis/await-rare-code.ts';
import { composeNemesis, type NamedNemesis } from './nemesis/compose.ts';
import type { FaultContext } from './nemesis/fault-context.ts';
import type { Fault, Nemesis } from './nemesis/nemesis.ts';
import { linkRules } from './nemesis/network/link-rules.ts';
import { parseProcessTarget } from './nemesis/process/named-process-fault.ts';
import { nodeStates } from './nemesis/process/node-states.ts';
import { faultNeeds, makeFault, needsOfRunning } from './nemesis/registry.ts';
import { trackReachedNodes } from './nemesis/roles/reached-roles.ts';
import { withoutCompleted } from './nemesis/roles/role-context.ts';
import { hasInternalChecks, InternalsWatch } from './observers/watch-internals.ts';
import { leaderLines, watchLeaders } from './observers/watch-leaders.ts';
import { watchLogs } from './observers/watch-logs.ts';
import { runPhases } from './phases.ts';
import { keepCrashedData, keepLogs } from './run-directory/keep-files.ts';
import type { RunState } from './run-state.ts';
import { runStreams } from './run-streams.ts';
import { startCluster } from './start-cluster.ts';
import { type StatusSampler, sampleStatus } from './status/sample-status.ts';
import { statusWriter } from './status/status-file.ts';
import type { TestPlan } from './test-plan.ts';
import { clientsWaitForResume, resumingLate } from './wait-for-resume.ts';

/** The timeout of one call of the nemesis. */
const NEMESIS_MS = 30_000;
/** Longer than any fault's own timeout, so that the fault can report what it observed. */
const INTERPRETER_MS = 120_000;

interface Running {
  readonly plan: TestPlan;
  readonly environment: Environment;
  readonly time: RunTime;
  readonly state: RunState;
  readonly assertions: AssertionCollector;
}

export async function recordHistory(plan: TestPlan, state: RunState): Promise<HarnessMeasures> {
  const { usualPorts, fixedPorts, software, folder: directory } = plan.system;
  /** Nodes that have not served yet. */
  const starting = new Set(plan.summary.nodes);
  let up: Environment | undefined;
  const environment = await state.stage('environment up', () =>
    plan.environment.up({
      nodes: plan.summary.nodes,
      ports: plan.system.ports,
      ...(usualPorts && { usualPorts }),
      ...(fixedPorts && { fixedPorts }),
      egress: plan.system.egress !== false,
      clientNodes: clientNodes(plan.summary),
      ...(software !== undefined && { software }),
      ...(directory !== undefined && { folder: directory }),
      needs: [...plan.faults.flatMap(faultNeeds), ...(plan.cutClients ? (['cut-clients'] as const) : [])],
      note: (text) => state.observer.note?.(text),
      directory: state.directory.path ?? '',
      signal: state.signal,
      onUnexpectedExit: (exit) =>
        handleExit(plan, state, exit, {
          node: up?.nodes.find(({ name }) => name === exit.node),
          isStarting: starting.has(exit.node),
        }),
      onExcusedExit: (node) => void state.restartNode?.(node),
      onLost: (reason) => state.abort(new EnvironmentError(`lost contact with the cluster: ${reason}`)),
      onMisuse: (error) => state.abort(error),
    }),
  );
  up = environment;
  state.onEnvironment(environment);
  state.addVersions(environment.versions ?? {});
  const { time = realTime } = environment;
  state.timeBy(time);
  const assertions = new AssertionCollector(plan.system, environment.nodes);
  const running = { plan, environment, time, state, assertions };
  // The built-in simulator's log lines already have timestamps.
  const hasOwnTimes = plan.environment.epochMs !== undefined;
  const watch = hasOwnTimes ? undefined : watchLogs(environment.nodes.flatMap((node) => node.logFiles));
  try {
    return await time.drive(async () => {
      await state.stage('faults', async () => refuseMissingCapabilities(plan, environment));
      await state.stage('system up', () =>
        startCluster(plan, { nodes: environment.nodes, time, ending: state.ending, starting }),
      );
      rejectUnknownProcesses(plan);
      for (const text of (await plan.system.warnings?.(environment.nodes, state.ending)) ?? [])
        state.warn(text);
      state.addVersions((await plan.system.versions?.(environment.nodes)) ?? {});
      using _ = await startClients(running);
      if (plan.summary.durableStart)
        await Promise.all(environment.nodes.map(async (node) => node.syncDisk?.()));
      const report = await state.stage('operations', () => operate(running));
      const isKept = plan.keep && !state.isCutOff;
      if (!isKept) await state.stage('system down', () => stopAll(running));
      else for (const line of (await environment.keep?.()) ?? []) state.observer.note?.(line);
      const { eventLoopLagMs, achievedRate, lateReplies } = report;
      return { eventLoopLagMs, achievedRate, lateReplies };
    });
  } catch (error) {
    // If virtual time stopped, the waiting stage has not thrown.
    state.failedStage ??= state.currentStage;
    throw error;
  } finally {
    watch?.[Symbol.dispose]();
    const messageCounts = environment.messageCounts?.();
    if (messageCounts !== undefined) state.seen.messageCounts = messageCounts;
    const commandWords = plan.environment.simulatesController && plan.system.commandWords?.();
    if (commandWords) state.seen.commandWords = commandWords;
    const note = (text: string): void => state.observer.note?.(text);
    if (state.directory.path !== undefined && !state.isAborted) {
      await readAssertions(running);
      await keepLogs(plan.system, environment.nodes, state.directory.path, note);
      const crashed = environment.nodes.filter(({ name }) =>
        state.findings.some(({ node }) => node === name),
      );
      await keepCrashedData(crashed, state.directory.path, note);
    }
    await state.stage('environment down', async () => {
      try {
        await environment[Symbol.asyncDispose]();
      } catch (error) {
        state.problem('environment down', error);
      }
    });
  }
}

function handleExit(
  plan: TestPlan,
  state: RunState,
  exit: UnexpectedExit,
  { node, isStarting }: { readonly node: Node | undefined; readonly isStarting: boolean },
): void {
  const error = startError(exit, plan.system.ports, node);
  const excuse = error === undefined ? plan.system.excuseExit?.(exit, isStarting) : undefined;
  if (excuse !== undefined) return isStarting ? state.observer.note?.(excuse) : state.warn(excuse);
  if (error === undefined && state.applyRestartPolicy?.(exit) === true) return;
  // All nodes are stopped at once, so one may lose its database just before its own signal arrives.
  if (
    state.currentStage === 'system down' &&
    plan.system.restartsAfter?.(exit) === true &&
    isOrdinaryExit(exit)
  )
    return;
  if (error === undefined) state.unexpectedExit(exit);
  // Fuzz trials use --stop-on-crash. Their drawn settings and timing can crash a store whose command is right.
  const isCrash = error === undefined && plan.stopOnCrash === true && exit.code !== 0;
  // A process that exits during cluster startup is not restarted.
  if (isStarting && isCrash) state.endForStartupCrash();
  else if (isStarting) state.abort(error ?? neverServed(exit, node?.logFiles[0]));
  else if (error !== undefined) state.endFor(error);
}

/** Refuses faults that are not possible here, before anything is started. */
function refuseMissingCapabilities(plan: TestPlan, environment: Environment): void {
  for (const fault of plan.faults) {
    for (const need of needsOfRunning(fault)) {
      const reason = environment.lacks(need);
      if (reason !== undefined)
        throw new ImpossibleFaultError(fault, `the ${fault} fault is not possible here: ${reason}`);
    }
  }
  const reason = plan.cutClients ? environment.lacks('cut-clients') : undefined;
  if (reason !== undefined) throw new EnvironmentError(`cutting off clients is not possible here: ${reason}`);
}

/** A node's process names are not known until it has started. */
function rejectUnknownProcesses({ faultTargets = {}, system }: TestPlan): void {
  const known = system.programs?.names() ?? [];
  for (const value of Object.values(faultTargets).flat()) {
    const program = parseProcessTarget(value)?.program;
    if (program === undefined || known.includes(program)) continue;
    const reason = known.length === 0 ? 'start returns only one process' : allowedInstead(program, known);
    throw new UsageError(`--nemesis: ${system.name} nodes have no process named '${program}'; ${reason}`);
  }
}

/** Starts client processes before the history begins, so that they take no time from the warm-up. */
async function startClients(running: Running): Promise<Disposable | undefined> {
  const { plan, state } = running;
  const nodes = servingNodes(running);
  const { startClients: start } = plan.system;
  if (start === undefined) return undefined;
  const targets = Array.from({ length: plan.summary.concurrency }, (_, i) => nodes[i % nodes.length] as Node);
  return state.stage('clients up', () => start(targets, state.ending, plan.workload.object));
}

function servingNodes({ plan, environment }: Running): readonly Node[] {
  const names = clientNodes(plan.summary);
  return environment.nodes.filter(({ name }) => names.includes(name));
}

/** Runs the phases. Every fault is healed before this returns or throws. */
async function operate(running: Running): Promise<InterpreterReport> {
  const { plan, environment, time, state } = running;
  using streams = runStreams(plan, time);
  const stream = streams.operations;
  const isHermetic = plan.environment.simulatesController === true;
  let callTimeMs = 0;
  let lastWriter: string | undefined;
  const { nodes } = environment;
  const served = servingNodes(running);
  const clock = clockFromNow(time);
  const crashes = { hasCrashed: () => state.hasNewCrash, crashLoopingNode: () => state.crashLoopingNode };
  const recovery =
    plan.recovery && awaitRecovery(plan.recovery, { nodes, served, clock, timer: time, ...crashes });
  const { faults, composed, context } = makeNemesis(running, recovery, {
    stream: streams.faults,
    lastWriter: () => lastWriter,
    ...(isHermetic && { callTimeMs: () => callTimeMs }),
  });
  const lifecycle = new NodeLifecycle({ plan, state, context, nodes, clock }, composed);
  const { nemesis } = lifecycle;
  const healEarly = () => void restore(nemesis, state);
  state.ending.addEventListener('abort', healEarly);
  const nodeOf = (thread: number) => served[thread % served.length]?.name ?? '';
  const restrained = plan.waitForResume && { restraint: clientsWaitForResume(nodeOf) };
  const nodesByName = new Map(nodes.map((node) => [node.name, node]));
  const { path } = state.directory;
  const { watchClaims } = environment;
  const watch =
    path === undefined
      ? undefined
      : watchLeaders({
          system: knownLeaders(plan.system, environment),
          nodes,
          clock,
          timer: time,
          wallMs: () => time.wallMs(),
          write: leaderLines(path, (reason) => state.observer.note?.(reason)),
          ...(watchClaims && { watchClaims }),
        });
  const internals = watchInternals(running);
  const sampler = startSampler(running, clock, internals);
  try {
    return await interpret({
      generator: plan.script ?? runPhases({ ...plan.summary, ...plan, faults, stream, ...restrained }),
      threads: plan.summary.concurrency,
      ...(isHermetic && { stream: stream.fork('threads'), hasThreadStreams: true }),
      ...(plan.stopped && { isLeftOut: stoppedCalls(plan.stopped) }),
      nodeOf,
      openClient: (thread, _process, signal) => {
        const node = nodesByName.get(nodeOf(thread));
        if (node === undefined) throw new Error(`thread ${thread} has no node`);
        return plan.system.openClient(node, signal, plan.workload.object);
      },
      nemesis: plan.waitForResume ? resumingLate(nemesis, time) : nemesis,
      nemesisTimeoutMs:
        INTERPRETER_MS + (plan.recovery?.timeoutMs ?? 0) + (environment.maxRestartDelayMs ?? 0),
      clock,
      timers: time.timers,
      measureLag: () => time.measureLag(),
      opTimeoutMs: plan.summary.opTimeoutMs,
      ...(plan.workload.answers === undefined ? {} : { answers: plan.workload.answers }),
      findReplyMismatch: plan.workload.findReplyMismatch,
      record(op) {
        if (op.type === 'ok' && !isRead(op, plan.workload.reads)) lastWriter = op.node;
        if (op.process === 'nemesis' && op.type === 'invoke') callTimeMs = Math.floor(op.time / nanosPerMs);
        recovery?.observe(op);
        sampler?.observe(op);
        running.assertions.observe(op);
        state.record(op);
        internals?.observe(op);
        lifecycle.observe(op);
      },
      signal: state.ending,
    });
  } finally {
    state.ending.removeEventListener('abort', healEarly);
    const unwatched = watch?.stop();
    await restore(nemesis, state);
    await unwatched;
    await sampler?.stop();
    await lifecycle.finish();
  }
}

function watchInternals({ plan, environment, state, assertions }: Running): InternalsWatch | undefined {
  if (plan.failFast !== true || !hasInternalChecks(plan.system)) return undefined;
  return new InternalsWatch({
    nodes: environment.nodes,
    neverLogged: forbiddenPatterns(plan.system, plan.summary.nodes),
    allow: plan.summary.allow ?? [],
    known: plan.continueAfter ?? [],
    history: () => state.history(),
    exits: () => state.findings,
    assertions: () => assertions.peek(),
    onViolation: (sentence) => state.endForViolation(sentence),
  });
}

function startSampler(
  { plan, environment, time, state }: Running,
  clock: Clock,
  internals: InternalsWatch | undefined,
): StatusSampler | undefined {
  const { status } = plan.system;
  if (status === undefined || state.directory.path === undefined) return undefined;
  const report = (error: Error): void => state.problem('status', error);
  const write = statusWriter(state.directory.path, report);
  return sampleStatus({
    status,
    nodes: environment.nodes.filter(({ name }) => systemOfNode(plan.system, name).status !== undefined),
    clock,
    timer: time,
    write(line) {
      write(line);
      internals?.addSample(line);
    },
    onAdapterError: report,
  });
}

async function readAssertions({ assertions: collector, state }: Running): Promise<void> {
  const { assertions, problems, warnings } = await collector.collect();
  if (assertions.length > 0) state.seen.assertions = assertions;
  for (const message of problems) state.problem('assertions', message);
  for (const message of warnings) state.warn(message);
}

/** Falls back on inferring the leader from traffic if the system cannot report it. */
function knownLeaders(system: System, environment: Environment): Pick<System, 'leaders'> {
  if (system.leaderless || system.leaders !== undefined || environment.likelyLeaders === undefined)
    return system;
  return {
    async leaders(asked) {
      const likely = (await environment.likelyLeaders?.()) ?? [];
      return likely
        .filter((node) => asked.some(({ name }) => name === node))
        .map((node) => ({ node, term: 0 }));
    },
  };
}

function makeNemesis(
  { plan, environment, time, state }: Running,
  recovery: NamedNemesis | undefined,
  ofRun: Pick<FaultContext, 'stream' | 'lastWriter' | 'callTimeMs'>,
): { faults: Fault[]; composed: Nemesis; context: FaultContext } {
  const context: FaultContext = {
    environment: withoutCompleted(environment, plan.system),
    system: plan.system,
    nodeStates: nodeStates(
      environment.nodes.map((node) => node.name),
      () => time.now(),
    ),
    linkRules: linkRules(),
    reachedNodes: trackReachedNodes({ environment, system: plan.system }),
    isIntervalDefault: plan.isIntervalDefault === true,
    ...ofRun,
    intervalMs: plan.nemesisIntervalMs,
    faultCount: plan.faults.length,
    ...(plan.intervalGrows && { intervalGrows: true }),
    ...(plan.shortestWaitMs !== undefined && { shortestWaitMs: plan.shortestWaitMs }),
    timer: time,
    hostClockMs: () => time.wallMs(),
    ...(environment.rareCode && { rareCode: environment.rareCode }),
    cutClients: plan.cutClients,
    intend: async (intent) => state.directory.intend(intent),
  };
  if (needsRareCode(plan)) environment.rareCode?.watch();
  const faults = plan.faults.map((name) => {
    const targets = plan.faultTargets?.[name];
    return makeFault(name, { ...context, ...(targets && { targets }) });
  });
  const parts = [...faults, awaitLeader(context, plan.leaderMs), ...(recovery ? [recovery] : [])];
  const timeoutMs = NEMESIS_MS + (environment.maxRestartDelayMs ?? 0);
  return { faults, composed: composeNemesis(parts, { timer: time, timeoutMs }), context };
}

async function restore(nemesis: Nemesis, state: RunState): Promise<void> {
  const outcome = await nemesis.restore();
  const heldIn = Object.values(outcome.evidence).flatMap((each) => rarePlacesIn(Object(each).evidence));
  if (heldIn.length > 0) state.seen.heldAtEnd = heldIn;
  // The reason of an aborted run has been reported already.
  if (outcome.status === 'failed' && !state.isAborted)
    state.problem('heal', outcome.reason ?? 'a fault could not be verified as healed');
}

/** Stops the nodes gracefully so that their logs are complete. The environment kills any that remain. */
async function stopAll({ plan, environment, state }: Running): Promise<void> {
  await Promise.all(
    environment.nodes.map(async (node) => {
      try {
        if ((await node.state()) === 'running') await plan.system.stop(node);
      } catch (error) {
        state.observer.note?.(
          `${node.name} did not stop gracefully: ${error instanceof Error ? error.message : String(error)}`,
        );
      }
    }),
  );
}
