// Finds the binary of the simulator. If the package has none for this architecture, its sources are compiled on first use.

import { join } from 'node:path';
import { EnvironmentError } from '../core/errors.ts';
import {
  type Architecture,
  architectureOf,
  architectureText,
  binaryFor,
  type Platform,
} from '../core/process/architectures.ts';
import { compileOnFirstUse } from '../core/process/compile-c.ts';
import { scriptPath } from '../core/process/script-path.ts';
import { simulatorCompilation } from './compile-simulator.ts';

/** The directory of the package's binaries and sources. */
const packaged = scriptPath('harness/simulator');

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
  const reason = compileOnFirstUse(simulatorCompilation(architecture, packagedSources(directory), binary));
  if (reason === undefined) return binary;
  throw new EnvironmentError(
    `this package has no prebuilt simulator for Linux on ${architectureText(architecture)}, and compiling one failed: ${reason}. Fix that and run the command again, or use --env local`,
  );
}
