// An asynchronous action with a timeout. It ends exactly once; a later result only reaches the `late` callback.

import type { Cancel, Timers } from '../../core/time/run-time.ts';

export type AttemptEnd<T> =
  | { readonly kind: 'done'; readonly value: T }
  | { readonly kind: 'threw'; readonly error: unknown }
  /** The signal of the action is aborted. */
  | { readonly kind: 'timeout' };

interface AttemptOptions<T> {
  readonly timers: Timers;
  readonly timeoutMs: number;
  /** Called at once. A synchronous throw counts as a rejection. */
  readonly act: (signal: AbortSignal) => Promise<T>;
  /** Called once, and never before `attempt` returns. */
  readonly ended: (end: AttemptEnd<T>) => void;
  /** The time so far that does not count against the timeout. */
  readonly excludedMs?: (() => number) | undefined;
  /** Receives a result that came after the timeout. */
  readonly late?: (value: T) => void;
  /** A controller to reuse, since creating one is the most expensive step here. Must not be aborted or in use. */
  readonly abort?: AbortController;
}

export interface TimedCall {
  /** Ends it as a timeout now, if it is still running. */
  giveUp(): void;
}
export function attempt<T>(options: AttemptOptions<T>): TimedCall {
  const { timers, timeoutMs, act, ended, excludedMs, late, abort = new AbortController() } = options;
  let over = false;
  let cancel: Cancel | undefined;

  const end = (how: AttemptEnd<T>) => {
    over = true;
    cancel?.();
    ended(how);
  };
  const giveUp = () => {
    if (over) return;
    // Record the timeout before aborting, so that the client's reaction to the abort comes later in the history.
    end({ kind: 'timeout' });
    abort.abort(new DOMException(`no answer within ${timeoutMs} ms`, 'TimeoutError'));
  };
  begin(() => act(abort.signal)).then(
    (value) => (over ? late?.(value) : end({ kind: 'done', value })),
    (error: unknown) => {
      if (!over) end({ kind: 'threw', error });
    },
  );
  let grantedMs = 0;
  const expire = () => {
    const extraMs = (excludedMs?.() ?? 0) - grantedMs;
    if (extraMs < 1) return giveUp();
    grantedMs += extraMs;
    cancel = timers.after(extraMs, expire);
  };
  cancel = timers.after(timeoutMs, expire);
  return { giveUp };
}

function begin<T>(act: () => Promise<T>): Promise<T> {
  try {
    return Promise.resolve(act());
  } catch (error) {
    return Promise.reject(error);
  }
}
