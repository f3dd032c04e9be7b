// Executes a plan and records its history. This is the part of a run with side effects. Faults are healed and everything is
// torn down on every code path.

import type { HarnessMeasures } from '../api/run.ts';
import type { Environment, Node } from '../core/environment.ts';
import { errorText } from '../core/error-text.ts';
import { EnvironmentError, ImpossibleFaultError, UsageError } from '../core/errors.ts';
import { localhostOptions } from '../core/localhost-routes.ts';
import { allowedInstead } from '../core/nearest-word.ts';
import { repairFactors } from '../core/replica-wait.ts';
import { clientNodes } from '../core/roles.ts';
import { realTime } from '../core/time/run-time.ts';
import { assertionExcuses } from '../nemesis/files/log-marks.ts';
import { parseProcessTarget } from '../nemesis/process/named-process-fault.ts';
import { faultNeeds, needsOfRunning } from '../nemesis/registry.ts';
import { findNodesWithoutFiles } from '../run-directory/empty-data.ts';
import { keepCrashedData, keepLogs } from '../run-directory/keep-files.ts';
import { writeRaftRecording } from '../run-directory/raft/recording-file.ts';
import { killingFaults } from '../verdict/notes/kills-without-files.ts';
import { settingFacts } from '../verdict/notes/unused-settings.ts';
import { ExitWatch } from './cluster/exit-watch.ts';
import { startCluster } from './cluster/start-cluster.ts';
import { stopCluster } from './cluster/stop-cluster.ts';
import { AssertionCollector } from './observers/assertions/assertion-collector.ts';
import { RaftWatch } from './observers/raft/raft-watch.ts';
import { type SlowingTimer, slowingTimer } from './observers/slowing-timer.ts';
import { watchLogs } from './observers/watch-logs.ts';
import { operate, type Running, servingNodes } from './operate.ts';
import { upWithExcuseExits } from './released/excuse-exits.ts';
import type { RunState } from './state/run-state.ts';
import type { TestPlan } from './state/test-plan.ts';

