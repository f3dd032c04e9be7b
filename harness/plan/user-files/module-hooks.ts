// Installs module hooks in the way that this version of Node.js supports, on top of those that the project has installed.

import module, { register } from 'node:module';
import { inspect } from 'node:util';

const { registerHooks } = module as { registerHooks?: (hooks: object) => { deregister(): void } };

/** From this version on, `register` prints a deprecation warning. */
const hasOnlySynchronousHooks = Number.parseInt(process.versions.node, 10) >= 26;

let probes = 0;

/** `url` is a module with the same hooks, which older versions run in a separate thread. Its `initialize` gets `data`. */
export function installHooks(hooks: object, url: string | URL, data?: unknown): void {
  // Synchronous hooks wrap all others, whichever came first. They are not the default, because many releases of Node.js 22 and 24
  // cannot import CommonJS through both kinds.
  if (hasOnlySynchronousHooks || usesSynchronousHooks()) registerHooks?.(hooks);
  else register(url, import.meta.url, { data });
}

/** Node.js cannot list the hooks of a process, but it numbers the calls of `registerHooks`. */
function usesSynchronousHooks(): boolean {
  const probe = registerHooks?.({});
  probe?.deregister();
  const earlierCalls = Number(/module-hook-(\d+)/.exec(inspect(probe))?.[1] ?? 0);
  return earlierCalls > probes++;
}
