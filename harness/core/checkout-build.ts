// Keeps a checkout from running an older build than its sources.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** `root` has Faultline's package.json. An installed package has no build scripts. */
export function isCheckout(root: string): boolean {
  return existsSync(buildScript(root));
}

/** Builds a checkout whose sources have changed. Throws if that fails. */
export async function updateBuild(root: string): Promise<void> {
  if (!isCheckout(root)) return;
  const script = (await import(pathToFileURL(buildScript(root)).href)) as { buildIfStale(): Promise<void> };
  await script.buildIfStale();
}

function buildScript(root: string): string {
  return join(root, '.ci/build-if-stale.mjs');
}
