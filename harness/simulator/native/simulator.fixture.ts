// The compiled simulator, for tests.

import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa, execaSync } from 'execa';
import { architectureOf } from '../../core/process/architectures.ts';
import type { SimulationFacts } from '../simulation-facts.ts';
import { isSupported, simulatorFor } from '../simulator-binary.ts';

export const built = fileURLToPath(new URL('../../../dist/harness/simulator', import.meta.url));
/** `.ci/run sanitizers` selects the build that reports invalid memory accesses. */
const suffix = process.env['FAULTLINE_SANITIZED'] === undefined ? '' : '-sanitized';
export const simulator = simulatorFor(architectureOf(process) ?? 'x64', built) + suffix;

/** Says why not, and throws in CI. */
export function canSimulate(): boolean {
  const problem = findProblem();
  if (problem === '') return true;
  if (process.env['CI'] === 'true') throw new Error(`CI must be able to simulate machines: ${problem}`);
  process.stderr.write(`skipped: ${problem}\n`);
  return false;
}

function findProblem(): string {
  if (!isSupported(process)) return 'only Linux on x86-64 or arm64 can simulate machines';
  if (!existsSync(simulator))
    return 'faultline-simulator is not built: install gcc, then run `npm run build`';
  return execaSync(simulator, ['--check'], { reject: false }).stderr;
}

/** A C program of `testdata/`, compiled into a temporary directory. */
export interface TestBinary extends AsyncDisposable {
  readonly directory: string;
  readonly path: string;
  /** Runs it on the machine `controller`, and throws if it fails. */
  simulate(args: readonly string[], seed?: number, moreFlags?: readonly string[]): Promise<Simulated>;
}

export interface Simulated {
  readonly lines: readonly string[];
  readonly facts: SimulationFacts;
}

export async function compileTestBinary(name: string): Promise<TestBinary> {
  const directory = await mkdtemp(join(tmpdir(), `faultline-${name}-`));
  const path = join(directory, name);
  const source = fileURLToPath(new URL(`testdata/${name}.c`, import.meta.url));
  await execa('cc', ['-O1', '-D_GNU_SOURCE', '-pthread', '-o', path, source]);
  return {
    directory,
    path,
    async simulate(args, seed = 1, moreFlags = []) {
      const out = await mkdtemp(join(directory, 'run-'));
      const flags = ['--seed', String(seed), '--out', out, '--summary', `${out}.json`, '--keep', directory];
      const { stdout } = await execa(simulator, [...flags, ...moreFlags, '--', path, ...args], {
        extendEnv: false,
        env: { PATH: '/usr/bin:/bin' },
      });
      return {
        lines: stdout.split('\n'),
        facts: JSON.parse(await readFile(`${out}.json`, 'utf8')) as SimulationFacts,
      };
    },
    [Symbol.asyncDispose]: () => rm(directory, { recursive: true, force: true }),
  };
}
