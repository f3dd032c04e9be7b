// Finds the binary of the simulator. If the package has none for this architecture, its sources are compiled on first use.

import { accessSync, constants } from 'node:fs';
import { join } from 'node:path';
import { EnvironmentError } from '../../core/errors.ts';
import {
  type Architecture,
  architectureOf,
  architectureText,
  binaryFor,
  type Platform,
} from '../../core/process/architectures.ts';
import { compile } from '../../core/process/compile-c.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { simulatorCompilation } from './compile-simulator.ts';

/** The directory of the package's binaries and sources. */
const packaged = scriptPath('harness/environments/simulator');

export function simulatorFor(architecture: Architecture, directory = packaged): string {
  return binaryFor(architecture, join(directory, 'faultline-simulator'));
}

/** Where the build puts the sources that go into the package. */
export function packagedSources(directory = packaged): string {
  return join(directory, 'sources');
}

export function isSupported(host: Platform): boolean {
  return architectureOf(host) !== undefined;
}

/** Returns the path of a binary that runs here. Throws EnvironmentError if there is none and none can be compiled. */
export async function ensureSimulator(directory = packaged, host: Platform = process): Promise<string> {
  const architecture = architectureOf(host);
  if (architecture === undefined)
    throw new EnvironmentError(
      `--env sim needs Linux on x86-64 or arm64 to run your own store, but this is ${host.platform} on ${host.arch}; use --env local or --env docker. The built-in register can be simulated on any platform`,
    );
  const binary = simulatorFor(architecture, directory);
  if (hasAccess(binary, constants.X_OK)) return binary;
  const problem = hasAccess(directory, constants.W_OK)
    ? (await compile(simulatorCompilation(architecture, packagedSources(directory), binary)))?.message
    : `${directory} is read-only; run the command once as its owner`;
  if (problem === undefined) return binary;
  const reason = problem.split('\n').find((line) => line.includes('error')) ?? problem.split('\n')[0];
  throw new EnvironmentError(
    `this package has no prebuilt simulator for Linux on ${architectureText(architecture)}, and compiling one failed: ${reason}. Fix that and run the command again, or use --env local`,
  );
}

function hasAccess(path: string, mode: number): boolean {
  try {
    accessSync(path, mode);
    return true;
  } catch {
    return false;
  }
}
