// Runs the clients, the nemesis and the observers on a cluster that is up.

import { clockErrorMs, maxClockErrorMs } from '../../checkers/faults/clock-error.ts';
import { evidenceIn } from '../../checkers/faults/fault-record.ts';
import { faultSpans } from '../../checkers/faults/fault-spans.ts';
import { rarePlacesIn } from '../../checkers/faults/rare-places.ts';
import type { Op } from '../../checkers/history/operation.ts';
import type { Environment, Node } from '../core/environment.ts';
import { diskTimeoutMs } from '../core/process/lossy-disk.ts';
import { clientNodes } from '../core/roles.ts';
import type { Client } from '../core/system.ts';
import { rolesOf, systemOfNode } from '../core/system-roles.ts';
import { type Clock, nanosPerMs } from '../core/time/clock.ts';
import { clockFromNow, type RunTime } from '../core/time/run-time.ts';
import { adds } from '../facts/additions.ts';
import { lapSize } from '../facts/lap-size.ts';
import type { OpGenerator } from '../generator/generator.ts';
import { awaitLeader } from '../nemesis/await-leader.ts';
import { needsRareCode } from '../nemesis/await-rare-code.ts';
import { composeNemesis, type NamedNemesis } from '../nemesis/compose.ts';
import { type FaultContext, nodeNames } from '../nemesis/fault-context.ts';
import { findLeaders } from '../nemesis/leaders/find-leaders.ts';
import { mayHaveLeader } from '../nemesis/leaders/may-have-leader.ts';
import { WriteEvidence } from '../nemesis/leaders/write-evidence.ts';
import type { Fault, Nemesis } from '../nemesis/nemesis.ts';
import { linkRules } from '../nemesis/network/link-rules.ts';
import { outagesOf } from '../nemesis/outages.ts';
import { nodeStates } from '../nemesis/process/node-states.ts';
import { faultBands, makeFault } from '../nemesis/registry.ts';
import { trackReachedNodes } from '../nemesis/roles/reached-roles.ts';
import { withinRoleOf, withoutCompleted } from '../nemesis/roles/role-context.ts';
import { rareStep } from '../nemesis/storm/waits.ts';
import { leaderLines } from '../run-directory/leaders-file.ts';
import { statusWriter } from '../run-directory/status-file.ts';
import { parseBackground } from '../verdict/laps/background-errors.ts';
import { isStalled } from '../verdict/laps/is-stalled.ts';
import { isKnownViolation, majorityCheck, majoritySignature } from '../verdict/signatures.ts';
import type { ExitWatch } from './cluster/exit-watch.ts';
import { NodeLifecycle } from './cluster/node-lifecycle.ts';
import { type InterpreterReport, interpret } from './interpreter/interpreter.ts';
import { paddingClient } from './interpreter/padding-client.ts';
import { RefusedCalls } from './interpreter/refused-calls.ts';
import { stoppedCalls } from './interpreter/stopped-calls.ts';
import type { AssertionCollector } from './observers/assertions/assertion-collector.ts';
import type { RaftWatch } from './observers/raft/raft-watch.ts';
import { type StatusSampler, sampleStatus } from './observers/sample-status.ts';
import type { SlowingTimer } from './observers/slowing-timer.ts';
import { ExceptionWatch } from './observers/watch-exceptions.ts';
import { watchLeaders } from './observers/watch-leaders.ts';
import { type ViolationWatch, watchViolations } from './observers/watch-violations.ts';
import { runPhases } from './phases/phases.ts';
import type { ScheduleOptions } from './phases/schedule-options.ts';
import { clientsWaitForResume, resumingLate } from './phases/wait-for-resume.ts';
import { awaitRecovery } from './recovery/await-recovery.ts';
import { recordFollowers } from './recovery/record-followers.ts';
import { runStreams } from './run-streams.ts';
import type { RunState } from './state/run-state.ts';
import type { TestPlan } from './state/test-plan.ts';

/** The timeout of one call of the nemesis. */
const NEMESIS_MS = 30_000;
/** Longer than any fault's own timeout, so that the fault can report what it observed. */
const INTERPRETER_MS = 120_000;

