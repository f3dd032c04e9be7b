// A temporary directory for traces. They are not masked, so it must not outlive this process, even after kill -9.

import { spawn } from 'node:child_process';
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export async function makeTraceDirectory(): Promise<AsyncDisposable & { readonly path: string }> {
  const directory = await mkdtempDisposable(join(tmpdir(), 'faultline-traces-'));
  // The operating system closes its input when this process ends.
  const guard = spawn('/bin/sh', ['-c', 'read -r _; rm -rf "$0"', directory.path], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  return {
    path: directory.path,
    [Symbol.asyncDispose]: () => directory.remove().finally(() => guard.kill()),
  };
}
