// Detects a `write` that forgets to `await`: it returns before the store has answered, would be recorded as acknowledged,
// and make a correct store look as if it lost writes.

import { createHook } from 'node:async_hooks';

/** No reply from outside the process can arrive during microtasks, however many there are. */
const microtaskLimit = 100;

export interface WatchedCall<T> {
  readonly answer: T;
  /** The function returned at once, while promises that it had created were still pending. */
  readonly isUnawaited: boolean;
}

/** Rejects if the work does. A synchronous function creates no promise, so it passes. */
export async function detectUnawaited<T>(work: () => T | Promise<T>): Promise<WatchedCall<Awaited<T>>> {
  // Node.js loads `fetch` lazily, which creates a promise that would be attributed to the work.
  Response.error();
  const pending = new Set<number>();
  let isCalling = true;
  const hook = createHook({
    init(id, type) {
      if (isCalling && type === 'PROMISE') pending.add(id);
    },
    promiseResolve(id) {
      pending.delete(id);
    },
  }).enable();
  let isUnawaited: boolean;
  let result: T | Promise<T>;
  try {
    result = work();
    isCalling = false;
    isUnawaited = (await settlesAtOnce(result)) && pending.size > 0;
  } finally {
    hook.disable();
  }
  return { answer: await result, isUnawaited };
}

function settlesAtOnce(result: unknown): Promise<boolean> {
  const settled = Promise.resolve(result).then(
    () => true,
    () => true,
  );
  let tooLate = Promise.resolve(false);
  for (let i = 0; i < microtaskLimit; i++) tooLate = tooLate.then((value) => value);
  return Promise.race([settled, tooLate]);
}
