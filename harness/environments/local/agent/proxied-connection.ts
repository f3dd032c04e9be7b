// A connection through a link proxy: the accepted socket, the socket to the target, and a stream in each direction with the rule of
// its link. Under a drop neither side sees an end or a reset, since these are messages too.

import { connect, type Socket } from 'node:net';
import type { Address } from '../../../core/environment.ts';
import type { Link } from './link.ts';
import { ProxiedStream } from './proxied-stream.ts';
import type { StreamRecorder } from './traffic-recorder.ts';

/**
 * `near` is an accepted socket that is paused and allows half-open connections. `forward` is the
 * link from the connecting node, and `back` is the reverse link. If `countsAsUse`, the traffic
 * counts as use of both links.
 */
export function proxyConnection(
  near: Socket,
  target: Address,
  forward: Link,
  back: Link,
  countsAsUse: boolean,
  [caller, callee]: readonly StreamRecorder[],
): void {
  const up = new ProxiedStream(forward, () => close('reset'), countsAsUse, caller);
  const down = new ProxiedStream(back, () => close('reset'), countsAsUse, callee);
  let far: Socket | undefined;
  let isClosed = false;

  function close(how: 'reset' | 'destroy'): void {
    if (isClosed) return;
    isClosed = true;
    forward.unlisten(applyRules);
    back.unlisten(applyRules);
    up.close();
    down.close();
    for (const socket of [near, far]) {
      // A reset of a socket that is still connecting would wait for the connection.
      if (how === 'reset' && socket?.connecting === false) socket.resetAndDestroy();
      else socket?.destroy();
    }
  }

  function applyRules(): void {
    if (isClosed) return;
    if (forward.rule?.kind === 'reset' || back.rule?.kind === 'reset') return close('reset');
    if (far === undefined && forward.rule?.kind === 'drop') {
      // If the near side gives up while the link drops everything, the target never sees the connection.
      if (near.readableEnded || near.destroyed) close('destroy');
      return;
    }
    far ??= dial();
    up.advance();
    down.advance();
  }

  function dial(): Socket {
    const socket = connect({ ...target, allowHalfOpen: true, noDelay: true });
    watch(socket, down);
    socket.on('connect', () => {
      callee?.open(back);
      up.writeTo(socket);
    });
    down.readFrom(socket);
    return socket;
  }

  /** Reports the end of `source` to its stream. Errors are followed by a close. */
  function watch(source: Socket, direction: ProxiedStream): void {
    source.on('error', () => undefined);
    source.on('end', () => {
      direction.sourceStopped('end');
      applyRules();
    });
    source.on('close', (hadError) => {
      direction.sourceStopped(hadError ? 'reset' : 'end');
      if (far === undefined) applyRules();
      else if (near.destroyed && far.destroyed) close('destroy');
    });
  }

  caller?.open(forward);
  forward.listen(applyRules);
  back.listen(applyRules);
  watch(near, up);
  up.readFrom(near);
  down.writeTo(near);
  applyRules();
}
