import { connect } from 'node:net';

/**
 * Whether a process accepts connections at this address. Rejects if the signal aborts. With `openForMs`, the connection
 * must also stay open that long: a container's port proxy accepts connections even if the process is dead, and then closes
 * them.
 */
export function acceptsConnections(
  { host, port }: { readonly host: string; readonly port: number },
  signal?: AbortSignal,
  openForMs = 0,
): Promise<boolean> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const socket = connect({ host, port, ...(signal && { signal }) });
    const settle = (accepts: boolean) => {
      resolve(accepts);
      socket.destroy();
    };
    socket.once('connect', () => {
      if (openForMs === 0) return settle(true);
      socket.once('data', () => settle(true));
      socket.once('close', () => settle(false));
      socket.setTimeout(openForMs, () => settle(true));
    });
    socket.once('error', (error) => {
      if (signal?.aborted === true) reject(error);
      else resolve(false);
    });
  });
}
