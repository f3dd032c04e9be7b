// Applies changes of the C sources to `dist`. A missing binary is compiled at the end of the build, or on its first use.

import { cpSync, readdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { inputFiles } from './build-inputs.mjs';
import { dist, root } from './project.mjs';

const simulator = 'harness/simulator';
/** The program's directory, and the file's path in its sources. */
const nativeSource = /^(.+)\/native\/(.+\.[chS])$/;

export function updateNativeSources(changed) {
  const programs = new Set(changed.flatMap((file) => nativeSource.exec(file)?.[1] ?? []));
  for (const program of programs) removeBinaries(join(dist, program));
  if (programs.has(simulator)) copySimulatorSources();
}

/** For every architecture, with and without sanitizers. */
function removeBinaries(directory) {
  for (const file of readdirSync(directory, { recursive: true }))
    if (/^faultline-[a-z-]+$/.test(basename(file))) rmSync(join(directory, file));
}

/** The package has them in `dist`, without the tests that lie between them. */
function copySimulatorSources() {
  const copy = join(dist, simulator, 'sources');
  rmSync(copy, { recursive: true, force: true });
  for (const file of inputFiles()) {
    const [, program, path] = nativeSource.exec(file) ?? [];
    if (program === simulator) cpSync(join(root, file), join(copy, path));
  }
}
