// Keeps Raft's messages for a fault that awaits several in a row, and takes time between them.

import type { RaftMessage } from '../../../checkers/raft/events.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { type FaultContext, nodeNames } from '../fault-context.ts';
import type { Moment } from './moment.ts';

type Sent = Moment & { readonly message: RaftMessage };

export class MessageQueue implements Disposable {
  readonly #context: FaultContext;
  readonly #signal: AbortSignal;
  readonly #listening: Disposable;
  readonly #queue: Sent[] = [];
  #arrival = Promise.withResolvers<boolean>();

  constructor(context: FaultContext, signal: AbortSignal) {
    this.#context = context;
    this.#signal = signal;
    this.#listening = context.triggers.listen({
      nodes: nodeNames(context.environment),
      kinds: ['message'],
      onMoment: ({ message, ...moment }) => {
        if (message !== undefined) this.#queue.push({ ...moment, message });
        this.#arrival.resolve(true);
      },
    });
  }

  /** Skips the messages before the wanted one. Resolves to undefined after the timeout. */
  async next(isWanted: (sent: Sent) => boolean, timeoutMs: number): Promise<Sent | undefined> {
    const { timer, triggers } = this.#context;
    const startedAt = timer.now();
    for (;;) {
      for (let sent = this.#queue.shift(); sent; sent = this.#queue.shift()) if (isWanted(sent)) return sent;
      this.#arrival = Promise.withResolvers();
      const wait = { timeoutMs: timeoutMs - elapsedMs(timer, startedAt), signal: this.#signal };
      if (wait.timeoutMs <= 0 || !(await triggers.within(this.#arrival.promise, wait))) return undefined;
    }
  }

  [Symbol.dispose](): void {
    this.#listening[Symbol.dispose]();
  }
}
