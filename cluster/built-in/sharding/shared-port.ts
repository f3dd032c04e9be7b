// Lets the nodes of several groups in one process share its address for peers: the first byte of each connection names the
// group.

import type { Address } from '../../../harness/core/environment.ts';
import type { Connection, ConnectionEvents, Host, Listener } from '../server/host.ts';

type Accept = (connection: Connection) => ConnectionEvents;

export class SharedPort {
  readonly #host: Host;
  readonly #accepts = new Map<number, Accept>();
  #listener: Promise<Listener> | undefined;

  constructor(host: Host) {
    this.#host = host;
  }

  async listen(group: number, address: Address, accept: Accept): Promise<Listener> {
    this.#accepts.set(group, accept);
    this.#listener ??= this.#host.network.listen(address, (connection) => this.#accept(connection));
    const listener = await this.#listener;
    return {
      close: async () => {
        this.#accepts.delete(group);
        if (this.#accepts.size === 0) await listener.close();
      },
    };
  }

  connect(group: number, address: Address, events: ConnectionEvents & { onOpen(): void }): Connection {
    const connection = this.#host.network.connect(address, {
      onOpen: () => {
        connection.write(Uint8Array.of(group));
        events.onOpen();
      },
      onData: (bytes) => events.onData(bytes),
      onClose: (reason) => events.onClose(reason),
    });
    return connection;
  }

  #accept(connection: Connection): ConnectionEvents {
    let events: ConnectionEvents | undefined;
    return {
      onData: (bytes) => {
        if (events !== undefined) {
          events.onData(bytes);
          return;
        }
        events = this.#accepts.get(bytes[0] ?? -1)?.(connection);
        if (events === undefined) connection.destroy();
        else if (bytes.length > 1) events.onData(bytes.subarray(1));
      },
      onClose: (reason) => events?.onClose(reason),
    };
  }
}
