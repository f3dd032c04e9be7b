// The part of `faultline heal` for containers: all clusters of the engine, or one.

import { existsSync } from 'node:fs';
import { type ClusterPlace, clusterContainers } from '../../docker/attach/cluster-containers.ts';
import { endHeldRun } from '../../docker/attach/end-runs.ts';
import { type HeldRun, heldRuns } from '../../docker/attach/engine-records.ts';
import { healOf } from '../../docker/attach/target-changes.ts';
import { Engine } from '../../docker/engine/engine.ts';
import { clean } from '../core/clean-up/clean-up.ts';
import type { LedgerEntry } from '../core/clean-up/ledger.ts';
import { errorText } from '../core/error-text.ts';
import { EnvironmentError } from '../core/errors.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { allUndoers, cleanCommand, cleanedLines } from './clean-command.ts';

export interface HealedContainers {
  /** The results directory. */
  readonly out: string;
  readonly dryRun: boolean;
  /** Absent: every cluster. */
  readonly cluster?: {
    readonly environment: string;
    readonly place: ClusterPlace;
    readonly nodes: readonly string[] | undefined;
  };
}

const openTimeoutMs = 3_000;

export async function healContainers({ out, dryRun, cluster }: HealedContainers): Promise<number> {
  const engine = await Engine.open(openTimeoutMs).catch((error: unknown) => {
    // Without an engine, there may still be ledgers of processes.
    if (cluster === undefined && error instanceof EnvironmentError) return undefined;
    throw error;
  });
  const ids =
    engine === undefined || cluster === undefined
      ? undefined
      : await clusterContainers(engine, cluster.environment, cluster.place, cluster.nodes);
  const runs = engine === undefined ? [] : await heldRuns(engine);
  const ours = runs.filter(({ changes }) => ids === undefined || changes.some((one) => isOn(ids, one)));
  const ends =
    engine === undefined ? [] : await Promise.allSettled(ours.map((run) => heal(engine, run, dryRun)));
  for (const end of ends) {
    if (end.status === 'rejected') process.stderr.write(`${errorText(end.reason)}\n`);
    else for (const line of end.value) process.stdout.write(`${line}\n`);
  }
  const isLeft = ends.some(({ status }) => status === 'rejected');
  const code =
    ids === undefined
      ? await cleanCommand({ out, kept: false, images: false, dryRun, isQuiet: ends.length > 0 })
      : await cleanLedgers(out, dryRun, ids, ends.length);
  return isLeft ? exitCodes.harnessFailure : code;
}

async function heal(engine: Engine, run: HeldRun, dryRun: boolean): Promise<readonly string[]> {
  return dryRun ? run.changes.map((change) => `would ${healOf(change)}`) : endHeldRun(engine, run);
}

/** What only the ledgers of this machine know. */
async function cleanLedgers(
  out: string,
  dryRun: boolean,
  ids: ReadonlySet<string>,
  healed: number,
): Promise<number> {
  const isSelected = (entries: readonly LedgerEntry[]) => entries.some(({ undo }) => isOn(ids, undo));
  const report = existsSync(out) ? await clean(out, allUndoers, { isSelected, dryRun }) : { runs: [] };
  const lines = cleanedLines(report, dryRun);
  if (lines.length === 0 && healed === 0) lines.push('Nothing to heal in this cluster.');
  for (const line of lines) process.stdout.write(`${line}\n`);
  return report.runs.some(({ state }) => state === 'dirty') ? exitCodes.harnessFailure : exitCodes.valid;
}

function isOn(ids: ReadonlySet<string>, undo: object): boolean {
  return 'id' in undo && typeof undo.id === 'string' && ids.has(undo.id);
}
