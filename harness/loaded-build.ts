// A program has loaded the library before it calls `run`. In a checkout, a newer build can therefore serve only its next start.

import { statSync } from 'node:fs';
import { isCheckout, updateBuild } from './core/checkout-build.ts';
import { EnvironmentError } from './core/errors.ts';
import { scriptPath } from './core/process/script-path.ts';

const root = scriptPath('..');
const loadedBuild = buildTime();

/** Undefined in an installed package, and if this module was loaded from its source. */
function buildTime(): number | undefined {
  if (import.meta.url.endsWith('.ts') || !isCheckout(root)) return undefined;
  return statSync(scriptPath('bundle/library.js'), { throwIfNoEntry: false })?.mtimeMs;
}

/** Throws EnvironmentError if this process has an older build than the checkout's sources. */
export async function requireCurrentBuild(): Promise<void> {
  await updateBuild(root).catch((error: Error) => {
    throw new EnvironmentError(error.message);
  });
  if (buildTime() !== loadedBuild)
    throw new EnvironmentError(
      `this program loaded an older build of Faultline than the sources in ${root}; the build is now up to date, so start the program again`,
    );
}
