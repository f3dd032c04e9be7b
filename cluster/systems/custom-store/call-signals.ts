import { getEventListeners } from 'node:events';

/** `AbortSignal.any` leaves a trace that cannot be seen, so that no signal is used for more calls than these. */
const maxCalls = 100;

/**
 * Signals for the calls of a client, which come one after the other. A new one costs more than the rest of a call, so that a signal is used
 * again if the last call has left no listener on it.
 */
export class CallSignals implements Disposable {
  #controller = new AbortController();
  #calls = 0;
  #followed: AbortSignal | undefined;
  readonly #abort = (): void => this.#controller.abort(this.#followed?.reason);

  /** A signal that aborts when `followed` does. Throws if that has happened. */
  next(followed: AbortSignal): AbortSignal {
    followed.throwIfAborted();
    if (followed !== this.#followed) {
      this[Symbol.dispose]();
      followed.addEventListener('abort', this.#abort, { once: true });
      this.#followed = followed;
    }
    const { signal } = this.#controller;
    if (++this.#calls > maxCalls || signal.aborted || getEventListeners(signal, 'abort').length > 0) {
      this.#controller = new AbortController();
      this.#calls = 1;
    }
    return this.#controller.signal;
  }

  [Symbol.dispose](): void {
    this.#followed?.removeEventListener('abort', this.#abort);
  }
}
