// The controller of a warm simulator: runs one `faultline test` after another, as the simulator hands them over.

import { setTimeout as sleep } from 'node:timers/promises';
import { exitCodes } from '../../core/exit-codes.ts';
import { reloadUserFiles } from '../../plan/user-files/user-file.ts';
import { sendCommand, servingVariable } from '../../simulator/commands.ts';
import { parse } from '../parse.ts';

/** Simulated time in which the timeouts and connections of a finished run expire. */
const drainMs = 180_000;

/** Ends when there are no more runs, or when client code has left something running that would reach the next cluster. */
export async function serveRuns(): Promise<number> {
  delete process.env[servingVariable];
  // Each run may add an exit handler.
  process.setMaxListeners(0);
  const environment = { ...process.env };
  for (let line = sendCommand('start-run'); line !== ''; line = sendCommand('start-run')) {
    sendCommand('finish-run', await parse(JSON.parse(line) as string[]));
    await sleep(drainMs);
    // The timer of this sleep is released in the next turn.
    await new Promise(setImmediate);
    if (process.getActiveResourcesInfo().some((resource) => resource !== 'Immediate')) break;
    for (const name of Object.keys(process.env)) delete process.env[name];
    Object.assign(process.env, environment);
    reloadUserFiles();
  }
  return exitCodes.valid;
}
