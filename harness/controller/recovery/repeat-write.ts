// Makes a write after the history has ended, so that a leader has a new entry to send.

import { defined } from '../../core/defined.ts';
import type { Timers } from '../../core/time/run-time.ts';
import type { JudgedRun } from '../../verdict/check-run.ts';
import { type CallEnd, clientWorker, discardedClients } from '../interpreter/client-worker.ts';
import type { InterpreterOptions } from '../interpreter/interpreter.ts';

export type Clients = Pick<InterpreterOptions, 'threads' | 'openClient' | 'opTimeoutMs'>;

/** Repeats the last acknowledged write, with one client after another, until it succeeds. */
export async function repeatWrite({ timeline }: JudgedRun, clients: Clients, timers: Timers): Promise<void> {
  const { history, healIndex } = timeline;
  // A `cas` would find another value.
  const last = timeline
    .writesBetween(healIndex, history.length)
    .findLast(({ type, f }) => type === 'ok' && f !== 'cas');
  if (last === undefined) return;
  const { f, key, value } = history.op(history.partner(last.index));
  const { threads, openClient, opTimeoutMs } = clients;
  const discarded = discardedClients(timers, opTimeoutMs);
  for (let turn = 0, isWritten = false; turn < threads && !isWritten; turn++) {
    const thread = (Number(last.process) + turn) % threads;
    const open = (process: number, signal: AbortSignal) => openClient(thread, process, signal);
    const worker = clientWorker({ timers, opTimeoutMs, open, discarded, lateReply() {} });
    const end = await new Promise<CallEnd>((resolve) =>
      worker.invoke(thread, { f, ...defined({ key, value }) }, resolve),
    );
    worker.discardClient();
    isWritten = end.kind === 'returned' && Object(end.outcome).type === 'ok';
  }
  await discarded.allClosed();
}
