// Runs a test from start to finish: up, clients and nemesis, heal, final reads, down, check. A failure along the way is recorded as
// a problem of the run, and whatever was recorded until then is checked.

import type { HarnessMeasures } from '../api/run.ts';
import { maskNodeFiles } from '../core/secrets/mask-node-files.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import { makeRunDirectory, RunDirectory, type RunKeeper } from '../run-directory/run-directory.ts';
import {
  type Cluster,
  noteBlockedNodes,
  refuseImpossibleFaults,
  startEnvironment,
  stopEnvironment,
} from './cluster/cluster.ts';
import { inspectSystem } from './cluster/inspect-system.ts';
import { startCluster, syncFirstStart } from './cluster/start-cluster.ts';
import { stopCluster } from './cluster/stop-cluster.ts';
import { concludeRun } from './conclude-run.ts';
import { createObservers, type Observers } from './observers/observers.ts';
import { operate } from './operate.ts';
import { startClients } from './prepare-clients.ts';
import { type KeeperMaker, type RunOptions, RunState } from './state/run-state.ts';
import type { TestPlan } from './state/test-plan.ts';

interface FinishedRun<Keeper extends RunKeeper = RunDirectory> {
  readonly run: TestRun;
  readonly directory: Keeper;
}

/** Is called once the run has its directory. */
type OnOpen = (state: RunState) => void;

/** Throws UsageError for a plan that cannot be run, EnvironmentError when the run directory cannot be made. */
export function runTest(plan: TestPlan, options: RunOptions = {}, onOpen?: OnOpen): Promise<FinishedRun> {
  const { directory, summary, environment } = plan;
  // Keep the name short: node data lives in this directory, and a Unix socket path is limited to 107 bytes.
  const name = environment.simulatesController === true ? 'run' : summary.name;
  return runAndKeep(
    plan,
    options,
    (startedAt, onWriteError) => new RunDirectory(makeRunDirectory(directory, name, startedAt), onWriteError),
    onOpen,
  );
}

/** Like {@link runTest}, but stores the run in whatever `makeKeeper` creates. */
export async function runAndKeep<Keeper extends RunKeeper>(
  plan: TestPlan,
  options: RunOptions,
  makeKeeper: KeeperMaker<Keeper>,
  onOpen?: OnOpen,
): Promise<FinishedRun<Keeper>> {
  const state = new RunState(plan, options, makeKeeper);
  await state.open();
  onOpen?.(state);
  const ending = await recordRun(plan, state).then(
    (measures) => ({ measures }),
    (error: unknown) => ({ error }),
  );
  state.directory.closeHistory();
  const { path } = state.directory;
  // A simulation's files are still in memory here, so they reach the disk masked.
  if (path !== undefined) maskNodeFiles(path, (text) => state.warn(text));
  if ('error' in ending) state.fail(ending.error);
  const runControl = (control: TestPlan) => runTest(control, { ...options, observer: {} });
  return { run: await concludeRun(plan, state, ending, runControl), directory: state.directory };
}

/** The part of a run that acts on the cluster. Faults are healed and everything is torn down on every code path. */
async function recordRun(plan: TestPlan, state: RunState): Promise<HarnessMeasures> {
  const cluster = await state.stage('environment up', () => startEnvironment(plan, state));
  const observers = createObservers(cluster);
  try {
    return await cluster.time.drive(async () => {
      await state.stage('faults', async () => refuseImpossibleFaults(cluster));
      await state.stage('system up', async () => {
        await observers.beforeStart();
        await startCluster(cluster);
      });
      await inspectSystem(cluster);
      using _ = await startClients(cluster);
      await syncFirstStart(cluster);
      const measures = await state.stage('operations', () => operate(cluster, observers));
      state.end.afterOperations();
      await observers.beforeStop();
      await stopCluster(cluster);
      return measures;
    });
  } catch (error) {
    // If virtual time stopped, the waiting stage has not thrown.
    state.failedStage ??= state.currentStage;
    throw error;
  } finally {
    await tearDown(cluster, observers);
  }
}

async function tearDown(cluster: Cluster, observers: Observers): Promise<void> {
  try {
    cluster.plan.system.closeConnections?.();
    await observers.afterStop();
    await noteBlockedNodes(cluster);
  } finally {
    // An adapter's function may have thrown, which must neither leave nodes behind nor hide what was observed.
    await cluster.state.stage('environment down', () => stopEnvironment(cluster));
    await observers.finish();
  }
}
