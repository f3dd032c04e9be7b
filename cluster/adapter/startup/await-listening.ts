// Waits until a node accepts connections from clients.

import type { Node } from '../../../harness/core/environment.ts';
import { EnvironmentError } from '../../../harness/core/errors.ts';
import { acceptsConnections } from '../../../harness/core/process/accepts-connections.ts';
import type { Health } from '../../../harness/core/system.ts';
import type { RunTime } from '../../../harness/core/time/run-time.ts';
import { untilAborted } from '../clients/fresh-signal.ts';
import { pollPauseMs } from './poll-pause.ts';

/** Throws EnvironmentError when the signal aborts. `hasFixedPort`: the adapter named the port, instead of Faultline. */
export async function awaitListening(
  node: Node,
  time: RunTime,
  signal: AbortSignal,
  hasFixedPort = false,
  onError?: (text: string) => void,
): Promise<void> {
  const at = node.endpoint('client');
  try {
    for (
      let attempts = 1;
      !(await untilAborted(signal, (fresh) => acceptsConnections(at, fresh)));
      attempts++
    ) {
      onError?.(`nothing is listening on port ${node.listen('client').port}`);
      await time.sleep(pollPauseMs(attempts), signal);
    }
  } catch (error) {
    const { host, port } = node.listen('client');
    const usesIpv6 =
      host === '127.0.0.1' &&
      (await acceptsConnections({ host: '::1', port }, AbortSignal.timeout(1_000)).catch(() => false));
    const hint = usesIpv6
      ? `; the server is listening on [::1]:${port}, so bind it to ${host} instead of localhost`
      : '';
    const place = hasFixedPort
      ? `port ${port}; use the port inside the container, on an address other than localhost`
      : `${host}:${port}, the address passed to start as listen.client${hint}`;
    // The abort itself explains nothing.
    const cause = signal.aborted ? {} : { cause: error };
    throw new EnvironmentError(`nothing is listening on ${place}`, { node: node.name, ...cause });
  }
}

/** Prefers the node's own list of ports, because a container's port proxy accepts connections even if nothing listens behind it. */
export async function checkClientPort(node: Node, signal: AbortSignal): Promise<Health> {
  const { port } = node.listen('client');
  const isHealthy =
    (await node.listeningPorts?.())?.includes(port) ??
    (await acceptsConnections(node.endpoint('client'), signal));
  return { isHealthy, detail: `it ${isHealthy ? 'listens' : 'does not listen'} on port ${port}` };
}