export interface Running {
  readonly plan: TestPlan;
  readonly environment: Environment;
  readonly time: RunTime;
  /** Replaces `time` for the observers that poll, where a run may wait for hours. */
  readonly slowing?: SlowingTimer | undefined;
  readonly state: RunState;
  readonly exits: ExitWatch;
  readonly assertions: AssertionCollector;
  readonly raft: RaftWatch;
}

/** Receives every event of the history. */
interface OpObserver {
  observe(op: Op): void;
}

export function servingNodes({ plan, environment }: Running): readonly Node[] {
  const names = clientNodes(plan.summary);
  return environment.nodes.filter(({ name }) => names.includes(name));
}

/** Runs the phases. Every fault is healed before this returns or throws. */
export async function operate(running: Running): Promise<InterpreterReport> {
  const { plan, environment, time, state, exits } = running;
  using streams = runStreams(plan, time);
  const stream = streams.operations;
  const isHermetic = plan.environment.simulatesController === true;
  let callTimeMs = 0;
  const writes = new WriteEvidence(plan.workload.reads);
  const { nodes } = environment;
  const served = servingNodes(running);
  const clock = clockFromNow(time);
  const { recovery, ...deadlines } = watchRecovery(running, clock, (node): boolean => lifecycle.isGone(node));
  const { faults, composed, context } = makeNemesis(running, recovery, {
    stream: streams.faults,
    writes,
    isDiscarded: () =>
      state.ending.aborted && !state.isCutOff && !plan.keep && plan.summary.isAttached !== true,
    ...(isHermetic && { callTimeMs: () => callTimeMs }),
  });
  const lifecycle = new NodeLifecycle({ plan, state, exits, context, clock, ...deadlines }, composed);
  const { nemesis } = lifecycle;
  const healEarly = () => void restore(nemesis, state);
  state.ending.addEventListener('abort', healEarly);
  const nodeOf = (thread: number) => served[thread % served.length]?.name ?? '';
  const restraint = plan.waitForResume ? clientsWaitForResume(nodeOf) : undefined;
  const isStopped = plan.stopped && stoppedCalls(plan.stopped);
  const refused = plan.avoidRefusals ? new RefusedCalls(nodeOf, plan.workload.reads) : undefined;
  const outages = outagesOf(plan, environment, streams.faults);
  const nodesByName = new Map(nodes.map((node) => [node.name, node]));
  const watch = recordLeaders(running, context, clock);
  const violations = watchViolations(running);
  const exceptions = new ExceptionWatch(nodes, plan.summary.faults);
  const sampler = startSampler(running, clock, violations);
  const recorder: OpObserver = { observe: (op) => state.record(op) };
  // Those after the recorder read the history, and need the event in it.
  const observers: readonly (OpObserver | undefined)[] = [
    writes,
    recovery,
    refused,
    running.slowing,
    sampler,
    running.assertions,
    running.raft,
    exceptions,
    recorder,
    violations,
    lifecycle,
  ];
  try {
    return await interpret({
      generator: generatorOf(running, {
        faults,
        stream,
        outages,
        ...deadlines,
        ...(restraint && { restraint }),
      }),
      threads: plan.summary.concurrency,
      marksAddedCalls: plan.summary.marksAddedCalls,
      ...(isHermetic && { stream: stream.fork('threads'), hasThreadStreams: true }),
      isLeftOut: (planned, now) => isStopped?.(planned, now) === true || refused?.isLeftOut(planned) === true,
      nodeOf,
      openClient: (thread, _process, signal) => {
        const node = nodesByName.get(nodeOf(thread));
        if (node === undefined) throw new Error(`thread ${thread} has no node`);
        return openClient(plan, node, signal);
      },
      nemesis: plan.waitForResume ? resumingLate(nemesis, time) : nemesis,
      nemesisTimeoutMs:
        INTERPRETER_MS +
        (recovery?.nemesis.timeoutMs ?? 0) +
        (environment.maxRestartDelayMs ?? 0) +
        maxStopGraceMs(environment),
      clock,
      timers: time.timers,
      subscribe: (notify) => environment.steps?.onAlarm((step) => notify(rareStep(step))),
      measureLag: () => time.measureLag(),
      opTimeoutMs: plan.summary.opTimeoutMs,
      ...(plan.workload.answers === undefined ? {} : { answers: plan.workload.answers }),
      findReplyMismatch: plan.workload.findReplyMismatch,
      record(op) {
        if (op.process === 'nemesis' && op.type === 'invoke') callTimeMs = Math.floor(op.time / nanosPerMs);
        for (const observer of observers) observer?.observe(op);
      },
      signal: state.ending,
    });
  } finally {
    state.ending.removeEventListener('abort', healEarly);
    violations.stop();
    state.failFast?.end();
    const unwatched = watch?.stop();
    await restore(nemesis, state);
    await unwatched;
    await sampler?.stop();
    await lifecycle.finish(() => recordFollowers(running, { ...deadlines, clock, sampler, lifecycle }));
    const reader = { listsOutage: plan.system.listsOutage, mask: plan.maskSecrets ?? String };
    const logged = exceptions.collect(reader, state.exits);
    if (logged.length > 0) state.seen.loggedExceptions = logged;
  }
}

