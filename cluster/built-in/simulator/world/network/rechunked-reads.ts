// The virtual network delivers one frame at a time, whereas a read from a real socket begins and ends at any byte.

import type { Random } from '../../../../../harness/core/random.ts';
import type { ConnectionEvents, Host } from '../../../server/host.ts';

/** A host whose accepted connections collect the bytes of a millisecond, and deliver them in two random pieces. */
export function withRechunkedReads(host: Host, random: Random): Host {
  const rechunk = (events: ConnectionEvents): ConnectionEvents => {
    const chunks: Buffer[] = [];
    const flush = (): void => {
      const bytes = Buffer.concat(chunks.splice(0));
      const split = random.integer(bytes.length + 1);
      for (const piece of [bytes.subarray(0, split), bytes.subarray(split)])
        if (piece.length > 0) events.onData(piece);
    };
    return {
      onData(bytes) {
        if (chunks.push(bytes) === 1) host.clock.timer(1, flush);
      },
      onClose(reason) {
        flush();
        events.onClose(reason);
      },
    };
  };
  const { network } = host;
  return {
    ...host,
    network: {
      ...network,
      listen: (address, accept) => network.listen(address, (connection) => rechunk(accept(connection))),
    },
  };
}
