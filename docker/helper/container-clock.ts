// The wall clock of the container that the helper has joined. Its processes are traced and patched only from a change until the reset.

import { startTracer, type Tracer } from '../../harness/core/clock-skew/tracer.ts';
import { clockBinaryInContainer } from '../../harness/network/helper/protocol.ts';

/** Not an abstract socket, which the joined container could reach through the shared network. */
const socket = '/tmp/faultline-tracer';
/** Each round finds the processes that were forked just before their parent was traced. */
const maxAttachRounds = 10;

export class ContainerClock {
  readonly #pids: () => readonly number[];
  #tracer: Tracer | undefined;

  constructor(pids: () => readonly number[]) {
    this.#pids = pids;
  }

  async send(command: string): Promise<string> {
    this.#tracer ??= await startTracer(clockBinaryInContainer, socket);
    if (command !== 'read' && command !== 'reset') await this.#attach(this.#tracer);
    return this.#tracer.send(command);
  }

  /** Restores the true time and the original code. */
  async release(): Promise<void> {
    await this.#tracer?.stop();
    this.#tracer = undefined;
  }

  async #attach(tracer: Tracer): Promise<void> {
    const attached = new Set<number>();
    for (let round = 0; round < maxAttachRounds; round++) {
      const pids = this.#pids().filter((pid) => !attached.has(pid));
      if (pids.length === 0) return;
      for (const pid of pids) {
        await tracer.send(`attach ${pid}`);
        attached.add(pid);
      }
    }
  }
}
