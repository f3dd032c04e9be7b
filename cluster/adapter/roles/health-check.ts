// Waits until a container passes its health check.

import type { Node } from '../../../harness/core/environment.ts';
import { errorText } from '../../../harness/core/error-text.ts';
import { EnvironmentError } from '../../../harness/core/errors.ts';
import type { Health } from '../../../harness/core/system.ts';
import { realTime } from '../../../harness/core/time/run-time.ts';

/** Only the first success matters, so the check's own interval, 30 s by default, would merely slow down every run. */
const firstPauseMs = 400;
const maxPauseMs = 3_000;
const checkTimeoutMs = 30_000;

/** The command of a health check as an image or a Compose file writes it; undefined if it has none. */
export function healthCommand([kind, ...argv]: readonly string[] = []): readonly string[] | undefined {
  if (kind === 'CMD') return argv;
  return kind === 'CMD-SHELL' ? ['/bin/sh', '-c', argv.join(' ')] : undefined;
}

/** Throws EnvironmentError with the last failure when the signal aborts. */
export async function awaitHealthy(node: Node, argv: readonly string[], signal: AbortSignal): Promise<void> {
  let last: unknown = 'it has not run yet';
  for (let pauseMs = firstPauseMs; ; pauseMs = Math.min(maxPauseMs, 1.5 * pauseMs)) {
    await (node.time ?? realTime).sleep(pauseMs, signal);
    if (signal.aborted) break;
    try {
      return await runInContainer(node, argv, checkTimeoutMs);
    } catch (error) {
      last = error;
    }
  }
  throw new EnvironmentError(`its healthcheck has not passed: ${errorText(last)}`, { node: node.name });
}

export function checkOnce(node: Node, argv: readonly string[]): Promise<Health> {
  return runInContainer(node, argv, checkTimeoutMs).then(
    () => ({ isHealthy: true, detail: 'it passes its health check' }),
    // The error would quote the command, which may hold a password.
    () => ({ isHealthy: false, detail: 'it fails its health check' }),
  );
}

export async function runInContainer(node: Node, argv: readonly string[], timeoutMs: number): Promise<void> {
  if (node.run === undefined || node.image === undefined) throw new Error(`${node.name} has no container`);
  await node.run(node.image.exec(argv), timeoutMs);
}
