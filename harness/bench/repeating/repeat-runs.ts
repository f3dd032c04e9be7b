// Runs stores in five languages several times with the same seed, while the simulator probes them far more often than usual.

import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { printedResults } from '../../campaigns/runner/printed-results.ts';
import { areIdentical, firstDifference } from '../../campaigns/simulation/run-difference.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { tickVariable } from '../../simulator/launch.ts';
import { readSimulationFacts } from '../../simulator/simulation-facts.ts';

const builds = {
  node: [],
  python: [],
  go: ['go', 'build', '-o', 'go-server', 'server.go'],
  java: ['javac', 'Server.java'],
  c: ['cc', '-O2', '-static', '-o', 'c-server', 'server.c'],
} as const;

export type Language = keyof typeof builds;
export const languages = Object.keys(builds) as readonly Language[];
/** Their servers need no package in the simulator's container. */
export const languagesInContainer: readonly Language[] = ['node', 'go', 'c'];

export interface Repeating {
  readonly languages: readonly Language[];
  readonly modes: readonly ('computes' | 'waits')[];
  /** They are divided among the stores, and each is compared with a first run that comes on top. */
  readonly runs: number;
  readonly inContainer: boolean;
  readonly onRun?: (store: string, problem: string | undefined) => void;
}

const tickMs = 10;
const test = 'test register --env sim --nodes 1 --nemesis none --rate 20 --time-limit 1s --seed 1 --json';
const sources = join(scriptPath(''), '../harness/bench/repeating/testdata');

/** Resolves to one line for each run that differed, or that could not be compared. The runs are then kept. */
export async function repeatRuns(repeating: Repeating): Promise<readonly string[]> {
  const { runs, inContainer, onRun } = repeating;
  const directory = await mkdtemp(join(tmpdir(), 'faultline-repeating-'));
  const stores = await prepareStores(directory, repeating);
  const firstRuns = new Map<string, string>();
  const problems: string[] = [];
  for (let i = 0; i < runs; i++) {
    const store = stores[i % stores.length] ?? '';
    const first = firstRuns.get(store) ?? (await runStore(directory, store, inContainer));
    firstRuns.set(store, first);
    const again = await runStore(directory, store, inContainer);
    const problem = await problemOf(first, again);
    if (problem !== undefined) problems.push(`${again}: ${problem}`);
    onRun?.(store, problem);
  }
  if (problems.length === 0) await rm(directory, { recursive: true });
  return problems;
}

/** Returns the stores' names. Each has an adapter of that name. */
async function prepareStores(directory: string, { languages, modes }: Repeating): Promise<readonly string[]> {
  await cp(sources, directory, { recursive: true });
  await writeFile(
    join(directory, 'mac.cjs'),
    "Object.defineProperty(process, 'platform', { value: 'darwin' });",
  );
  const stores: string[] = [];
  for (const language of languages) {
    const [compiler, ...args] = builds[language];
    if (compiler !== undefined) await execa(compiler, args, { cwd: directory, env: { CGO_ENABLED: '0' } });
    for (const mode of modes) {
      const adapter = `import store from './line-store.mjs';\nexport default store('${language}', '${mode}');\n`;
      await writeFile(join(directory, `${language}-${mode}.mjs`), adapter);
      stores.push(`${language}-${mode}`);
    }
  }
  return stores;
}

/** Resolves to the run directory, and throws unless the run is valid. A process that reports macOS moves into the container. */
async function runStore(cwd: string, store: string, inContainer: boolean): Promise<string> {
  const { stdout, stderr } = await execa(
    process.execPath,
    [scriptPath('harness/cli/main.ts'), ...test.split(' '), '--system', `./${store}.mjs`],
    {
      cwd,
      env: { [tickVariable]: String(tickMs), ...(inContainer && { NODE_OPTIONS: '--require ./mac.cjs' }) },
    },
  );
  const directory = printedResults(stdout)?.directory;
  if (directory === undefined || stderr.includes('Running in a container') !== inContainer)
    throw new Error(`${store} did not run as intended: ${stderr}`);
  return directory;
}

async function problemOf(first: string, again: string): Promise<string | undefined> {
  if (!(await areIdentical(first, again))) return firstDifference(first, again);
  return (await readSimulationFacts(again))?.repeatable === true ? undefined : 'real time interrupted it';
}
