// Starts Faultline inside the simulator, and copies its run directory out afterward.

import { chmod, mkdir, readdir, readFile, realpath, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join, relative, resolve } from 'node:path';
import { execa } from 'execa';
import { EnvironmentError } from '../core/errors.ts';
import type { UnpackedImage } from '../core/images/image-config.ts';
import type { NodeContainer } from '../core/images/node-container.ts';
import { childCommandPath, scriptPath } from '../core/process/script-path.ts';
import { writeJsonAtomically } from '../core/write-atomically.ts';
import { findBegunRun } from '../run-directory/read-run.ts';
import { insideVariable, mappingsVariable } from './commands.ts';
import { controllerPreloads } from './controller-preloads.ts';
import { imageView } from './images/image-view.ts';
import { removeUnwrittenCopies } from './images/unwritten-copies.ts';
import { isolationAdvice, namespaceAdvice } from './isolation-advice.ts';
import { keptDirectories, refuseLostFile } from './kept-directories.ts';
import { mapPaths, type ProjectView, projectView, reversed } from './project-view.ts';
import { recordedSetup } from './recorded-setup.ts';
import { rootIsBusy, runCold } from './run-simulator.ts';
import { isSafePath, missingCommands, rememberPath, stablePath } from './search-path.ts';
import { factsFile, readSimulationFacts, type SimulationFacts } from './simulation-facts.ts';
import { ensureSimulator } from './simulator-binary.ts';
import { runWarm } from './warm-simulators.ts';

export interface Simulation {
  /** The arguments of `faultline`, relative to the directory `directory`. */
  readonly argv: readonly string[];
  readonly directory: string;
  /** The directory that nodes see under a fixed path, without symbolic links. */
  readonly project: string;
  readonly seed: number;
  /** An existing directory that gets the content of the run directory. */
  readonly runDirectory: string;
  /** Environment variables to set in addition to the defaults. */
  readonly variables: Readonly<Record<string, string>>;
  /** Files of the user that programs need. */
  readonly files: readonly string[];
  /** The container images that nodes run, oldest first. */
  readonly images?: readonly UnpackedImage[];
  /** By node. The run directory keeps only the mounted files that the run wrote. */
  readonly containers?: Readonly<Record<string, NodeContainer>> | undefined;
  /** The file for a trace of every system call. */
  readonly trace?: string;
  /** The directory of an inspection, with its requests; see native/inspection/inspection.h. Not for warm runs. */
  readonly inspection?: string;
  /** The simulated time at which the run ends as after Ctrl-C. Not for warm runs. */
  readonly stopAtNs?: number | undefined;
  /** Reuses the controller of an earlier run where possible. Call `stopWarmSimulators` after the last run. */
  readonly isWarm?: boolean;
  /** Records which functions the nodes enter. That does not change the run. */
  readonly recordsCoverage?: boolean;
  readonly signal: AbortSignal;
  readonly onLine: (text: string) => void;
  /** Receives the simulator's process, and a function that kills it. */
  readonly onSpawn?: (pid: number, kill: () => void) => void;
  /** Receives a function that returns where the run's files can be read at the moment, once there are any. */
  readonly onRunning?: (locate: () => string | undefined) => void;
}

export interface EndedSimulation {
  readonly exitCode: number;
  /** Absent if the simulator was killed. */
  readonly facts?: SimulationFacts;
  /** The project's files and the kernel's settings that processes opened, or looked for. */
  readonly openedFiles?: readonly string[];
  /** Whether its controller had made other runs before. Absent if the controller was started for this run alone. */
  readonly wasWarm?: boolean;
  /** The simulator's coverage file, if one was requested. After a warm run, it includes that simulator's earlier runs. */
  readonly coverage?: string;
}

/**
 * Only one thread runs at a time, so V8's background work would only add switches between threads. Inlining makes its optimizer take
 * more time than it saves in a run.
 */
const v8Flags = [
  '--single-threaded',
  '--no-incremental-marking',
  '--min-semi-space-size=16',
  '--no-turbo-inlining',
];

/** For tests of the simulator: how often it looks for threads that spin, in milliseconds of real time. */
export const tickVariable = 'FAULTLINE_TEST_TICK_MS';

/** The exit code for a simulator failure, or for a system call that it does not simulate. */
export const simulatorFailure = 125;
const maxRoots = 100;

/**
 * The same path for every user, because nodes see it. Without namespaces, runs at the same time need different ones, which
 * have the same length.
 */
function rootNumbered(number: number): string {
  return `/var/tmp/faultline-sim-${String(number).padStart(2, '0')}`;
}

interface Layout {
  readonly root: string;
  readonly view: ProjectView;
}

/** Throws EnvironmentError where machines cannot be simulated. */
export async function launch(simulation: Simulation): Promise<EndedSimulation> {
  for (let number = 0; number < maxRoots; number++) {
    const ended = await launchIn(rootNumbered(number), simulation);
    if (ended !== undefined) return ended;
  }
  throw new EnvironmentError(`without namespaces, at most ${maxRoots} simulations can run at the same time`);
}

