// Nodes that tell each other their addresses bypass the proxies, or use another node's. A recording would then lack messages or
// name the wrong sender, so it is given up. Reading /proc holds up all proxies, so this takes only samples.

import type { NodeName } from '../../../core/environment.ts';
import type { ProcessIdentity } from '../../../core/process/os-process.ts';
import type { ClusterAddresses } from '../agent-protocol.ts';
import { borrowedProxies, connectionsBetween, nodeSockets } from './direct-connections.ts';
import type { TrafficRecorder } from './traffic-recorder.ts';

const intervalMs = 5_000;
/** Of all time, for the samples that new connections cause. */
const maxShare = 0.02;

/** Returns a function that takes another sample. */
export function watchRoutes(
  recorder: TrafficRecorder,
  { direct, peers }: ClusterAddresses,
  processes: () => ReadonlyMap<NodeName, readonly ProcessIdentity[]>,
): () => void {
  let nextSampleMs = 0;
  const clientPorts = [direct, ...Object.values(peers)].flatMap((nodes) =>
    Object.values(nodes).map((ports) => ports['client']?.port),
  );
  const usedPorts = new Set<number>();

  /** If the proxies serve only other ports, a connection to a client port forwards calls. */
  function mayCarryRaft({ address }: { readonly address: string }): boolean {
    const isClientPort = clientPorts.some((port) => address.endsWith(`:${port}`));
    return !isClientPort || usedPorts.size === 0 || [...usedPorts].some((port) => clientPorts.includes(port));
  }

  function sample(): void {
    if (recorder.maxBytes === 0) return;
    const { sockets, owners } = nodeSockets(processes());
    const stray = [...connectionsBetween(sockets, owners), ...borrowedProxies(sockets, owners, peers)].find(
      mayCarryRaft,
    );
    if (stray === undefined) return;
    const reason = `${stray.from} did not reach ${stray.to} through the proxy between them; use --env docker or --env sim`;
    recorder.add({ kind: 'gap', reason, isRetroactive: true });
  }

  // A connection for a single call can be seen only while it is being accepted.
  recorder.onConnection = ({ port }) => {
    usedPorts.add(port);
    const startMs = performance.now();
    if (startMs < nextSampleMs) return;
    sample();
    nextSampleMs = startMs + (performance.now() - startMs) / maxShare;
  };
  setInterval(sample, intervalMs).unref();
  return sample;
}
