// Finds the compiled file for one of Faultline's programs. Tests that run from the sources start the compiled programs too, since
// Node 20 cannot run TypeScript.

import { fileURLToPath } from 'node:url';

/** `relative` is the path of the program's source from the root of the repository, e.g. `cluster/server/main.ts`. */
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
