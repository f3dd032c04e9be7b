// A fresh signal for each call of a user's function: some functions, `fetch` among them, never remove their listeners.

/** Runs the work with a fresh signal, which aborts when `signal` does. */
export async function withFreshSignal<T>(
  signal: AbortSignal,
  work: (fresh: AbortSignal) => T | Promise<T>,
): Promise<T> {
  signal.throwIfAborted();
  const controller = new AbortController();
  const abort = () => controller.abort(signal.reason);
  signal.addEventListener('abort', abort, { once: true });
  try {
    return await work(controller.signal);
  } finally {
    signal.removeEventListener('abort', abort);
  }
}

/** Like `withFreshSignal`, but rejects as soon as `signal` aborts, even if the work ignores its signal. */
export async function untilAborted<T>(
  signal: AbortSignal,
  work: (fresh: AbortSignal) => T | Promise<T>,
): Promise<T> {
  return withFreshSignal(signal, async (fresh) => {
    const aborted = new Promise<never>((_, reject) => {
      fresh.addEventListener('abort', () => reject(fresh.reason as Error), { once: true });
    });
    return Promise.race([work(fresh), aborted]);
  });
}
