// The network as one process sees it: byte streams, and an HTTP server for clients.

import type { Connection, ConnectionEvents, HostNetwork } from '../../../server/host.ts';
import type { ProcessRun } from '../process-run.ts';
import { Frame, splitFrames } from './frames.ts';
import { serveHttp } from './virtual-http.ts';
import type { VirtualNetwork } from './virtual-network.ts';
import type { End, EndEvents } from './virtual-stream.ts';

/** Size of the operating system's send buffer. A writer only has to wait for bytes beyond it. */
const socketBufferBytes = 128 * 1024;

export function processNetwork(network: VirtualNetwork, name: string, processRun: ProcessRun): HostNetwork {
  const connectionOf = (end: End<Frame>): Connection => ({
    get backlog() {
      return Math.max(0, end.bytesInFlight - socketBufferBytes);
    },
    write: (bytes) => write(network, end, Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes)),
    destroy() {
      if (processRun.isAlive) end.close('closed', 'closed');
    },
  });
  const eventsOf = (events: ConnectionEvents): EndEvents<Frame> => ({
    onMessage: ({ bytes }) => events.onData(bytes),
    onClose: (reason) => events.onClose(reason),
  });
  return {
    listen: (address, accept) =>
      processRun.later(0, () => {
        const ends = new Set<End<Frame>>();
        const stop = network.listen<Frame>(name, address, {
          processRun,
          accept(end) {
            ends.add(end);
            return eventsOf(accept(connectionOf(end)));
          },
        });
        return {
          close() {
            stop();
            for (const end of ends) end.close('closed', 'ECONNRESET');
            return processRun.later(0, () => {});
          },
        };
      }),
    connect: (address, events) =>
      connectionOf(
        network.dial(name, processRun, address, { ...eventsOf(events), onOpen: () => events.onOpen() }),
      ),
    serve: (address, { maxBodyBytes }, handler) =>
      processRun.later(0, () =>
        serveHttp(processRun, maxBodyBytes, handler, (listening) => network.listen(name, address, listening)),
      ),
  };
}

/** If the sender ends meanwhile, the remaining frames are left out. */
function write(network: VirtualNetwork, end: End<Frame>, written: Buffer): void {
  const { out, processRun } = end;
  for (const bytes of splitFrames(written)) {
    if (end.isClosed || !processRun.isAlive) return;
    const frame = new Frame(out.frames, bytes);
    out.frames += 1;
    const verdict = network.adversary?.(out, frame) ?? 'pass';
    const { isInOrder, lateUs } =
      verdict === 'pass'
        ? out.fate(frame)
        : { isInOrder: false, lateUs: verdict === 'drop' ? undefined : verdict.delayUs };
    if (isInOrder) end.send(frame, bytes.length);
    if (lateUs !== undefined) end.sendLate(frame, bytes.length, lateUs);
    network.notifyObservers(out, frame, 'sent');
  }
}
