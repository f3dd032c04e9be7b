// Stops runs that are attached to existing containers, from another process. A run on this machine is asked to heal its own
// faults, as on Ctrl-C.

import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, type ProcessIdentity, send, stateOf } from '../../harness/core/process/os-process.ts';
import type { Engine } from '../engine/engine.ts';
import { describeOwner, ownerOnThisMachine } from '../engine/owner.ts';
import { type HeldRun, heldRun } from './engine-records.ts';
import { undoHeldRun } from './held-runs.ts';

const endTimeoutMs = 60_000;
const pollMs = 200;
const goodbyeMs = 3_000;

/** Returns a description of each thing healed. Throws EnvironmentError if anything could not be healed. */
export async function endHeldRun(engine: Engine, held: HeldRun): Promise<readonly string[]> {
  const owner = ownerOnThisMachine(held.owner);
  if (owner !== undefined && (await endOwner(engine, held.run, owner)))
    return [`healed the faults injected by PID ${owner.pid}`];
  const undone = await undoHeldRun(engine, held);
  return undone.map((what) => `healed ${what} (${describeOwner(held.owner)})`);
}

/** Returns false if the controller does not heal its faults in time. */
async function endOwner(engine: Engine, run: string, owner: ProcessIdentity): Promise<boolean> {
  send(owner.pid, 'SIGTERM');
  // It may be suspended, for example by Ctrl-Z.
  send(owner.pid, 'SIGCONT');
  const isOver = async () => {
    await sleep(pollMs);
    return (await heldRun(engine, run)) === undefined;
  };
  if (!(await eventually(isOver, endTimeoutMs))) return false;
  // Give the controller time to check what it has recorded and exit.
  await eventually(() => stateOf(owner) === 'dead', goodbyeMs);
  return true;
}
