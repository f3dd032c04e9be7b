// The connections behind `node.connection()`, which `status` and `leads` keep from one poll to the next.

import type { Store, StoreNode } from '../adapter.ts';

export type Poll<Result> = (node: StoreNode) => Result | Promise<Result>;

interface Kept<Connection> {
  readonly connection: Connection;
  readonly incarnation: number;
}

export class PollConnections<Connection> {
  readonly #store: Pick<Store<Connection>, 'connect' | 'disconnect'>;
  /** By node. A poll that finds none, because another is in progress, opens its own. */
  readonly #idle = new Map<string, Kept<Connection>>();
  #isClosed = false;

  constructor(store: Pick<Store<Connection>, 'connect' | 'disconnect'>) {
    this.#store = store;
  }

  /** A connection is closed after an error or a timeout, and once the node's `incarnation` has changed. */
  async poll<Result>(
    node: StoreNode,
    incarnation: number,
    signal: AbortSignal,
    ask: Poll<Result>,
  ): Promise<Result> {
    let taken: Promise<Connection> | undefined;
    let isReused = false;
    const take = async (): Promise<Connection> => {
      const kept = this.#idle.get(node.name);
      this.#idle.delete(node.name);
      isReused = kept?.incarnation === incarnation;
      if (kept !== undefined && isReused) return kept.connection;
      if (kept !== undefined) void this.#disconnect(kept.connection);
      return this.#store.connect === undefined ? (node as Connection) : this.#store.connect(node, signal);
    };
    const discard = (): void => {
      void taken?.then(
        (connection) => this.#disconnect(connection),
        () => {},
      );
      taken = undefined;
    };
    signal.addEventListener('abort', discard);
    try {
      const result = await ask(withConnection(node, () => (taken ??= take())));
      const opened = await taken?.then(
        (connection) => ({ connection, incarnation }),
        () => undefined,
      );
      if (opened !== undefined && !signal.aborted && !this.#isClosed && !this.#idle.has(node.name)) {
        this.#idle.set(node.name, opened);
        taken = undefined;
      }
      return result;
    } catch (error) {
      if (!isReused || signal.aborted) throw error;
    } finally {
      signal.removeEventListener('abort', discard);
      discard();
    }
    // The connection may have broken while it was idle, which says nothing about the node.
    return this.poll(node, incarnation, signal, ask);
  }

  /** Later polls keep no connection. */
  close(): void {
    this.#isClosed = true;
    for (const { connection } of this.#idle.values()) void this.#disconnect(connection);
    this.#idle.clear();
  }

  async #disconnect(connection: Connection): Promise<void> {
    try {
      await this.#store.disconnect?.(connection);
    } catch {
      // It may be broken already.
    }
  }
}

/** Not enumerable, so that an adapter can pass the node's other members on as options. */
function withConnection(node: StoreNode, value: () => Promise<unknown>): StoreNode {
  return Object.defineProperty(node, 'connection', { value, configurable: true, writable: true });
}
