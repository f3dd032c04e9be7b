// Feeds a recording as captures do.

import type { PacketRecord } from './capture-records.ts';
import { Recording } from './recording.ts';

/** The nodes are at 10.0.0.1, 10.0.0.2 and so on. All times are on the monotonic clock. */
export class Captures {
  readonly recording: Recording;
  readonly #counts = new Map<string, number>();
  readonly #nodes: readonly string[];
  #unannounced = new Set<string>();
  #wallOffset = 1_800_000_000_000_000_000n;

  constructor(nodes: readonly string[] = ['a', 'b'], maxBytes: number = 2 ** 24) {
    this.#nodes = nodes;
    this.recording = new Recording(
      nodes.map((name, index) => ({ name, addresses: [`10.0.0.${index + 1}`] })),
    );
    this.recording.maxBytes = maxBytes;
    this.recording.clock.addSample(0, 0, 0);
    this.checkpoint(0);
  }

  setClock(stepNanos: number, isAnnounced = true): void {
    this.#wallOffset += BigInt(stepNanos);
    if (isAnnounced) this.#unannounced = new Set(this.#nodes);
  }

  /** Stamps and counts a packet. It stays in the kernel's buffer until the result is added to the recording. */
  capture(node: string, kind: PacketRecord['kind'], time: number, bytes: Buffer): PacketRecord {
    this.#counts.set(node, (this.#counts.get(node) ?? 0) + 1);
    return { kind, wallTime: BigInt(time) + this.#wallOffset, bytes };
  }

  send(node: string, time: number, bytes: Buffer): void {
    this.recording.add(node, this.capture(node, 'departure', time, bytes));
  }

  checkpoint(time: number, nodes: readonly string[] = this.#nodes): void {
    for (const node of nodes)
      this.recording.add(node, {
        kind: 'checkpoint',
        time,
        packetCount: this.#counts.get(node) ?? 0,
        wallOffset: this.#wallOffset,
        wasClockSet: this.#unannounced.delete(node),
      });
  }
}
