// Keeps the watch of one client open between its operations. An adapter's `watch` returns an async iterable of responses. It is read only
// during a `watch` or a `poll`, so that a client which does not poll is a slow consumer to the store.

import type { RunTime } from '../../../harness/core/time/run-time.ts';
import type { StoreFunction } from '../adapter.ts';
import { describeResult, NoError, ResultError } from './call-results.ts';

/** How long one operation reads. */
const readMs = 20;
const maxResponses = 10_000;

type Step = IteratorResult<unknown> | { readonly done: true; readonly error: unknown };

interface Stream {
  readonly id: unknown;
  readonly responses: AsyncIterator<unknown>;
  /** The read that was in progress when the last operation ended. */
  next?: Promise<Step> | undefined;
}

export class WatchStream<Connection> implements Disposable {
  readonly #open: StoreFunction<Connection>;
  readonly #time: Pick<RunTime, 'sleep'>;
  #stream: Stream | undefined;
  #controller: AbortController | undefined;

  constructor(open: StoreFunction<Connection>, time: Pick<RunTime, 'sleep'>) {
    this.#open = open;
    this.#time = time;
  }

  readonly watch: StoreFunction<Connection> = async (connection, call, signal) => {
    this[Symbol.dispose]();
    const controller = new AbortController();
    this.#controller = controller;
    const source = Object(await this.#open(connection, call, controller.signal)) as Partial<
      AsyncIterable<unknown>
    >;
    const responses = source[Symbol.asyncIterator]?.();
    if (responses === undefined)
      throw new ResultError(
        `watch returned ${describeResult(source)}; it must return an async iterable, as \`async *watch()\` does`,
      );
    this.#stream = { id: call.value?.id, responses };
    return this.#read(this.#stream, signal);
  };

  readonly poll: StoreFunction<Connection> = (_connection, { value: id }, signal) => {
    if (this.#stream === undefined || this.#stream.id !== id) throw new NoError('the watch is closed');
    return this.#read(this.#stream, signal);
  };

  [Symbol.dispose](): void {
    this.#controller?.abort();
    void this.#stream?.responses.return?.().catch(() => {});
    this.#stream = undefined;
  }

  async #read(stream: Stream, signal: AbortSignal): Promise<{ responses: unknown[] }> {
    const responses: unknown[] = [];
    const timeout = this.#time.sleep(readMs, signal).catch(() => {});
    while (responses.length < maxResponses) {
      stream.next ??= stream.responses.next().catch((error: unknown) => ({ done: true, error }) as const);
      const step = await Promise.race([stream.next, timeout]);
      // What arrived before the end is returned first, and the next poll finds the same step.
      if (step === undefined || (step.done === true && responses.length > 0)) break;
      if (step.done === true) throw 'error' in step ? step.error : new NoError('the watch is closed');
      stream.next = undefined;
      responses.push(step.value);
    }
    return { responses };
  }
}
