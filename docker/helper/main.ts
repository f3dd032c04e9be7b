// A node's network helper. It reads requests from stdin and writes replies to stdout. When stdin closes, the controller is
// gone, so it undoes its changes and exits, with code 0 if none remain.

import { createInterface } from 'node:readline';
import { replyTo } from '../../harness/core/process/request-channel.ts';
import { watchHeartbeat } from '../../harness/network/helper/heartbeat.ts';
import type { Ask } from '../../harness/network/helper/protocol.ts';
import { NodeHelper } from './node-helper.ts';

const helper = new NodeHelper();

async function serve(line: string): Promise<void> {
  process.stdout.write(await replyTo(line, (ask: Ask) => helper.answer(ask)));
}

/** Undoes everything before every exit, also after an unexpected error. */
async function end(failure?: unknown): Promise<never> {
  try {
    await helper.undoAll();
  } catch (error) {
    report(error);
    process.exit(1);
  }
  if (failure === undefined) process.exit(0);
  report(failure);
  process.exit(1);
}

function report(error: unknown): void {
  process.stderr.write(`${error instanceof Error ? error.stack : String(error)}\n`);
}

// The controller is gone; the end of the input reports the same.
process.stdout.on('error', () => undefined);
process.on('SIGTERM', () => void end());
process.on('SIGINT', () => void end());
process.on('uncaughtException', (error) => void end(error));

const requests = createInterface({ input: process.stdin });
let hear: (() => void) | undefined;
requests.on('line', (line) => {
  // The first heartbeat turns the watchdog on.
  if (line === '') hear ??= watchHeartbeat(() => void end());
  hear?.();
  if (line === '') return;
  // A line that is cut off, for example, needs no answer.
  serve(line).catch(report);
});
requests.on('close', () => {
  if (!helper.kept) void end();
});