/** Undefined if another run is using the root. */
async function launchIn(root: string, simulation: Simulation): Promise<EndedSimulation | undefined> {
  const { directory, project, runDirectory, variables } = simulation;
  const copied = join(runDirectory, '.simulation');
  const { simulator, isolation } = await prepareSimulator();
  await makeRoot(root);
  const view = projectView({ project, workingDirectory: directory, home: process.env['HOME'] ?? '/', root });
  const { path, links } = choosePath({ root, view });
  const { images = [] } = simulation;
  const shownImages = imageView(images, simulator, root);
  const preloads = controllerPreloads();
  const needed = [...neededDirectories(simulation, path), ...preloads.directories];
  const flags: readonly (readonly [flag: string, value: string])[] = [
    ['root', root],
    ['directory', directory],
    ['project', view.top],
    ...keptDirectories(needed).map((kept) => ['keep', kept] as const),
  ];
  const command = {
    file: simulator,
    args: [
      ...flags.flatMap(([flag, value]) => [`--${flag}`, value]),
      ...view.flags,
      ...links,
      ...shownImages.flags,
      ...isolation,
      ...tickFlags(),
      ...(simulation.recordsCoverage === true ? ['--coverage'] : []),
      '--',
      process.execPath,
      ...v8Flags,
      ...preloads.flags,
      childCommandPath(),
    ],
    env: {
      ...controllerEnvironment({ ...preloads.variables, ...variables }, path, { root, view }),
      ...shownImages.variables,
    },
  };
  const request = {
    ...simulation,
    out: copied,
    summary: join(runDirectory, factsFile),
    onLine: (line: string) => simulation.onLine(mapPaths(line, reversed(view.mappings))),
    onSpawn(pid: number, kill: () => void): void {
      // Until the run ends, its files exist only in the simulator's mount namespace.
      const inside = join(`/proc/${pid}/root`, root, 'controller/latest');
      simulation.onRunning?.(() => findBegunRun([runDirectory, join(copied, 'latest'), inside]));
      simulation.onSpawn?.(pid, kill);
    },
  };
  const startedAtMs = Date.now();
  const key = JSON.stringify([flags, project, command.env, simulation.recordsCoverage]);
  // A loader may take simulated time to start, so a run in a reused controller would differ from its replay.
  const isWarm = simulation.isWarm === true && !preloads.hasLoader && !simulation.signal.aborted;
  const { exitCode, wasWarm } = await (isWarm ? runWarm(command, key, request) : runCold(command, request));
  removeUnwrittenCopies(join(copied, 'latest'), simulation.containers ?? {}, startedAtMs);
  const measured = await readSimulationFacts(runDirectory);
  if (exitCode === rootIsBusy && measured === undefined) return undefined;
  await takeRunDirectory(copied, runDirectory, { root, view });
  const coverage = await takeFile(`${request.summary}.coverage`);
  return {
    exitCode,
    ...(measured && completeFacts(measured, simulation, path, { root, view })),
    ...(wasWarm !== undefined && { wasWarm }),
    ...(coverage && { coverage }),
  };
}

/** Adds what the simulator does not know to its summary, and gives files their real paths. */
function completeFacts(
  { openedFiles = [], ...measured }: SimulationFacts & Pick<EndedSimulation, 'openedFiles'>,
  { directory, project, runDirectory, images = [] }: Simulation,
  path: string,
  { root, view }: Layout,
): Pick<EndedSimulation, 'facts' | 'openedFiles'> {
  const realPath = (file: string): string => mapPaths(file, reversed(view.mappings));
  const facts = {
    ...measured,
    ...(images.length > 0 && { images: images.map(({ name, id }) => ({ name, id })) }),
    directory,
    project,
    path: path.replaceAll(root, rootNumbered(0)),
    binaries: (measured.binaries ?? []).map(realPath),
  };
  writeJsonAtomically(join(runDirectory, factsFile), facts);
  return { facts, openedFiles: openedFiles.map(realPath).filter((file) => !file.startsWith(`${root}/`)) };
}

function tickFlags(): readonly string[] {
  const tickMs = process.env[tickVariable];
  return tickMs === undefined ? [] : ['--tick', tickMs];
}

/** Reads the file and removes it; undefined if it does not exist. */
async function takeFile(path: string): Promise<string | undefined> {
  const text = await readFile(path, 'utf8').catch(() => undefined);
  await rm(path, { force: true });
  return text;
}

/** The last directory of the PATH, for commands that a recorded PATH lacks on this machine. */
function moreCommands(root: string): string {
  return join(root, 'host/more-bin');
}

/** The PATH of the run that is being repeated, or else the user's. `links` are flags for the simulator. */
function choosePath({ root, view }: Layout): { readonly path: string; readonly links: readonly string[] } {
  const first = rootNumbered(0);
  const real = stablePath(process.env['PATH'] ?? '');
  const own = mapPaths(real, view.mappings).replaceAll(root, first);
  const { path: recorded = own } = recordedSetup();
  rememberPath(own);
  const path = (isSafePath(recorded, own, first) ? recorded : own).replaceAll(first, root);
  const missing = missingCommands(mapPaths(path, reversed(view.mappings)), real);
  return {
    path,
    links: [...missing].flatMap(([name, file]) => ['--link', file, join(moreCommands(root), name)]),
  };
}

