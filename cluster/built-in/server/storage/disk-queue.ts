// The queue of writes, with the messages that wait for them, in order. Everything that arrives while the disk is busy
// becomes one write and one sync.

import type { Effects, Envelope, Input } from '../../raft/messages.ts';
import type { ServerRules } from '../server-rules.ts';
import type { Storage } from './storage.ts';

interface DiskQueueEvents {
  send(envelope: Envelope): void;
  /** A write is done. `input` is the input that Raft asked to receive afterward. */
  wrote(input: Input | undefined, persisted: Effects['persist']): void;
  failed(error: unknown): void;
}

type QueueRules = Pick<ServerRules, 'merged' | 'mayOvertakeVote'>;

const empty: readonly never[] = [];

export class DiskQueue {
  readonly #storage: Pick<Storage, 'persist'>;
  readonly #serverRules: QueueRules;
  readonly #events: DiskQueueEvents;
  #unwritten: Effects[] = [];
  #writing: Promise<void> | undefined;
  #isStopped = false;
  /** Whether a new term or vote is not on disk yet. No message may be sent before it is. */
  #isVoteUnwritten = false;

  constructor(storage: Pick<Storage, 'persist'>, serverRules: QueueRules, events: DiskQueueEvents) {
    this.#storage = storage;
    this.#serverRules = serverRules;
    this.#events = events;
  }

  get isBusy(): boolean {
    return this.#writing !== undefined;
  }

  /** The current write, if any. */
  get idle(): Promise<void> | undefined {
    return this.#writing;
  }

  /** Sends the messages that need not wait, and queues the write with the others. */
  take({ persist, send, whenPersisted }: Effects): void {
    this.#isVoteUnwritten ||= persist?.hardState !== undefined;
    let held: Envelope[] | undefined;
    for (const envelope of send) {
      const maySend =
        envelope.barrier === 'none'
          ? !this.#isVoteUnwritten || this.#serverRules.mayOvertakeVote()
          : persist === undefined && !this.isBusy;
      if (maySend) this.#events.send(envelope);
      else if (held === undefined) held = [envelope];
      else held.push(envelope);
    }
    if (persist === undefined && held === undefined) return;
    this.#unwritten.push({
      persist,
      whenPersisted,
      send: held ?? empty,
      forgotten: undefined,
      restore: undefined,
      apply: empty,
      answers: empty,
    });
    this.#writing ??= this.#write();
  }

  /** Starts no more writes. The current one continues, see `idle`. */
  stop(): void {
    this.#isStopped = true;
  }

  async #write(): Promise<void> {
    try {
      while (this.#unwritten.length > 0 && !this.#isStopped) {
        const { persist, send, whenPersisted } = this.#serverRules.merged(this.#unwritten);
        this.#unwritten = [];
        if (persist !== undefined) await this.#storage.persist(persist);
        this.#isVoteUnwritten = this.#unwritten.some((later) => later.persist?.hardState !== undefined);
        for (const envelope of send) this.#events.send(envelope);
        this.#events.wrote(whenPersisted, persist);
      }
    } catch (error) {
      this.#isStopped = true;
      this.#events.failed(error);
    }
    this.#writing = undefined;
  }
}
