import { getEventListeners } from 'node:events';

/** `AbortSignal.any` leaves hidden references on a signal, so each is reused for at most this many calls. */
const maxCalls = 100;

/**
 * Abort signals for a client's sequential calls. Creating one costs more than the rest of a call, so a signal is reused if
 * the last call left no listeners on it.
 */
export class CallSignals implements Disposable {
  #controller = new AbortController();
  #calls = 0;
  #followed: AbortSignal | undefined;
  readonly #abort = (): void => this.#controller.abort(this.#followed?.reason);

  /** Returns a signal that aborts when `followed` does. Throws if it already has. */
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
