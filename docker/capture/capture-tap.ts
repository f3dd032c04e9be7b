// The traffic tap of the Docker environment. It runs a capture for each node, and feeds their output to one recording.

import { text } from 'node:stream/consumers';
import type { NodeName } from '../../harness/api/node.ts';
import { realTime } from '../../harness/core/time/run-time.ts';
import { overflow, type TrafficEvent, type TrafficTap } from '../../harness/core/traffic-tap.ts';
import type { Attached } from '../engine/attach-stream.ts';
import { RecordReader } from './capture-records.ts';
import { type AddressedNode, Recording } from './recording.ts';

export interface CapturedNode extends AddressedNode {
  launch(peerAddresses: readonly string[]): Promise<Attached>;
  /** The longest that network faults now hold back its packets. */
  maxQueueMs(): Promise<number>;
}

interface Capture {
  readonly node: CapturedNode;
  readonly stdin: Attached['stdin'];
  /** The requests for marks that are not answered yet, oldest first. */
  readonly requests: ((time: number) => void)[];
}

const timeoutSeconds = 60;

export class CaptureTap implements TrafficTap {
  readonly #nodes: readonly CapturedNode[];
  readonly #recording: Recording;
  /** Empty unless the tap is recording. */
  readonly #captures = new Map<NodeName, Capture>();
  readonly #waiters = new Set<() => void>();

  constructor(nodes: readonly CapturedNode[]) {
    this.#nodes = nodes;
    this.#recording = new Recording(nodes);
  }

  async start(maxBytes: number): Promise<void> {
    this.setLimit(maxBytes);
    await Promise.all(this.#nodes.map((node) => this.#launch(node)));
    this.#update();
    // A capture answers once it is recording.
    await this.#markAll();
    await this.#readClock();
  }

  setLimit(maxBytes: number): void {
    this.#recording.maxBytes = maxBytes;
    if (maxBytes === 0) this.#recording.end(overflow);
    this.#update();
  }

  take(): readonly TrafficEvent[] {
    const events = this.#recording.take();
    this.#update();
    // A remote engine's clock drifts.
    void this.#readClock();
    return events;
  }

  async flush(): Promise<void> {
    const time = await this.#readClock();
    if (time !== undefined) await this.#waitUntil(() => this.#recording.hasReached(time), 'a capture');
  }

  /** Must be awaited between the exit of a node's process and the start of the next. It never rejects. */
  async markStart(node: NodeName): Promise<void> {
    const capture = this.#captures.get(node);
    if (capture === undefined) return;
    try {
      const maxQueueMs = await capture.node.maxQueueMs();
      await this.#mark(node, (time) => this.#recording.addStart(node, time, { maxQueueMs }));
      // No packet to the new process can then get a time before its start, even if the clock is set.
      await this.#markAll();
    } catch {
      this.end(`the network helper of ${node} did not answer`);
    }
  }

  end(reason: string): void {
    this.#recording.end({ kind: 'gap', reason });
    this.#update();
  }

  async #launch(node: CapturedNode): Promise<void> {
    const { name } = node;
    try {
      const peers = this.#nodes.filter((other) => other !== node);
      const { stdin, stdout, stderr } = await node.launch(peers.flatMap(({ addresses }) => addresses));
      const reader = new RecordReader();
      this.#captures.set(name, { node, stdin, requests: [] });
      stdout.on('data', (chunk: Buffer) => this.#read(name, reader, chunk));
      void text(stderr).then((problem) =>
        this.end(`the capture on ${name} ${problem.trim() || 'exited unexpectedly'}`),
      );
    } catch (error) {
      this.end(`packets cannot be captured (${(error as Error).message})`);
    }
  }

  #read(node: NodeName, reader: RecordReader, chunk: Buffer): void {
    const records = reader.read(chunk);
    if (records === undefined) this.end(`the engine could not run the capture on ${node}`);
    for (const record of records ?? []) {
      this.#recording.add(node, record);
      if (record.kind === 'mark') this.#captures.get(node)?.requests.shift()?.(record.time);
    }
    this.#update();
  }

  async #readClock(): Promise<number | undefined> {
    const [node] = this.#captures.keys();
    return node === undefined ? undefined : this.#mark(node);
  }

  async #markAll(): Promise<void> {
    await Promise.all(this.#nodes.map(({ name }) => this.#mark(name)));
  }

  /** Returns the engine's time, or undefined if the tap is not recording. `onMark` runs before any later record is read. */
  async #mark(node: NodeName, onMark?: (time: number) => void): Promise<number | undefined> {
    const capture = this.#captures.get(node);
    if (capture === undefined) return undefined;
    const askedAt = realTime.now();
    let answer: number | undefined;
    capture.requests.push((time) => {
      answer = time;
      this.#recording.clock.addSample(askedAt, time, realTime.now());
      onMark?.(time);
    });
    capture.stdin.write('\n');
    await this.#waitUntil(() => answer !== undefined, `the capture on ${node}`);
    return answer;
  }

  /** Also resolves when the recording ends, which it does after a timeout. */
  #waitUntil(isDone: () => boolean, subject: string): Promise<void> {
    return new Promise((resolve) => {
      // Counted in steps, since one timer would fire after a stall of this process, before the waiting answer is read.
      let seconds = 0;
      const timer = setInterval(() => {
        if (++seconds === timeoutSeconds) this.end(`${subject} did not answer within ${timeoutSeconds} s`);
      }, 1000);
      const check = (): void => {
        if (!isDone() && !this.#recording.hasEnded) return;
        clearInterval(timer);
        this.#waiters.delete(check);
        resolve();
      };
      this.#waiters.add(check);
      check();
    });
  }

  /** Wakes the waiters, and stops the captures if the recording has ended. */
  #update(): void {
    for (const check of this.#waiters) check();
    if (!this.#recording.hasEnded) return;
    for (const { stdin } of this.#captures.values()) stdin.end();
    this.#captures.clear();
  }
}
