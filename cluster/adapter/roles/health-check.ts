// Waits until a container passes its health check.

import type { Node } from '../../../harness/core/environment.ts';
import { errorText } from '../../../harness/core/error-text.ts';
import { EnvironmentError } from '../../../harness/core/errors.ts';
import type { HealthTiming } from '../../../harness/core/images/image-config.ts';
import type { Health } from '../../../harness/core/system.ts';
import { elapsedMs } from '../../../harness/core/time/clock.ts';
import { realTime } from '../../../harness/core/time/run-time.ts';

const firstPauseMs = 400;
const maxPauseMs = 3_000;
const checkTimeoutMs = 30_000;

/** The command of a health check as an image or a Compose file writes it; undefined if it has none. */
export function healthCommand([kind, ...argv]: readonly string[] = []): readonly string[] | undefined {
  if (kind === 'CMD') return argv;
  return kind === 'CMD-SHELL' ? ['/bin/sh', '-c', argv.join(' ')] : undefined;
}

/** How long Docker waits before the next check of a container that has been starting for `uptimeMs`. */
function dockerIntervalMs(timing: HealthTiming, uptimeMs: number): number {
  const { intervalMs = 30_000, startPeriodMs = 0, startIntervalMs = 5_000 } = timing;
  return uptimeMs < startPeriodMs ? startIntervalMs : intervalMs;
}

/**
 * Until the node listens, checks run when Docker would run them, but at least every `maxIntervalMs`. An earlier one could hit the setup
 * server that database images run on an empty volume, which takes only local connections. After that, waiting would merely slow down
 * every run. Throws EnvironmentError with the last failure when the signal aborts. `onError` gets each failure, and undefined at the end.
 */
export async function awaitHealthy(
  node: Node,
  argv: readonly string[],
  maxIntervalMs: number,
  signal: AbortSignal,
  onError?: (text: string | undefined) => void,
): Promise<void> {
  const time = node.time ?? realTime;
  const startedAt = time.now();
  const now = (): number => elapsedMs(time, startedAt);
  const nextDueMs = (): number =>
    now() + Math.min(maxIntervalMs, dockerIntervalMs(node.image?.config.healthTiming ?? {}, now()));
  let dueMs = nextDueMs();
  let last: unknown = `the service does not listen, and its first check is due after ${Math.round(dueMs / 1000)} s`;
  const problem = (): string => `its healthcheck has not passed: ${errorText(last)}`;
  for (let pauseMs = firstPauseMs; ;) {
    await time.sleep(Math.max(1, Math.min(pauseMs, dueMs - now())), signal);
    if (signal.aborted) break;
    if (now() < dueMs && !(await isListening(node))) {
      onError?.('it does not listen yet, so its healthcheck has to wait');
      continue;
    }
    try {
      await runInContainer(node, argv, checkTimeoutMs);
      return onError?.(undefined);
    } catch (error) {
      last = error;
      onError?.(problem());
    }
    dueMs = nextDueMs();
    pauseMs = Math.min(maxPauseMs, 1.5 * pauseMs);
  }
  onError?.(undefined);
  throw new EnvironmentError(problem(), { node: node.name });
}

async function isListening(node: Node): Promise<boolean> {
  const ports = await node.listeningPorts?.().catch(() => []);
  return ports === undefined || ports.length > 0;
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
