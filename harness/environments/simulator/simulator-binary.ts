// Finds the binary of the simulator. A package that was built on another platform has only its sources, which are compiled on first use.

import { accessSync, constants, existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { EnvironmentError } from '../../core/errors.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { compileSimulator } from './compile-simulator.ts';

export interface Platform {
  readonly platform: string;
  readonly arch: string;
}

export const simulatorBinary = scriptPath('harness/environments/simulator/faultline-simulator');

/** Where the build puts the sources that go into the package. */
export function sourcesBeside(binary: string): string {
  return join(dirname(binary), 'sources');
}

export function isSupported({ platform, arch }: Platform): boolean {
  return platform === 'linux' && arch === 'x64';
}

/** Returns the path of a binary that runs here. Throws EnvironmentError if there is none and none can be compiled. */
export async function ensureSimulator(binary = simulatorBinary, host: Platform = process): Promise<string> {
  if (!isSupported(host))
    throw new EnvironmentError(
      `--env sim needs Linux on x86-64 to run your own store, but this is ${host.platform} on ${host.arch}; use --env local or --env docker. The built-in register can be simulated on any platform`,
    );
  if (isExecutableForX64(binary)) return binary;
  const problem = hasAccess(dirname(binary), constants.W_OK)
    ? await compileSimulator({ sources: sourcesBeside(binary), target: binary })
    : `${dirname(binary)} is read-only; run the command once as its owner`;
  if (problem === undefined) return binary;
  const reason = problem.split('\n').find((line) => line.includes('error')) ?? problem.split('\n')[0];
  throw new EnvironmentError(
    `this package has no prebuilt simulator for Linux on x86-64, and compiling one failed: ${reason}. Fix that and run the command again, or use --env local`,
  );
}

function isExecutableForX64(file: string): boolean {
  const elfMachine = { offset: 18, x64: 62 };
  if (!existsSync(file) || !hasAccess(file, constants.X_OK)) return false;
  const bytes = readFileSync(file);
  return bytes.toString('latin1', 0, 4) === '\u007FELF' && bytes[elfMachine.offset] === elfMachine.x64;
}

function hasAccess(path: string, mode: number): boolean {
  try {
    accessSync(path, mode);
    return true;
  } catch {
    return false;
  }
}
