// Measures syncs. A slow disk causes elections, so a slow sync is logged while it is still running.

import { Histogram } from '../histogram.ts';
import type { Host } from '../host.ts';
import { storageError } from './storage-error.ts';

/** Syncs that take longer are logged. etcd uses this threshold too. */
const slowSyncMs = 1000;

/** Runs `sync`, which makes `path` durable. Rejects with StorageError. */
export type MeteredSync = (path: string, sync: () => Promise<void>) => Promise<void>;

export class SyncMeter {
  readonly #host: Pick<Host, 'clock' | 'log'>;
  readonly syncs = new Histogram();
  /** Includes syncs that are still running. */
  slowSyncs = 0;

  constructor(host: Pick<Host, 'clock' | 'log'>) {
    this.#host = host;
  }

  readonly measure: MeteredSync = async (path, sync) => {
    const { clock, log } = this.#host;
    const startMs = clock.now();
    const alarm = clock.timer(slowSyncMs, () => {
      this.slowSyncs += 1;
      log(`slow disk: a sync of ${path} takes more than ${slowSyncMs} ms`);
    });
    try {
      await sync();
    } catch (error) {
      throw storageError(path, error);
    } finally {
      alarm.cancel();
    }
    this.syncs.add(clock.now() - startMs);
  };
}