export async function recordHistory(plan: TestPlan, state: RunState): Promise<HarnessMeasures> {
  const { usualPorts, fixedPorts, software, folder: directory } = plan.system;
  const exits = new ExitWatch(plan, state);
  const environment = await state.stage('environment up', () =>
    upWithExcuseExits(plan.environment, {
      nodes: plan.summary.nodes,
      ports: plan.system.ports,
      ...(usualPorts && { usualPorts }),
      ...(fixedPorts && { fixedPorts }),
      ...localhostOptions(plan.system, plan.summary.nodes),
      egress: plan.system.egress !== false,
      clientNodes: clientNodes(plan.summary),
      ...(software !== undefined && { software }),
      ...(directory !== undefined && { folder: directory }),
      needs: [...plan.faults.flatMap(faultNeeds), ...(plan.cutClients ? (['cut-clients'] as const) : [])],
      note: (text) => state.observer.note?.(text),
      directory: state.directory.path ?? '',
      signal: state.signal,
      onUnexpectedExit: (exit) => exits.onExit(exit),
      onLost: (reason) => state.abort(new EnvironmentError(`lost contact with the cluster: ${reason}`)),
      onMisuse: (error) => state.abort(error),
    }),
  );
  exits.nodes = environment.nodes;
  state.onEnvironment(environment);
  state.addVersions(environment.versions ?? {});
  const { time = realTime } = environment;
  state.timeBy(time);
  const assertions = new AssertionCollector(plan.system, environment.nodes);
  const raft = new RaftWatch(plan, environment, time, (error) => reportRaftError(plan, state, error));
  const slowing = plan.environment.systemCalls && slowingTimer(time);
  const running = { plan, environment, time, slowing, state, exits, assertions, raft };
  const watch = watchLogTimes(plan, environment, slowing);
  try {
    return await time.drive(async () => {
      await state.stage('faults', async () => refuseMissingCapabilities(plan, environment));
      await state.stage('system up', async () => {
        await raft.start();
        using _ = plan.risksFirstStart ? undefined : environment.reuseFirstStart?.();
        await startCluster(plan, {
          nodes: environment.nodes,
          time,
          ending: state.ending,
          starting: exits.starting,
          onError: (node, text) => state.observer.startError?.(node, text),
        });
      });
      const sentence = plan.system.lostFirstWrite?.();
      if (sentence !== undefined) state.addBrokenCheck({ check: 'first-write', sentence });
      rejectUnknownProcesses(plan);
      for (const text of await plan.system.warnings(environment.nodes, state.ending)) state.warn(text);
      state.addVersions(await plan.system.versions(environment.nodes));
      using _ = await startClients(running);
      if (plan.summary.durableStart)
        await Promise.all(environment.nodes.map(async (node) => node.syncDisk?.()));
      const report = await state.stage('operations', () => operate(running));
      await raft.flush();
      // A server that shuts down may wait for its clients.
      plan.system.closeConnections?.();
      const isKept = plan.keep && !state.isCutOff;
      if (isKept) for (const line of (await environment.keep?.()) ?? []) state.observer.note?.(line);
      else if (!plan.killAtEnd) await state.stage('system down', () => stopCluster(running));
      const { eventLoopLagMs, achievedRate, lateReplies } = report;
      return { eventLoopLagMs, achievedRate, lateReplies };
    });
  } catch (error) {
    // If virtual time stopped, the waiting stage has not thrown.
    state.failedStage ??= state.currentStage;
    throw error;
  } finally {
    plan.system.closeConnections?.();
    watch?.[Symbol.dispose]();
    const messageCounts = environment.messageCounts?.();
    if (messageCounts !== undefined) state.seen.messageCounts = messageCounts;
    const commandWords = plan.environment.simulatesController && plan.system.commandWords();
    if (commandWords) state.seen.commandWords = commandWords;
    const note = (text: string): void => state.observer.note?.(text);
    if (state.directory.path !== undefined && !state.isAborted) {
      await readAssertions(running);
      await noteEmptyData(running);
      await saveRaftMessages(running, state.directory.path);
      await keepLogs(plan.system, environment.nodes, state.directory.path, note);
      const { crashes } = state;
      const crashed = environment.nodes.filter(({ name }) => crashes.some(({ node }) => node === name));
      await keepCrashedData(crashed, state.directory.path, note);
    }
    // On a running cluster, declared settings are not part of the plan.
    const reads = plan.summary.isAttached ? undefined : plan.system.readSettings?.();
    if (reads !== undefined) Object.assign(state.seen, settingFacts(plan, reads));
    await state.stage('environment down', async () => {
      try {
        await environment[Symbol.asyncDispose]();
      } catch (error) {
        state.problem('environment down', error);
      }
    });
  }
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

async function saveRaftMessages({ plan, state, raft }: Running, directory: string): Promise<void> {
  try {
    const { recording, facts } = await raft.finish();
    Object.assign(state.seen, facts);
    state.raftRecording = recording;
    if (recording !== undefined) writeRaftRecording(directory, recording);
  } catch (error) {
    reportRaftError(plan, state, error);
  }
}

function reportRaftError({ summary }: TestPlan, state: RunState, error: unknown): void {
  // Without the declaration, unusable messages change no verdict.
  if (!summary.declaresRaft)
    return state.warn(`Raft's rules were not checked to the end: ${errorText(error)}`);
  state.problem('Raft messages', error);
  // The event whose observer found the error is not in the history yet.
  if (state.currentStage === 'operations') queueMicrotask(() => state.endForProblem());
}

async function noteEmptyData({ plan, environment, state }: Running): Promise<void> {
  const { summary, system } = plan;
  if (killingFaults(summary).length === 0 || summary.isAttached || system.isBuiltIn || state.isCutOff) return;
  const empty = await findNodesWithoutFiles(
    environment.nodes,
    plan.environment.simulatesController === true,
    system.configurationFiles?.() ?? [],
  );
  if (empty.length > 0) state.seen.nodesWithoutFiles = empty;
}

async function readAssertions({ assertions: collector, state }: Running): Promise<void> {
  const { assertions, problems, warnings } = await collector.collect(assertionExcuses(state.history()));
  if (assertions.length > 0) state.seen.assertions = assertions;
  for (const message of problems) state.problem('assertions', message);
  for (const message of warnings) state.warn(message);
}

function watchLogTimes(plan: TestPlan, { nodes }: Environment, slowing: SlowingTimer | undefined) {
  // The built-in simulator's log lines already have timestamps.
  if (plan.environment.epochMs !== undefined) return undefined;
  const regularWaitMs = repairFactors.virtual * plan.finalMs + (plan.workload.recheck?.quietTimeMs ?? 0);
  const logFiles = nodes.flatMap((node) => node.logFiles);
  return watchLogs(logFiles, (ms) => slowing?.pauseMs(ms, regularWaitMs) ?? ms);
}