async function makeRoot(root: string): Promise<void> {
  await mkdir(root, { recursive: true });
  await chmod(root, 0o1777).catch(() => {}); // another user may have made it
}

function neededDirectories({ directory, project, files }: Simulation, path: string): readonly string[] {
  const directories = files.map((file) => {
    const parent = dirname(resolve(directory, file));
    refuseLostFile(file, parent);
    return parent;
  });
  const paths = `${path}:${process.env['PATH'] ?? ''}`.split(':');
  return [directory, project, dirname(scriptPath('')), ...directories, ...paths];
}

/** The simulation has one run, to which the link leads. */
async function takeRunDirectory(copied: string, directory: string, { root, view }: Layout): Promise<void> {
  const from = await realpath(join(copied, 'latest')).catch(() => undefined);
  if (from !== undefined) {
    for (const file of await readdir(from)) await rename(join(from, file), join(directory, file));
    // Its messages name files where the simulated programs saw them.
    const seen = join(root, 'controller', relative(await realpath(copied), from));
    const run = join(directory, 'run.json');
    const text = await readFile(run, 'utf8').catch(() => '');
    const inJson = (path: string): string => JSON.stringify(path).slice(1, -1);
    const real = mapPaths(
      text.replaceAll(seen, () => inJson(directory)),
      view.mappings.map(([path, shown]) => [shown, inJson(path)]),
    );
    if (real !== text) await writeFile(run, real);
  }
  await rm(copied, { recursive: true, force: true });
}

/** Does not depend on the user's shell: other variables would change the memory layout, and with it the run. */
function controllerEnvironment(
  variables: Readonly<Record<string, string>>,
  path: string,
  { root, view }: Layout,
): Record<string, string> {
  const all = {
    // Tests are too short for Java's optimizing compiler to pay off. Its performance counter files are named by PID, which
    // varies between runs in a container.
    JAVA_TOOL_OPTIONS: '-XX:TieredStopAtLevel=1 -XX:-UsePerfData',
    ...Object.fromEntries(
      Object.entries(variables).map(([name, value]) => [name, mapPaths(value, view.mappings)]),
    ),
    HOME: view.home,
    LANG: 'C.UTF-8',
    PATH: `${view.packageCommands}:${path}:${moreCommands(root)}`,
    TZ: 'UTC',
    // Otherwise the next run would find this run's bytecode next to the store, and behave differently.
    PYTHONDONTWRITEBYTECODE: '1',
    [insideVariable]: join(root, 'controller'),
    [mappingsVariable]: JSON.stringify(view.mappings),
  };
  return Object.fromEntries(Object.entries(all).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

interface PreparedSimulator {
  readonly simulator: string;
  /** The flags that choose how runs are isolated from the host. */
  readonly isolation: readonly string[];
}

// The same for all runs of this process.
let prepared: Promise<PreparedSimulator> | undefined;

function prepareSimulator(): Promise<PreparedSimulator> {
  prepared ??= ensureSimulator().then(async (simulator) => ({
    simulator,
    isolation: await findIsolation(simulator),
  }));
  return prepared;
}

/** Why stores cannot be simulated on this machine; undefined if they can. */
export async function whyNoSimulator({ runsImage = false } = {}): Promise<string | undefined> {
  try {
    const { isolation } = await prepareSimulator();
    const hasNamespaces = !isolation.includes('--no-namespaces');
    return runsImage && !hasNamespaces
      ? `simulating an image needs mount namespaces (${namespaceAdvice()})`
      : undefined;
  } catch (error) {
    if (error instanceof EnvironmentError) return error.message;
    throw error;
  }
}

/** Throws EnvironmentError if the store cannot be simulated on this machine. Returns a note if its runs will be less repeatable. */
export async function requireSimulator(runsImage: boolean): Promise<readonly string[]> {
  const problem = await whyNoSimulator({ runsImage });
  if (problem !== undefined) throw new EnvironmentError(problem);
  const { isolation } = await prepareSimulator();
  const advice = isolationAdvice({ fixedProcessNumbers: !isolation.includes('--no-namespaces') });
  return advice === undefined ? [] : [advice];
}

/**
 * Chooses how to isolate runs from the host: with namespaces, or without them in a container that forbids namespaces but
 * allows ptrace. Throws EnvironmentError if neither works.
 */
async function findIsolation(simulator: string): Promise<readonly string[]> {
  const root = rootNumbered(0);
  await makeRoot(root);
  let firstProblem: string | undefined;
  for (const flags of [[], ['--no-namespaces']]) {
    const check = ['--check', '--root', root, ...flags];
    const { exitCode, stderr } = await execa(simulator, check, { reject: false });
    if (exitCode === 0) return flags;
    firstProblem ??= stderr.split('\n')[0]?.replace(/^faultline-simulator: /, '');
  }
  throw new EnvironmentError(firstProblem ?? 'the simulator failed to start');
}