function openClient(
  { system, workload, summary }: TestPlan,
  node: Node,
  signal: AbortSignal,
): Promise<Client> {
  const opened = system.openClient(node, signal, workload.object);
  const { largeValueBytes: bytes } = summary;
  return bytes === undefined ? opened : opened.then((client) => paddingClient(client, bytes));
}

function generatorOf(
  { plan, state }: Running,
  ofRun: Pick<ScheduleOptions, 'faults' | 'stream'> & Partial<ScheduleOptions>,
): OpGenerator {
  return (
    plan.script ?? runPhases({ ...plan.summary, ...plan, ...ofRun, doubtedKey: state.failFast?.doubtedKey })
  );
}

function watchRecovery(running: Running, clock: Clock, isGone: (node: string) => boolean) {
  const { plan, environment, time: timer, state, exits } = running;
  const { nodes } = environment;
  const { opTimeoutMs } = plan.summary;
  // A trial of the built-in register has no recovery plan, and fixed deadlines.
  const extraMs = () =>
    (plan.recovery ?? plan.returnTimeoutMs) === undefined
      ? 0
      : Math.min(maxClockErrorMs, clockErrorMs(state.history()));
  if (plan.recovery === undefined) return { recovery: undefined, extraMs };
  const { timeoutMs } = plan.recovery;
  const lap = lapSize(plan.summary);
  const recovery = awaitRecovery(lap, {
    nodes,
    clock,
    timer,
    opTimeoutMs,
    timeoutMs: () => timeoutMs + extraMs(),
    extraLaps: plan.extraLaps ?? 0,
    samplesSmallRises: plan.samplesSmallRises,
    background: plan.backgroundErrors === undefined ? undefined : parseBackground(plan.backgroundErrors),
    judgedSoFar: () => state.judgedSoFar(),
    facts: () => ({
      gone: nodes.map(({ name }) => name).filter(isGone),
      keepsCrashing: nodes.some(({ name }) => exits.keepsExiting(name)),
    }),
    hasCrashed: () => exits.hasNewCrash,
  });
  const withoutLaps = !adds(plan.summary, 'laps') && { isStalled: () => isStalled(state.judgedSoFar()) };
  return { recovery, lap, extraMs, ...withoutLaps };
}

function startSampler(
  { plan, environment, time, slowing, state }: Running,
  clock: Clock,
  violations: ViolationWatch,
): StatusSampler | undefined {
  const { status } = plan.system;
  if (status === undefined || state.directory.path === undefined) return undefined;
  const report = (error: Error): void => state.problem('status', error);
  const write = statusWriter(state.directory.path, report);
  return sampleStatus({
    status,
    nodes: environment.nodes.filter(({ name }) => systemOfNode(plan.system, name).status !== undefined),
    clock,
    timer: slowing ?? time,
    write(line) {
      write(line);
      violations.addSample(line);
    },
    onAdapterError: report,
  });
}

