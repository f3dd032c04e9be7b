// The reaper waits for its stdin to close. Unless it has read `done` first, the controller has died, so it undoes the run's
// changes on the engine. It has its own process group, so that signals to the controller do not reach it.

import { setTimeout as sleep } from 'node:timers/promises';
import * as v from 'valibot';
import { errorMessage } from '../../checkers/error-message.ts';
import { Ledger, type LedgerEntry, unsettledEntries } from '../../harness/core/clean-up/ledger.ts';
import { undoers } from '../clean-up-engines.ts';
import { undoKind } from '../engine/leftovers.ts';

const jobSchema = v.object({ run: v.string(), directory: v.string(), logFile: v.string() });
const pauseMs = 1_000;
/** Enough for a restart of the engine. Later, `faultline clean` can remove the rest. */
const timeoutMs = 60_000;

const job = v.parse(jobSchema, JSON.parse(process.argv[2] ?? ''));
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => undefined);

let heard = '';
for await (const chunk of process.stdin) heard += String(chunk);
if (!heard.includes('done')) await reap();

async function reap(): Promise<void> {
  const begun = performance.now();
  for (;;) {
    try {
      await undoAll();
      return;
    } catch (error) {
      say(errorMessage(error));
      if (performance.now() - begun > timeoutMs) process.exit(1);
      await sleep(pauseMs);
    }
  }
}

/**
 * The first entry covers all of the run's containers, which later entries may depend on. An unreachable engine does not
 * prevent cleaning the others.
 */
async function undoAll(): Promise<void> {
  using ledger = Ledger.open(job.directory);
  const ours = unsettledEntries(job.directory).filter(({ undo }) => 'run' in undo && undo.run === job.run);
  const undo = async ({ id, undo: how }: LedgerEntry) => {
    say(`undone: ${('run' in how && (await undoers[how.kind]?.(how))) || 'nothing'}`);
    await ledger.settle(id);
  };
  const [first, ...changes] = ours;
  const ends = await Promise.allSettled(changes.map(undo));
  const failed = ends.flatMap((end, i) =>
    end.status === 'rejected' ? [{ reason: end.reason as unknown, kind: changes[i]?.undo.kind }] : [],
  );
  if (first !== undefined && failed.every(({ kind }) => kind === undoKind)) await undo(first);
  if (failed[0] !== undefined) throw failed[0].reason;
}

function say(line: string): void {
  process.stderr.write(`${line}\n`);
}
