// Undoes runs that are attached to existing containers, without help from their controllers.

import type { ForeignUndo } from '../../harness/core/clean-up/ledger.ts';
import type { Engine } from '../engine/engine.ts';
import { removeRun } from '../engine/leftovers.ts';
import { awaitReaper } from '../engine/owner.ts';
import { isRunOver } from '../engine/run-over.ts';
import { type HeldRun, heldRun, heldRuns } from './engine-records.ts';
import { undoChange } from './target-changes.ts';

/**
 * Ends a run, even if its controller is on another machine. Returns what was undone. Throws EnvironmentError if anything
 * could not be undone.
 */
export async function undoHeldRun(engine: Engine, { run, owner }: HeldRun): Promise<readonly string[]> {
  await awaitReaper(owner);
  const changes = (await heldRun(engine, run))?.changes ?? [];
  const undone: (string | undefined)[] = [];
  // Remove the helpers first, so that a remote controller cannot make further changes.
  const isJoin = ({ kind }: ForeignUndo) => kind === 'docker:joined';
  for (const some of [changes.filter(isJoin), changes.filter((change) => !isJoin(change))])
    undone.push(...(await Promise.all(some.map((change) => undoChange(engine, change)))));
  await removeRun(engine, run);
  return undone.filter((what) => what !== undefined);
}

/** Undoes changes that finished runs have left on containers. */
export async function releaseHeld(engine: Engine): Promise<void> {
  for (const held of await heldRuns(engine))
    if (await isRunOver(engine, held.run, held.owner)) await undoHeldRun(engine, held);
}
