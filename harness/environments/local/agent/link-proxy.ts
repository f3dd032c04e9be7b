// A listener through which one node reaches a port of another, under the rules of the links between them.

import { createServer, type Server } from 'node:net';
import type { Address } from '../../../core/environment.ts';
import type { Link } from './link.ts';
import { proxyConnection } from './proxied-connection.ts';
import type { TrafficRecorder } from './traffic-recorder.ts';

/**
 * Returns a proxy server that is not listening yet. `forward` is the link from the connecting node,
 * and `back` is the reverse link. Probe traffic follows the same rules, but does not count as use
 * of the links.
 */
export function linkProxy(
  target: Address,
  forward: Link,
  back: Link,
  traffic: 'system' | 'probes' = 'system',
  recorder?: TrafficRecorder,
): Server {
  const server = createServer({ allowHalfOpen: true, noDelay: true, pauseOnConnect: true }, (near) => {
    proxyConnection(near, target, forward, back, traffic === 'system', recorder?.addConnection(target) ?? []);
  });
  // An error such as too many open files must not crash the agent, which would stop all nodes.
  server.on('error', (error) => {
    process.stderr.write(`link ${forward.from}→${forward.to}: ${error.message}\n`);
  });
  return server;
}
