// Loads the store's JavaScript, and gives types to the parts that tests use.

import { join } from 'node:path';
import type { Disk } from './disk.fixture.ts';
import type { Timers } from './timers.fixture.ts';

interface Client {
  resolve(result: unknown): void;
  reject(): void;
}

export interface RaftNode {
  readonly role: string;
  readonly currentTerm: number;
  readonly lastApplied: number;
  readonly timers: Timers;
  readonly leader: { submit(command: object, client: Client): void } | null;
  readonly machine: { dump(): Record<string, unknown>; hash(): string };
  receive(message: unknown): object | undefined;
}

export interface Store {
  readonly Raft: new (parts: object) => RaftNode;
  readonly Storage: new (disk: Disk, directory: string) => object;
  readonly Machine: new () => object;
}

export const { loadStore } = (await import(join(import.meta.dirname, '../testdata/inject.mjs'))) as {
  loadStore: (bug?: string, onTrigger?: () => void) => Promise<Store>;
};
