// Takes the node's own snapshots (§7). The state is captured at the start, encoded in pieces while other work continues,
// and reported to Raft when it is durable.

import type { Index } from '../../raft/messages.ts';
import type { Replica, ReplicaOptions } from '../replica.ts';

type Owner = Pick<Replica, 'applied' | 'state' | 'submit' | 'written' | 'isStopped' | 'fail'>;

export class SnapshotTaker {
  readonly #replica: Owner;
  readonly #options: ReplicaOptions;
  /** The index of the newest durable snapshot, own or received, or 0. */
  index: Index = 0;
  taken = 0;
  #current: Promise<void> | undefined;

  constructor(replica: Owner, options: ReplicaOptions) {
    this.#replica = replica;
    this.#options = options;
  }

  /** Resolves when no snapshot is being written. */
  get idle(): Promise<void> {
    return this.#current ?? Promise.resolve();
  }

  /** Starts a snapshot, unless one is in progress. `keepEntries` overrides the limit of that name. */
  begin(keepEntries?: number): void {
    this.#current ??= this.#take(keepEntries);
  }

  /**
   * Takes a snapshot now and resolves with its index when it is durable. Uses one that is in progress, unless
   * `keepEntries` is given.
   */
  async take(keepEntries?: number): Promise<Index> {
    if (keepEntries !== undefined) await this.#current;
    if (this.#replica.applied > this.index) this.begin(keepEntries);
    await this.#current;
    return this.index;
  }

  async #take(keepEntries: number | undefined): Promise<void> {
    const { host, raft, storage, serverRules } = this.#options;
    const replica = this.#replica;
    const taken = raft.markOf(replica.applied);
    if (taken === undefined) throw new Error(`no entry ${replica.applied} to take a snapshot of`);
    try {
      const data = await serverRules.snapshotText(replica.state, host.clock);
      const mark = serverRules.markOf(taken, () => raft.markOf(replica.applied));
      const { index } = mark;
      await serverRules.termFirst(() => replica.written);
      if (replica.isStopped || index <= this.index) return;
      const compact = (): void => {
        // A newer snapshot from the leader may have arrived in the meantime.
        if (index <= this.index) return;
        this.index = index;
        this.taken += 1;
        replica.submit({ kind: 'compact', index, data, ...(keepEntries !== undefined && { keepEntries }) });
      };
      await serverRules.saveAndCompact(() => storage.saveSnapshot({ ...mark, data }), compact, host.clock);
    } catch (error) {
      replica.fail(error);
    } finally {
      this.#current = undefined;
    }
  }
}
