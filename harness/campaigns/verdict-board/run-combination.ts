// Runs one combination through the command line, in a directory of its own, as a user's CI would.

import { copyFile, mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { EnvironmentError } from '../../core/errors.ts';
import { architectureOf } from '../../core/process/architectures.ts';
import { compile, compilersFor } from '../../core/process/compile-c.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { type Combination, signatures } from './combinations.ts';
import type { Observation } from './grade.ts';

const sources = scriptPath('../harness/campaigns/verdict-board/store');
const timing = { timeLimitMs: 20_000, rate: 20 };

/** Resolves to the path of the binary. */
export async function compileStore(directory: string): Promise<string> {
  const target = join(directory, 'server');
  const architecture = architectureOf(process);
  const compilers = architecture === undefined ? [] : compilersFor(architecture);
  const failure = await compile({ directory: sources, files: ['server.c'], flags: [], compilers, target });
  if (failure !== undefined) throw new EnvironmentError(failure.message);
  return target;
}

/** `cli` is the entry point of the Faultline build under test. */
export async function runCombination(
  combination: Combination,
  server: string,
  directory: string,
  cli = scriptPath('harness/cli/main.js'),
): Promise<Observation> {
  const { layout, habits, bug = [], accepted, isSharded } = combination;
  await mkdir(join(directory, 'fired'), { recursive: true });
  await copyFile(server, join(directory, 'server'));
  await copyFile(join(sources, 'store.mjs'), join(directory, 'store.mjs'));
  await writeFile(
    join(directory, 'store.json'),
    JSON.stringify({ layout, switches: [habits, bug, accepted].flat() }),
  );
  await writeFile(join(directory, 'config.json'), JSON.stringify(configOf(combination)));
  const run = (command: string) =>
    execa(process.execPath, [cli, ...command.split(' ')], { cwd: directory, reject: false, all: true });
  const command = commandOf(combination);
  for (const shard of isSharded ? [1, 2] : [])
    await run(`${command} --shard ${shard}/2 --out shards/${shard}`);
  const { exitCode = -1, all } = await run(isSharded ? 'merge shards' : command);
  return { exitCode, output: all, fired: await readdir(join(directory, 'fired')) };
}

function commandOf({ command, layout, nemesis, seed }: Combination): string {
  const store = `--system ./store.mjs --nemesis ${nemesis.join()}${layout === 'nodes' ? ' --nodes 2' : ''}`;
  if (command === 'gate') return 'gate --config config.json --jobs 1';
  if (command === 'test')
    return `test register ${store} --env sim --seed ${seed} --time-limit ${timing.timeLimitMs}ms --rate ${timing.rate}`;
  // Just enough trials to draw every target.
  return `fuzz ${store} --config config.json --jobs 1 --until-failure --seeds ${10 * seed}..${10 * seed + nemesis.length}`;
}

function configOf({ command, layout, nemesis, seed, accepted, isSharded }: Combination): object {
  const test = {
    workload: 'register',
    system: './store.mjs',
    environment: 'sim',
    nemesis,
    seeds: isSharded ? [seed, seed + 1] : [seed],
    ...(layout === 'nodes' && { nodes: 2 }),
    ...timing,
  };
  return {
    ...(command === 'gate' && { tests: { store: test } }),
    expectedViolations: accepted.map((bug) => ({
      signature: signatures[bug],
      reason: bug,
      until: '2999-01-01',
    })),
  };
}
