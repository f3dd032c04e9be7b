// Mirrors ledger entries on the engine, so that any machine with access to the engine can undo a run whose controller is
// gone. Each entry is stored as an empty volume with labels.

import { randomBytes } from 'node:crypto';
import type { ForeignUndo } from '../../harness/core/clean-up/ledger.ts';
import type { Engine } from '../engine/engine.ts';
import { ownerLabel, runLabel, undoLabel } from '../engine/labels.ts';

/** `labels`: the run's labels. Returns the function that removes the record. */
export async function recordOnEngine(
  engine: Engine,
  undo: ForeignUndo,
  labels: Readonly<Record<string, string>>,
): Promise<() => Promise<void>> {
  const name = `faultline-undo-${randomBytes(8).toString('hex')}`;
  await engine.attempt('record a change on the engine', (docker) =>
    docker.createVolume({ Name: name, Labels: { ...labels, [undoLabel]: JSON.stringify(undo) } }),
  );
  return async () => {
    await engine.find('remove a change record', (docker) => docker.getVolume(name).remove());
  };
}

export interface HeldRun {
  readonly run: string;
  /** The value of the owner label. */
  readonly owner: string | undefined;
  /** The changes to undo. A container that is only held has an entry of kind `docker:joined`. */
  readonly changes: readonly ForeignUndo[];
}

/** The runs that are attached to existing containers, according to the engine. */
export async function heldRuns(engine: Engine): Promise<readonly HeldRun[]> {
  const { Volumes: volumes } = await engine.attempt('list the change records', (docker) =>
    docker.listVolumes({ filters: { label: [undoLabel] } }),
  );
  const runs = new Map<string, HeldRun>();
  for (const { Labels: labels } of volumes ?? []) {
    const run = labels[runLabel] ?? '';
    const undo = JSON.parse(labels[undoLabel] ?? '') as ForeignUndo;
    const changes = [...(runs.get(run)?.changes ?? []), undo];
    runs.set(run, { run, owner: labels[ownerLabel], changes });
  }
  return [...runs.values()];
}

/** Undefined if the run has no changes left to undo. */
export async function heldRun(engine: Engine, run: string): Promise<HeldRun | undefined> {
  return (await heldRuns(engine)).find((held) => held.run === run);
}
