// Retries a step while a cluster starts, since a node that is not ready and an adapter bug look alike at first.

import { basename } from 'node:path';
import { placesOf } from '../../../harness/core/error-place.ts';
import { errorText } from '../../../harness/core/error-text.ts';
import { AdapterError, EnvironmentError, UsageError } from '../../../harness/core/errors.ts';
import type { OnStartError } from '../../../harness/core/system.ts';
import type { RunTime } from '../../../harness/core/time/run-time.ts';
import { ResultError } from '../clients/call-results.ts';
import { ClientProcessError } from '../clients/client-process.ts';
import { untilAborted } from '../clients/fresh-signal.ts';
import { pollPauseMs } from './poll-pause.ts';

/** A store may not answer while it elects a leader. */
const stepMs = 5_000;
/** An error in the adapter that persists this long is treated as a bug. */
const adapterGraceMs = 3_000;
const clientProcessGraceMs = 1_000;

/** What a function of the store threw. */
export class CallError extends Error {
  /** See `OnStartError`. */
  readonly rank: number;

  constructor(f: string, cause: unknown, rank = 0) {
    const place = isUserBug(cause) ? placesOf(cause)[0] : undefined;
    const where = place === undefined ? '' : ` (${place.file}:${place.line})`;
    const prefix = cause instanceof ResultError ? '' : `${f}: `;
    super(`${prefix}${errorText(cause).trimEnd()}${where}`, { cause });
    this.rank = rank;
  }
}

/** A bug in the adapter, with its line. `place`: the function that was called, such as `(my-store.mjs:5)`. */
export function describeUserBug(f: string, error: unknown, place: string): string | undefined {
  if (error instanceof ResultError) return `${errorText(error)} ${place}`.trimEnd();
  const thrownAt = isUserBug(error) ? placesOf(error)[0] : undefined;
  return thrownAt && `${f}: ${errorText(error)} (${basename(thrownAt.file)}:${thrownAt.line})`;
}

/** Calls the adapter function named `f`, so that an error or a timeout names it. Throws CallError. */
export type AdapterCall = <T>(f: string, call: () => T | Promise<T>) => Promise<T>;

interface RetryOptions {
  /** Of one attempt. */
  readonly timeoutMs?: number | undefined;
  /** Gets the error of each attempt. */
  readonly onError?: OnStartError | undefined;
}

/**
 * Retries until `step` returns anything but `false`. Throws UsageError for a persistent adapter bug, and EnvironmentError with
 * the last error, or the function that is still running, when the signal aborts.
 */
export async function untilDone(
  store: { readonly name: string },
  time: RunTime,
  signal: AbortSignal,
  step: (fresh: AbortSignal, call: AdapterCall) => unknown,
  { timeoutMs = stepMs, onError }: RetryOptions = {},
): Promise<void> {
  const startedAt = performance.now();
  let last: string | undefined;
  for (let attempts = 1; ; attempts++) {
    const limit = time.timeout(timeoutMs);
    const aborted = AbortSignal.any([signal, limit]);
    let running: string | undefined;
    const call: AdapterCall = async (f, work) => {
      running = f;
      try {
        return await work();
      } catch (error) {
        throw new CallError(f, error);
      } finally {
        if (!aborted.aborted) running = undefined;
      }
    };
    try {
      if ((await untilAborted(aborted, (fresh) => step(fresh, call))) !== false) return;
    } catch (error) {
      if (error instanceof UsageError) throw error;
      const prefix = running === undefined ? '' : `${running}: `;
      // After an abort, the error comes from the abort, not from the store.
      if (signal.aborted) last ??= running && `${running} did not return in time`;
      else {
        last = limit.aborted ? `${prefix}no result after ${timeoutMs / 1000} s` : errorText(error);
        onError?.(last, error instanceof CallError && !limit.aborted ? error.rank : undefined);
      }
      if (error instanceof CallError && isUserBug(error.cause)) {
        const toleratedMs = error.cause instanceof ClientProcessError ? clientProcessGraceMs : adapterGraceMs;
        if (performance.now() - startedAt > toleratedMs) throw new AdapterError(store.name, error.message);
      }
    }
    await time.sleep(pollPauseMs(attempts), signal);
    if (signal.aborted) throw new EnvironmentError(last ?? 'no answer');
  }
}

/** `fetch` throws a TypeError with a cause if it gets no answer. */
export function isUserBug(error: unknown): boolean {
  return error instanceof ReferenceError || (error instanceof TypeError && error.cause === undefined);
}
