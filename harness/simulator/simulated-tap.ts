// Fetches the simulator's copy of the traffic between nodes (native/network/tap.h).

import type { NodeName } from '../core/environment.ts';
import { overflow, type TrafficEvent, type TrafficTap } from '../core/traffic-tap.ts';
import { alarmSignal, fetchBytes, sendCommand } from './commands.ts';

/** The values of `TapEvent`, and the size of `Record`, in the simulator. */
const recordKinds = ['send', 'deliver', 'close', 'send-datagram', 'deliver-datagram', 'overflow'] as const;
const headerBytes = 24;
/** An answer of this size may have left records behind. */
const maxAnswerBytes = 1 << 18;

interface TapRecord {
  readonly kind: (typeof recordKinds)[number];
  readonly time: number;
  readonly number: number;
  readonly size: number;
  readonly from: NodeName;
  readonly to: NodeName;
  readonly port: number;
  /** Empty unless they are sent. */
  readonly bytes: Buffer;
}

export class SimulatedTap implements TrafficTap {
  readonly isImmediate = true;
  readonly #nodes: readonly NodeName[];
  readonly #openStreams = new Set<number>();
  readonly #events: TrafficEvent[] = [];
  #isOn = false;
  #listener: (() => void) | undefined;

  /** `nodes` are in the order of the simulator's machines. */
  constructor(nodes: readonly NodeName[]) {
    this.#nodes = nodes;
  }

  async start(maxBytes: number): Promise<void> {
    this.setLimit(maxBytes);
  }

  setLimit(maxBytes: number): void {
    sendCommand('tap', maxBytes);
    this.#isOn = maxBytes > 0;
  }

  onBacklog(listener: () => void): void {
    this.#listener = listener;
    process.on(alarmSignal, listener);
    sendCommand('tap-listener', process.pid);
  }

  stop(): void {
    if (this.#listener !== undefined) process.off(alarmSignal, this.#listener);
  }

  take(): readonly TrafficEvent[] {
    this.#fetch();
    return this.#events.splice(0);
  }

  noteStart(node: NodeName): void {
    if (!this.#isOn) return;
    this.#fetch();
    this.#events.push({ kind: 'start', time: Number(process.hrtime.bigint()), node });
  }

  #fetch(): void {
    if (!this.#isOn) return;
    const answers = [fetchBytes('tapped')];
    while (answers.at(-1)?.length === maxAnswerBytes) answers.push(fetchBytes('tapped'));
    const offsetNanos = Number(process.hrtime.bigint() - (answers[0] as Buffer).readBigUInt64LE());
    const records = Buffer.concat(answers.map((answer) => answer.subarray(8)));
    for (let at = 0; at < records.length;) {
      const kind = recordKinds[records.readUInt16LE(at + 16)] as TapRecord['kind'];
      const size = records.readUInt32LE(at + 12);
      const end = at + headerBytes + (kind.startsWith('send') ? size : 0);
      const events = this.#eventsOf({
        kind,
        time: offsetNanos + records.readUInt32LE(at) + records.readUInt32LE(at + 4) * 2 ** 32,
        number: records.readUInt32LE(at + 8),
        size,
        // The controller is machine 0.
        from: this.#nodes[records.readUInt16LE(at + 18) - 1] ?? '',
        to: this.#nodes[records.readUInt16LE(at + 20) - 1] ?? '',
        port: records.readUInt16LE(at + 22),
        bytes: records.subarray(at + headerBytes, end),
      });
      this.#events.push(...events);
      at = end;
    }
  }

  #eventsOf({ kind, time, number, size, from, to, port, bytes }: TapRecord): readonly TrafficEvent[] {
    switch (kind) {
      case 'send': {
        const sent = { kind, time, stream: number, bytes };
        if (this.#openStreams.has(number)) return [sent];
        // Nothing holds a stream's first bytes back, so their process is still the current one.
        this.#openStreams.add(number);
        return [{ kind: 'open', stream: number, from, to, port }, sent];
      }
      case 'deliver':
        return [{ kind, time, stream: number, size }];
      case 'close':
        return this.#openStreams.delete(number) ? [{ kind, stream: number }] : [];
      case 'send-datagram':
        return [{ kind, time, datagram: number, from, to, port, bytes }];
      case 'deliver-datagram':
        return [{ kind, time, datagram: number }];
      case 'overflow':
        return [overflow];
    }
  }
}
