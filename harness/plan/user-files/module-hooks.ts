// Installs module hooks in the way that this version of Node.js supports.

import module, { register } from 'node:module';

/** From this version on, `register` prints a deprecation warning. */
const hasOnlySynchronousHooks = Number.parseInt(process.versions.node, 10) >= 26;

/** `url` is a module with the same hooks, which older versions run in a separate thread. Its `initialize` gets `data`. */
export function installHooks(hooks: object, url: string | URL, data?: string): void {
  if (hasOnlySynchronousHooks)
    (module as unknown as { registerHooks(hooks: object): void }).registerHooks(hooks);
  else register(url, import.meta.url, { data });
}
