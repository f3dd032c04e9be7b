// Stops, from another process, the runs that are attached to other tooling's containers. Runs on this machine heal their own
// faults, as after Ctrl-C.

import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, type ProcessIdentity, send, stateOf } from '../../harness/core/process/os-process.ts';
import type { Engine } from '../engine/engine.ts';
import { describeOwner, ownerOnThisMachine } from '../engine/owner.ts';
import { type HeldRun, heldRuns } from './engine-records.ts';
import { undoHeldRun } from './held-runs.ts';

const endTimeoutMs = 60_000;
const pollMs = 200;
const goodbyeMs = 3_000;

/** Returns lines that say what was healed. Throws EnvironmentError if something is left. */
export async function endHeldRun(engine: Engine, held: HeldRun): Promise<readonly string[]> {
  const owner = ownerOnThisMachine(held.owner);
  if (owner !== undefined && (await endOwner(engine, held.run, owner)))
    return [`healed the faults injected by PID ${owner.pid}`];
  const undone = await undoHeldRun(engine, held);
  return undone.map((what) => `healed ${what} (${describeOwner(held.owner)})`);
}

/** False if it does not heal its faults in time. */
async function endOwner(engine: Engine, run: string, owner: ProcessIdentity): Promise<boolean> {
  send(owner.pid, 'SIGTERM');
  // It may be stopped, as by Ctrl-Z.
  send(owner.pid, 'SIGCONT');
  const isOver = async () => {
    await sleep(pollMs);
    return !(await heldRuns(engine)).some((one) => one.run === run);
  };
  if (!(await eventually(isOver, endTimeoutMs))) return false;
  // A test continues by checking what it has recorded.
  await eventually(() => stateOf(owner) === 'dead', goodbyeMs);
  return true;
}
