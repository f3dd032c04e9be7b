// Reads the packet counters of all nodes, also at intervals, to know which links the system uses.

import { CountedTraffic } from './counted-traffic.ts';
import { askIfOn, type NetNode } from './net-node.ts';

/** Interval for reading the counters. It grows if reading is slow, so that it takes a small share of the time. */
const pauseMs = 2_000;
const share = 0.05;

export class PacketCounters {
  readonly #nodes: readonly NetNode[];
  readonly traffic = new CountedTraffic();
  #timer: NodeJS.Timeout | undefined;

  constructor(nodes: readonly NetNode[]) {
    this.#nodes = nodes;
  }

  /** By the name of the counter. */
  async read(): Promise<Readonly<Record<string, number>>> {
    const counted = await Promise.all(this.#nodes.map((node) => askIfOn(node, { kind: 'counters' })));
    const all = Object.assign({}, ...counted) as Readonly<Record<string, number>>;
    this.traffic.take(all, performance.now());
    return all;
  }

  readAtIntervals(nextMs = pauseMs): void {
    const timer = setTimeout(() => void this.#readAgain(timer), nextMs).unref();
    this.#timer = timer;
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  async #readAgain(timer: NodeJS.Timeout): Promise<void> {
    const begun = performance.now();
    // The loss of a helper is reported by its connection.
    await this.read().catch(() => undefined);
    const tookMs = performance.now() - begun;
    if (this.#timer === timer) this.readAtIntervals(Math.max(pauseMs, tookMs / share));
  }
}
