// Runs the calls of one thread, one at a time, on a client that is opened when first needed. Each call is one attempt.

import { errorMessage } from '../../../checkers/error-message.ts';
import type { Call } from '../../../checkers/history/operation.ts';
import type { Client } from '../../core/system.ts';
import type { Timers } from '../../core/time/run-time.ts';
import { type AttemptEnd, attempt, type TimedCall } from './attempt.ts';

export type CallEnd =
  /** No client could be opened, so nothing was sent. */
  | { readonly kind: 'no-client'; readonly reason: string }
  /** What the client returned, not validated yet. */
  | { readonly kind: 'returned'; readonly outcome: unknown }
  | { readonly kind: 'threw'; readonly error: unknown }
  /** `nodes` are those to which the client has sent the call, if it tells. */
  | { readonly kind: 'timeout'; readonly nodes?: readonly string[] | undefined; readonly isEarly?: boolean };

interface ClientWorkerOptions {
  readonly timers: Timers;
  readonly opTimeoutMs: number;
  readonly open: (process: number, signal: AbortSignal) => Promise<Client>;
  readonly discarded: DiscardedClients;
  /** Called when the client answers a call that has already timed out. */
  readonly lateReply: (outcome: unknown) => void;
}

export type ClientWorker = ReturnType<typeof clientWorker>;

export function clientWorker({ timers, opTimeoutMs, open, discarded, lateReply }: ClientWorkerOptions) {
  let current: Client | undefined;
  let opening: TimedCall | undefined;
  let sending: TimedCall | undefined;
  let isStopping = false;
  let isTimedOutEarly = false;
  let knownStartupMs = 0;
  /** Reused for all calls until it is aborted. */
  let abort = new AbortController();

  /** The next call opens a new client, so that a late answer to this one cannot be taken for the answer to another call. */
  function discardClient(): void {
    if (current !== undefined) discarded.close(current);
    current = undefined;
  }

  function send(client: Client, call: Call, ended: (end: CallEnd) => void, isDirect: boolean): void {
    if (abort.signal.aborted) abort = new AbortController();
    const { startupMs } = client;
    const earlierMs = startupMs?.() ?? 0;
    knownStartupMs = earlierMs;
    sending = attempt<unknown>({
      abort,
      timers,
      timeoutMs: opTimeoutMs,
      excludedMs: startupMs && (() => (isStopping ? 0 : startupMs() - earlierMs)),
      act: (signal) =>
        (isDirect ? client.invokeDirectly?.(call, signal) : undefined) ?? client.invoke(call, signal),
      ended: (end) => {
        if (client.isSpent === true) discardClient();
        if (end.kind === 'timeout')
          return ended({ ...end, nodes: client.triedNodes?.(), isEarly: isTimedOutEarly });
        ended(end.kind === 'done' ? { kind: 'returned', outcome: end.value } : end);
      },
      late: lateReply,
    });
  }

  return {
    discardClient,
    /** Ends a call whose client is still being opened, and stops waiting for client processes to start. */
    giveUpOpening(): void {
      isStopping = true;
      opening?.giveUp();
    },
    /** Whether the client is connecting, or its process has been starting since the call was sent or this was last asked. */
    isStarting(): boolean {
      const earlierMs = knownStartupMs;
      knownStartupMs = current?.startupMs?.() ?? 0;
      return opening !== undefined || knownStartupMs > earlierMs;
    },
    /** Ends the worker's last call before its timeout. */
    timeOutEarly(): void {
      isTimedOutEarly = true;
      sending?.giveUp();
    },
    /** `ended` is called once, after this has returned. */
    invoke(process: number, call: Call, ended: (end: CallEnd) => void, isDirect = false): void {
      if (current !== undefined) return send(current, call, ended, isDirect);
      opening = attempt({
        timers,
        timeoutMs: opTimeoutMs,
        act: (signal) => open(process, signal),
        ended: (end) => {
          opening = undefined;
          if (end.kind !== 'done') return ended({ kind: 'no-client', reason: whyNotOpen(end) });
          current = end.value;
          send(end.value, call, ended, isDirect);
        },
        late: (client) => discarded.close(client),
      });
    },
  };
}

function whyNotOpen(end: Exclude<AttemptEnd<Client>, { kind: 'done' }>): string {
  if (end.kind === 'timeout') return 'the client did not connect in time';
  return errorMessage(end.error);
}

export type DiscardedClients = ReturnType<typeof discardedClients>;

/** Closes clients that are no longer used, in the background. */
export function discardedClients(timers: Timers, timeoutMs: number) {
  const closing = new Set<Promise<void>>();
  return {
    close(client: Client): void {
      const closed = new Promise<void>((resolve) => {
        attempt({ timers, timeoutMs, act: () => client.close(), ended: () => resolve() });
      });
      closing.add(closed);
      void closed.then(() => closing.delete(closed));
    },
    /** Resolves when each client is closed or has timed out. */
    allClosed: () => Promise.all(closing),
  };
}
