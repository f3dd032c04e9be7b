// Starts Faultline inside the simulator, and copies its run directory out afterward.

import { chmod, mkdir, readdir, readFile, realpath, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join, relative, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { execa } from 'execa';
import { EnvironmentError } from '../../core/errors.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { replaceJson } from '../../run/run-directory/series-directory.ts';
import { insideVariable } from './commands.ts';
import { keptDirectories, refuseLostFile } from './kept-directories.ts';
import { ensureSimulator } from './simulator-binary.ts';

export interface Simulation {
  /** The arguments of `faultline`, relative to the directory `directory`. */
  readonly words: readonly string[];
  readonly directory: string;
  readonly seed: number;
  /** An existing directory that gets the content of the run directory. */
  readonly runDirectory: string;
  /** Environment variables to set in addition to the defaults. */
  readonly variables: Readonly<Record<string, string>>;
  /** Files of the user that programs need. */
  readonly files: readonly string[];
  /** The file for a trace of every system call. */
  readonly trace?: string;
  readonly signal: AbortSignal;
  readonly onLine: (text: string) => void;
  /** Receives the simulator's process, and a function that kills it. */
  readonly onSpawn?: (pid: number, kill: () => void) => void;
}

/** The simulator's summary of a run. */
export interface SimulationFacts {
  /** Where the command was given. */
  readonly directory?: string;
  /** Covers every system call, so equal hashes mean identical runs. */
  readonly hash: string;
  readonly simulatedMs: number;
  readonly calls: number;
  /** The hash at each simulated second. */
  readonly checkpoints: readonly { readonly ms: number; readonly calls: number; readonly hash: string }[];
  /** False if something outside the simulation interrupted a process. */
  readonly repeatable: boolean;
  /** The machine on which a loop without calls was interrupted first. */
  readonly loopOn?: string;
  /** False if ASLR was on, which is the default in containers. Absent in runs from earlier versions. */
  readonly fixedAddresses?: boolean;
  /** False if namespaces were unavailable. Absent in runs from earlier versions. */
  readonly fixedProcessNumbers?: boolean;
  /** Absent in runs of earlier versions. */
  readonly unsupportedCalls?: readonly UnsupportedCall[];
}

/** A system call of a node that failed because the simulator lacks it. */
export interface UnsupportedCall {
  readonly node: string;
  readonly program: string;
  readonly call: string;
  /** Such as `ENOSYS`. */
  readonly error: string;
}

export interface EndedSimulation {
  readonly exitCode: number;
  /** Absent if the simulator was killed. */
  readonly facts?: SimulationFacts;
}

/** A fixed path for every user, because the simulated processes see it. */
const root = '/var/tmp/faultline-simulation';
const controllerDirectory = `${root}/controller`;
const factsFile = 'simulation.json';

/** The exit code for a simulator failure, or for a system call that it does not simulate. */
export const simulatorFailure = 125;

/** Throws EnvironmentError where machines cannot be simulated. */
export async function launch(simulation: Simulation): Promise<EndedSimulation> {
  const { words, directory, seed, runDirectory, variables, trace, signal, onLine } = simulation;
  const copied = join(runDirectory, '.simulation');
  binary ??= ensureSimulator();
  const simulator = await binary;
  await mkdir(root, { recursive: true });
  await chmod(root, 0o1777).catch(() => {}); // another user may have made it
  separation ??= findSeparation(simulator);
  const separate = await separation;
  const flags: readonly (readonly [flag: string, value: string])[] = [
    ['seed', String(seed)],
    ['root', root],
    ['out', copied],
    ['summary', join(runDirectory, factsFile)],
    ...(trace === undefined ? [] : [['trace', trace] as const]),
    ...keptDirectories(neededDirectories(simulation)).map((path) => ['keep', path] as const),
  ];
  const child = execa(
    simulator,
    [
      ...flags.flatMap(([flag, value]) => [`--${flag}`, value]),
      ...separate,
      '--',
      // Paths in the arguments are relative to the user's directory.
      '/bin/sh',
      '-c',
      'cd "$0" && exec "$@"',
      directory,
      process.execPath,
      scriptPath('harness/cli/main.ts'),
      ...words,
    ],
    {
      env: controllerEnvironment(variables),
      extendEnv: false,
      stdin: 'ignore',
      stdout: 'ignore',
      buffer: false,
      reject: false,
      // The run ends as after Ctrl-C, with what it has recorded.
      cancelSignal: signal,
      forceKillAfterDelay: false,
    },
  );
  if (child.pid !== undefined) simulation.onSpawn?.(child.pid, () => child.kill('SIGKILL'));
  for await (const line of createInterface({ input: child.stderr })) onLine(line);
  const { exitCode = 1 } = await child;
  await takeRunDirectory(copied, runDirectory);
  const measured = await readSimulationFacts(runDirectory);
  const facts = measured && { ...measured, directory };
  if (facts !== undefined) replaceJson(join(runDirectory, factsFile), facts);
  return { exitCode, ...(facts && { facts }) };
}

/**
 * The simulator's summary of the run in this directory; undefined if the run did not use the simulator, or did not finish.
 */
export async function readSimulationFacts(directory: string): Promise<SimulationFacts | undefined> {
  const text = await readFile(join(directory, factsFile), 'utf8').catch(() => undefined);
  return text === undefined ? undefined : (JSON.parse(text) as SimulationFacts);
}

function neededDirectories({ directory, files }: Simulation): readonly string[] {
  const directories = files.map((file) => {
    const parent = dirname(resolve(directory, file));
    refuseLostFile(file, parent);
    return parent;
  });
  return [directory, dirname(scriptPath('')), ...directories, ...(process.env['PATH'] ?? '').split(':')];
}

/** The simulation has one run, to which the link leads. */
async function takeRunDirectory(copied: string, directory: string): Promise<void> {
  const from = await realpath(join(copied, 'latest')).catch(() => undefined);
  if (from !== undefined) {
    for (const file of await readdir(from)) await rename(join(from, file), join(directory, file));
    // Its messages name files where the simulated programs saw them.
    const seen = join(controllerDirectory, relative(await realpath(copied), from));
    const run = join(directory, 'run.json');
    const text = await readFile(run, 'utf8').catch(() => '');
    if (text.includes(seen))
      await writeFile(
        run,
        text.replaceAll(seen, () => JSON.stringify(directory).slice(1, -1)),
      );
  }
  await rm(copied, { recursive: true, force: true });
}

/** Does not depend on the user's shell: other variables would change the memory layout, and with it the run. */
function controllerEnvironment(variables: Readonly<Record<string, string>>): Record<string, string> {
  const { PATH = '', HOME = '/' } = process.env;
  const all = {
    // Tests are too short for Java's optimizing compiler to pay off. Its performance counter files are named by PID, which
    // varies between runs in a container.
    JAVA_TOOL_OPTIONS: '-XX:TieredStopAtLevel=1 -XX:-UsePerfData',
    ...variables,
    HOME,
    LANG: 'C.UTF-8',
    PATH,
    TZ: 'UTC',
    // Otherwise the next run would find this run's bytecode next to the store, and behave differently.
    PYTHONDONTWRITEBYTECODE: '1',
    [insideVariable]: controllerDirectory,
  };
  return Object.fromEntries(Object.entries(all).toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

// The same for all runs of this process.
let binary: Promise<string> | undefined;
let separation: Promise<readonly string[]> | undefined;

/**
 * Chooses how to isolate runs from the host: with namespaces, or without them in a container that forbids namespaces but
 * allows ptrace. Throws EnvironmentError if neither works.
 */
async function findSeparation(simulator: string): Promise<readonly string[]> {
  let firstProblem: string | undefined;
  for (const flags of [[], ['--no-namespaces']]) {
    const check = ['--check', '--root', root, ...flags];
    const { exitCode, stderr } = await execa(simulator, check, { reject: false });
    if (exitCode === 0) return flags;
    firstProblem ??= stderr.split('\n')[0]?.replace(/^faultline-simulator: /, '');
  }
  throw new EnvironmentError(firstProblem ?? 'the simulator failed to start');
}
