import type { Process } from '../../checkers/history/operation.ts';
import type { Random, Stream } from '../core/random.ts';
import type { Context, Thread } from './generator.ts';

/** Tracks which threads are free and which process each one runs, and builds contexts from that. */
export class Roster {
  readonly #clients: number;
  readonly #threads: readonly Thread[];
  readonly #random = new Map<Thread, Random>();
  readonly #processes = new Map<Thread, Process>();
  #free: readonly Thread[] = [];

  /** Client threads 0 to `clients - 1` and the nemesis, all free. With `hasThreadStreams`, each draws from its own fork. */
  constructor(clients: number, stream: Stream, hasThreadStreams = false) {
    this.#clients = clients;
    const shared = stream.source();
    this.#threads = [...Array.from({ length: clients }, (_, thread) => thread), 'nemesis'];
    for (const thread of this.#threads) {
      this.#processes.set(thread, thread);
      this.#random.set(thread, hasThreadStreams ? stream.fork(thread).source() : shared);
      this.release(thread);
    }
  }

  get anyFree(): boolean {
    return this.#free.length > 0;
  }

  context(time: number): Context {
    const { processOf, threadOf } = this;
    return { time, threads: this.#threads, free: this.#free, processOf, threadOf };
  }

  readonly processOf = (thread: Thread): Process => {
    const process = this.#processes.get(thread);
    if (process === undefined) throw new RangeError(`there is no thread ${thread}`);
    return process;
  };

  readonly threadOf = (process: Process): Thread =>
    process === 'nemesis' ? process : process % this.#clients;

  take(thread: Thread): void {
    this.#free = this.#free.filter((free) => free !== thread);
  }

  /** Inserts the thread at a random position, so the order stays uniformly random within any subset of threads. */
  release(thread: Thread): void {
    const place = this.#random.get(thread)?.integer(this.#free.length + 1) ?? 0;
    this.#free = this.#free.toSpliced(place, 0, thread);
  }

  /** Ends the thread's process; the thread continues as a process with an unused number. */
  retire(thread: Thread): void {
    const process = this.processOf(thread);
    if (process !== 'nemesis') this.#processes.set(thread, process + this.#clients);
  }
}