function recordLeaders({ environment, time, slowing, state }: Running, context: FaultContext, clock: Clock) {
  const { path } = state.directory;
  if (path === undefined) return undefined;
  const roles = rolesOf(context.system, nodeNames(environment));
  const watched =
    roles.length === 1 ? roles : roles.filter((role) => mayHaveLeader(role) || role.system.raft);
  return watchLeaders({
    find: (node, signal) => findLeaders(withinRoleOf(context, node.name), [node], signal),
    nodes: environment.nodes.filter(({ name }) => watched.some(({ nodes }) => nodes.includes(name))),
    clock,
    timer: slowing ?? time,
    wallMs: () => time.wallMs(),
    write: leaderLines(path, (reason) => state.observer.note?.(reason)),
    ...(environment.watchClaims && { watchClaims: environment.watchClaims }),
  });
}

function makeNemesis(
  { plan, environment, time, state, raft }: Running,
  recovery: NamedNemesis | undefined,
  ofRun: Pick<FaultContext, 'stream' | 'writes' | 'isDiscarded' | 'callTimeMs'>,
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
    ...(plan.recovery && { recoveryTimeoutMs: plan.recovery.timeoutMs }),
    activeFaults: () =>
      faultSpans(state.history(), faultBands(plan.faults)).flatMap(({ fault, endIndex }) =>
        endIndex === undefined ? fault : [],
      ),
    ...(plan.intervalGrows && { intervalGrows: true, firstFailover: { tookMs: 0 } }),
    ...(plan.shortestWaitMs !== undefined && { shortestWaitMs: plan.shortestWaitMs }),
    timer: time,
    hostClockMs: () => time.wallMs(),
    ...(environment.rareCode && { rareCode: environment.rareCode }),
    ...(plan.environment.epochMs !== undefined && { replaysStoredRuns: true }),
    // A fault needs slow links to act between two messages.
    ...(environment.lacks('delay') === undefined && { raft }),
    // A node that was just killed or paused still has recent appends.
    appends: {
      leadersAmong: (nodes) =>
        raft.leadersAmong(nodes)?.filter(({ node }) => context.nodeStates.state(node) === 'running'),
    },
    strikeNow: environment.strikeNow,
    steps: environment.steps,
    storm: { restarted: new Set() },
    isMajorityStallKnown: isKnownViolation(plan.continueAfter ?? [], majorityCheck, majoritySignature),
    ...(plan.stopOnCrash === true && plan.overtimeMs ? { trialStallMs: plan.overtimeMs } : {}),
    allNodes: plan.summary.nodes,
    untargetedFaults: plan.faults.filter((name) => plan.faultTargets?.[name] === undefined),
    cutClients: plan.cutClients,
    intend: async (intent) => state.directory.intend(intent),
  };
  if (needsRareCode(plan.faults, plan.faultTargets)) environment.rareCode?.watch();
  const faults = plan.faults.map((name) => {
    const targets = plan.faultTargets?.[name];
    return (plan.makeFault ?? makeFault)(name, { ...context, ...(targets && { targets }) });
  });
  const parts = [...faults, awaitLeader(context, plan.leaderMs), ...(recovery ? [recovery] : [])];
  // A busy kernel may take long to release a disk that has lost power.
  const diskMs = plan.faults.includes('power') ? diskTimeoutMs : 0;
  const timeoutMs = NEMESIS_MS + diskMs + (environment.maxRestartDelayMs ?? 0);
  const stopGraceMs = maxStopGraceMs(environment);
  return { faults, composed: composeNemesis(parts, { timer: time, timeoutMs, stopGraceMs }), context };
}

function maxStopGraceMs({ nodes }: Environment): number {
  return Math.max(0, ...nodes.map(({ image }) => image?.config.stopGraceMs ?? 0));
}

async function restore(nemesis: Nemesis, state: RunState): Promise<void> {
  const outcome = await nemesis.restore();
  const heldIn = Object.values(outcome.evidence).flatMap((each) => rarePlacesIn(evidenceIn(each)));
  if (heldIn.length > 0) state.seen.heldAtEnd = heldIn;
  // The reason of an aborted run has been reported already.
  if (outcome.status === 'failed' && !state.isAborted)
    state.problem('heal', outcome.reason ?? 'a fault could not be verified as healed');
}
