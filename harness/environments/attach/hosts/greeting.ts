// Reads the banner that a server such as sshd sends on a new connection.

import { connect } from 'node:net';

export interface Greeting {
  /** `ended`: the connection was reset, or closed without a word. */
  readonly outcome: 'answered' | 'ended' | 'silent';
  readonly ms: number;
}

/** `path`: the socket that leads there. */
export async function greetingAt(path: string, timeoutMs: number): Promise<Greeting> {
  const begun = performance.now();
  const socket = connect({ path });
  const outcome = await new Promise<Greeting['outcome']>((resolve) => {
    socket.once('data', () => resolve('answered'));
    socket.once('error', () => resolve('ended'));
    socket.once('close', () => resolve('ended'));
    socket.setTimeout(timeoutMs, () => resolve('silent'));
  });
  socket.destroy();
  return { outcome, ms: Math.round(performance.now() - begun) };
}
