// Finds the compiled file for one of Faultline's scripts. Tests that run from the sources start the
// compiled scripts too, as users do.

import { fileURLToPath } from 'node:url';

/**
 * `relative` is the script's source path, relative to the repository root, e.g.
 * `cluster/built-in/server/main.ts`.
 */
export function scriptPath(relative: string): string {
  const compiled = relative.replace(/\.ts$/, '.js');
  const here = import.meta.url;
  const root = here.endsWith('.ts') ? new URL('../../../dist/', here) : new URL('../../../', here);
  return fileURLToPath(new URL(compiled, root));
}

/** The path of the bundled executable, which starts in half the time. */
export function bundledScriptPath(relative: string): string {
  return scriptPath(`programs/${relative}`);
}

/** The command line for a child process. It skips the entry point, which in a checkout could start a build in the middle of a run. */
export function childCommandPath(): string {
  return scriptPath('bundle/command-line.js');
}
