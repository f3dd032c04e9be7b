// Runs a store once in the simulator. The history is recorded inside the simulation, and checked outside.

import { existsSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { imageVersions } from '../../../docker/images/run-images.ts';
import { checkRecording } from '../../check/check-recording.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { exitCodeOf, exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { maskNodeFiles } from '../../core/secrets/mask-node-files.ts';
import { rememberStart } from '../../core/started-here.ts';
import { writeJsonAtomically } from '../../core/write-atomically.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import type { RecordedExit } from '../../facts/recorded-facts.ts';
import { parseSavedConfig, type SavedConfig } from '../../plan/config/saved-config.ts';
import { identityOf } from '../../plan/config/test-of-run.ts';
import { faultFileText, recordedFaults } from '../../plan/faults/recorded-faults.ts';
import { toArgv } from '../../plan/flags/config-command.ts';
import { settings } from '../../plan/settings/settings.ts';
import { systemOfConfig } from '../../plan/system-image.ts';
import { projectVariable } from '../../plan/user-files/compose-file.ts';
import { variablesNamedIn } from '../../plan/user-files/named-variables.ts';
import { isSystemFile } from '../../plan/user-files/system-file.ts';
import { saveComposeRecord } from '../../run-directory/compose-record.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { provenance } from '../../run-directory/provenance.ts';
import { readSavedRun } from '../../run-directory/read-run.ts';
import { makeRunDirectory } from '../../run-directory/run-directory.ts';
import { withAdapterOutput } from '../../simulator/adapter-output.ts';
import { isolationAdvice } from '../../simulator/isolation-advice.ts';
import {
  type EndedSimulation,
  launch,
  requireSimulator,
  type Simulation,
  simulatorFailure,
} from '../../simulator/launch.ts';
import { recordedSetup } from '../../simulator/recorded-setup.ts';
import type { SimulationFacts } from '../../simulator/simulation-facts.ts';
import { type Activity, readActivity } from '../../terminal/activity-file.ts';
import { controlRunLabel } from '../../terminal/run-status.ts';
import { judgedRun } from '../../verdict/check-run.ts';
import { crashesOf } from '../../verdict/live.ts';
import { readCheckedRun } from '../runner/read-checked-run.ts';
import { recordInputs } from './input-files.ts';
import { simulateControl } from './simulated-control.ts';
import { unpackStoreImages } from './store-images.ts';
import { pathFrom, rememberImage, rememberStore, replayedFaultsFile } from './store-of-run.ts';
import { crashCaveat, unsupportedCallsNote, withUnsupportedCalls } from './unsupported-calls.ts';

export interface StoreSimulation
  extends Pick<
    Simulation,
    | 'directory'
    | 'trace'
    | 'inspection'
    | 'stopAtNs'
    | 'signal'
    | 'onLine'
    | 'onSpawn'
    | 'onRunning'
    | 'isWarm'
    | 'recordsCoverage'
  > {
  readonly plan: Pick<PlanSummary, 'name' | 'seed' | 'config'>;
  /** Root of the run directories. */
  readonly out: string;
  /** Only the run's system calls matter, so it gets no control run. */
  readonly isRepetition?: boolean;
  readonly onActivity?: ((activity: Activity) => void) | undefined;
}

export interface RecordedSimulation extends EndedSimulation {
  /** The run directory; undefined if the run ended before it had one. */
  readonly folder?: string;
  /** The words of the nodes' commands, and the paths of their binaries. Absent if nodes ran images. */
  readonly programs?: readonly string[];
}

/** Throws EnvironmentError where machines cannot be simulated, and if the run has recorded nothing because of the simulator. */
export async function simulateStore(simulation: StoreSimulation): Promise<RecordedSimulation> {
  const ended = await simulateOnce(simulation);
  const { folder } = ended;
  const { plan, directory, signal, isRepetition, onLine, onSpawn } = simulation;
  if (folder === undefined || isRepetition) return ended;
  const control = await simulateControl(folder, async (config, out) => {
    if (signal.aborted || ended.facts?.signaled) return undefined;
    onLine(`${controlRunLabel} …`);
    simulation.onActivity?.(() => controlRunLabel);
    const common = { directory, signal, ...(onSpawn && { onSpawn }), onLine: () => {} };
    return (await simulateOnce({ ...common, plan: { ...plan, config }, out })).folder;
  });
  if (control === undefined) return ended;
  changeRun(folder, () => ({ control }));
  return { ...ended, exitCode: await renewVerdict(folder) };
}

/** After run.json has got facts that were not known inside. A check that runs out of time leaves a violation. Returns the exit code. */
async function renewVerdict(folder: string): Promise<number> {
  const { violation } = await readSavedRun(folder);
  const { verdict } = await readCheckedRun(folder, { isOwnRun: true });
  if (violation !== undefined && verdict.conclusion !== 'violation') return exitCodes.violation;
  changeRun(folder, () => ({ verdict }));
  return exitCodeOf(verdict.conclusion);
}

async function simulateOnce(simulation: StoreSimulation): Promise<RecordedSimulation> {
  const { plan, out, trace, signal, onLine, onSpawn } = simulation;
  const { directory = simulation.directory } = recordedSetup();
  const config = seenFrom(directory, simulation.directory, parseSavedConfig(plan.config));
  const adapter = isSystemFile(config.system) ? resolve(directory, config.system) : undefined;
  if (adapter !== undefined) rememberStore(adapter);
  if (config.image !== undefined) rememberImage(config.image);
  if (isSystemFile(config.workload)) rememberStart(['plan', identityOf(config)]);
  const modules = [config.system, config.workload].filter((file) => isSystemFile(file));
  const variables = variablesNamedIn(modules.map((file) => resolve(directory, file)));
  const faults =
    config.faults && faultFileText((await recordedFaults(resolve(directory, config.faults))).recording);
  const images = await unpackStoreImages(parseSavedConfig(plan.config), { note: onLine, signal });
  await requireSimulator(images.length > 0);
  const { compose, roles, software } = (await systemOfConfig(parseSavedConfig(plan.config))) ?? {};
  const runDirectory = makeRunDirectory(out, plan.name, new Date());
  saveComposeRecord(runDirectory, compose);
  const files = [
    config.system,
    config.faults,
    isSystemFile(config.workload) ? config.workload : undefined,
  ].filter((file) => file !== undefined);
  let reason: string | undefined;
  const ended = await launch({
    argv: toArgv(config),
    directory,
    project: projectOf(config, directory),
    seed: plan.seed,
    runDirectory,
    variables: { ...variables, ...(compose && { [projectVariable]: JSON.stringify(compose.project) }) },
    files,
    images,
    stopAtNs: simulation.stopAtNs,
    containers: software?.containers,
    ...(trace !== undefined && { trace }),
    ...(simulation.inspection !== undefined && { inspection: simulation.inspection }),
    ...(onSpawn && { onSpawn }),
    onRunning(locate) {
      simulation.onRunning?.(locate);
      simulation.onActivity?.(() => readActivity(locate()));
    },
    ...(simulation.isWarm && { isWarm: true }),
    ...(simulation.recordsCoverage && { recordsCoverage: true }),
    signal,
    onLine(text) {
      const [, own] = /^faultline-simulator: (.*)$/.exec(text) ?? [];
      if (own === undefined) onLine(text);
      // The first line has the cause.
      else reason ??= own;
    },
  });
  // In case the controller did not get that far.
  maskNodeFiles(runDirectory, onLine);
  const failure = reason ?? 'the simulator exited without giving a reason';
  const hasFailed = ended.exitCode === simulatorFailure;
  if (!existsSync(join(runDirectory, 'run.json'))) {
    if (hasFailed) throw new EnvironmentError(failure);
    return ended;
  }
  // What is not known inside: the real date and machine, and why the simulator ended the run.
  const hasBug = ended.exitCode === exitCodes.bug;
  const problem = {
    stage: 'simulation',
    message: hasBug ? 'a bug in Faultline ended the run; please report it' : failure,
  };
  const unsupported = ended.facts?.unsupportedCalls ?? [];
  const added = [
    ended.facts && loopNote(ended.facts),
    unsupportedCallsNote(unsupported),
    isolationAdvice(ended.facts ?? {}),
  ].filter((note) => note !== undefined);
  const real = await provenance();
  const caveat =
    unsupported.length === 0 ? undefined : crashCaveat(await crashesIn(runDirectory), unsupported);
  changeRun(runDirectory, ({ versions, notes = [], problems }) => ({
    madeAt: new Date().toISOString(),
    versions: { ...real, ...versions, ...(images.length > 0 && imageVersions(images, roles !== undefined)) },
    ...(added.length > 0 && { notes: [...notes, ...added] }),
    ...(ended.facts?.repeatable === false && { mayNotRepeat: true }),
    crashCaveat: caveat,
    problems:
      hasFailed || hasBug
        ? [problem]
        : problems?.map((each) => withAdapterOutput(withUnsupportedCalls(each, unsupported), runDirectory)),
  }));
  const { commandWords = [] } = JSON.parse(readFileSync(join(runDirectory, 'run.json'), 'utf8')) as {
    readonly commandWords?: readonly string[];
  };
  if (caveat !== undefined) await renewVerdict(runDirectory);
  // An image's digest covers its binaries, whose paths mean nothing on this machine.
  const programs = images.length > 0 ? undefined : [...commandWords, ...(ended.facts?.binaries ?? [])];
  await recordInputs(runDirectory, {
    named: files.map((file) => resolve(directory, file)),
    commandWords: programs ?? [],
    opened: ended.openedFiles ?? [],
    variables,
  });
  if (faults) writeFileSync(join(runDirectory, replayedFaultsFile), faults);
  return { ...ended, folder: runDirectory, ...(programs && { programs }) };
}

async function crashesIn(directory: string): Promise<readonly RecordedExit[]> {
  const saved = await readSavedRun(directory);
  return crashesOf(judgedRun(saved.plan, saved.history, saved, saved.partial));
}

/** The test with its paths, which are relative to `given`, as they are written in `directory`. */
function seenFrom(directory: string, given: string, config: SavedConfig): SavedConfig {
  const { system, workload, faults } = config;
  const moved = (file: string): string =>
    directory === given ? file : pathFrom(directory, resolve(given, file));
  return {
    ...config,
    ...(isSystemFile(system) && { system: moved(system) }),
    ...(isSystemFile(workload) && { workload: moved(workload) }),
    ...(faults !== undefined && { faults: withoutLatest(directory, moved(faults)) }),
  };
}

/** Resolves the link `latest`, which the new run takes over before it reads its faults. */
function withoutLatest(directory: string, path: string): string {
  return path.split('/').includes('latest') ? realpathSync(resolve(directory, path)) : path;
}

/** The directory with the files that nodes run: the adapter's, the working directory for `--bin`, or else Faultline's own. */
function projectOf({ system, bin }: SavedConfig, directory: string): string {
  if (isSystemFile(system)) return dirname(realpathSync(resolve(directory, system)));
  return realpathSync(bin === undefined ? dirname(scriptPath('')) : directory);
}

function loopNote({ loopOn, loopAtMs = 0 }: SimulationFacts): string | undefined {
  if (loopOn === undefined) return undefined;
  return `a process on ${loopOn} ran for 10 s without a system call, which suggests an infinite loop. It was interrupted at ${(loopAtMs / 1000).toFixed(3)} s of the simulation, so the seed may not reproduce this run; add a sleep to the loop to fix that`;
}

/** Checks a recorded simulation within the budgets of its plan. */
export async function checkSimulation(directory: string, plan: TestPlan): Promise<TestRun> {
  const { violation } = await readSavedRun(directory);
  const timeMs = violation === undefined ? plan.checkTimeoutMs : confirmationMs(plan);
  const memoryBytes = plan.checkMemoryBytes;
  const note = (text: string): void => void process.stderr.write(`${directory}: ${text}\n`);
  return checkRecording(directory, { read: {}, timeMs, memoryBytes, isOwnRun: true }, { note });
}

/** The time limit for checking a violation again that a run has recorded. A short limit must not make it unknown. */
export function confirmationMs({ checkTimeoutMs }: TestPlan): number {
  return Math.max(checkTimeoutMs, settings.checkTimeoutMs.default);
}

type SavedMembers = Pick<TestRun, 'versions' | 'notes'> & Partial<Pick<TestRun, 'problems'>>;

/** Replaces members of the run's description. */
export function changeRun(directory: string, members: (run: SavedMembers) => object): void {
  const file = join(directory, 'run.json');
  const run = JSON.parse(readFileSync(file, 'utf8')) as SavedMembers;
  writeJsonAtomically(file, { ...run, ...members(run) });
}
