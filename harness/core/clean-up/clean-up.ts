// Cleans up after crashed runs: undoes the open entries of their ledgers. Runs whose controller is alive are not touched.

import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { errorMessage } from '../../../checkers/error-message.ts';
import { EnvironmentError, UsageError } from '../errors.ts';
import {
  eventually,
  killGroup,
  killWithVariable,
  liveProcessesInGroup,
  type ProcessIdentity,
  stateOf,
} from '../process/os-process.ts';
import {
  type ForeignUndo,
  isOwn,
  Ledger,
  type LedgerEntry,
  ledgerFile,
  markVariable,
  unsettledEntries,
} from './ledger.ts';

export interface CleanReport {
  /** All run directories that have a ledger. */
  readonly runs: readonly CleanedRun[];
}

interface CleanedRun {
  readonly directory: string;
  /**
   * - `live`: its controller is running; nothing was touched.
   * - `elsewhere`: recorded by another user, on another machine, in another container or before a reboot.
   * - `clean`: nothing was left, or all of it was undone.
   * - `dirty`: something could not be undone.
   * - `skipped`: its files cannot be read or written, for example because another user owns them.
   */
  readonly state: 'live' | 'elsewhere' | 'clean' | 'dirty' | 'skipped';
  readonly removed: readonly string[];
  readonly left: readonly { readonly what: string; readonly why: string }[];
  /** The error code of a skipped run. */
  readonly why?: string;
}

/** Undoes one kind of entry. Returns a description of what was removed, or undefined if it was already gone. */
export type Undoer = (undo: ForeignUndo) => Promise<string | undefined>;

const killTimeoutMs = 5_000;

/** The depth of a run directory under the output directory: `<name>/<timestamp>/`. */
const maxDepth = 2;

export interface CleanOptions {
  /** Selects the runs to clean by their open entries. Default: all runs. */
  readonly isSelected?: (entries: readonly LedgerEntry[]) => boolean;
  /** Change nothing, and list in `removed` what would be removed. */
  readonly dryRun?: boolean;
}

/** `undoers` come from the environments, by kind. Throws EnvironmentError if `runsDirectory` cannot be read. */
export async function clean(
  runsDirectory: string,
  undoers: Readonly<Record<string, Undoer>> = {},
  options: CleanOptions = {},
): Promise<CleanReport> {
  const runs: CleanedRun[] = [];
  for (const directory of await directoriesWithLedger(runsDirectory, 0)) {
    try {
      runs.push(await cleanRun(directory, undoers, options));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === undefined) throw error;
      runs.push({ directory, state: 'skipped', removed: [], left: [], why: code });
    }
  }
  return { runs };
}

async function directoriesWithLedger(directory: string, depth: number): Promise<readonly string[]> {
  const found = await stat(join(directory, ledgerFile)).catch((error: NodeJS.ErrnoException) => error.code);
  // Treat an unreadable directory as a run, so that the report lists it as skipped.
  if (typeof found === 'object' || (depth > 0 && found !== 'ENOENT')) return [directory];
  if (depth === maxDepth) return [];
  const entries = await readdir(directory, { withFileTypes: true }).catch((cause: NodeJS.ErrnoException) => {
    const why = cause.code ?? cause.message;
    if (why === 'ENOTDIR') throw new UsageError(`--out: ${directory} is not a directory`, { cause });
    throw new EnvironmentError(
      `cannot read the runs directory ${directory} (${why}); choose another one with --out`,
      {
        cause,
      },
    );
  });
  const directories: string[] = [];
  // Links are not followed: `latest` points to a run that is also found by its own name.
  for (const entry of entries.filter((entry) => entry.isDirectory()))
    directories.push(...(await directoriesWithLedger(join(directory, entry.name), depth + 1)));
  return directories.sort();
}

async function cleanRun(
  directory: string,
  undoers: Readonly<Record<string, Undoer>>,
  { isSelected: shouldClean = () => true, dryRun = false }: CleanOptions,
): Promise<CleanedRun> {
  const open = unsettledEntries(directory);
  const entries = shouldClean(open) ? open : [];
  const ownEntries = entries.filter(isOwn);
  if (ownEntries.some((entry) => stateOf(entry.owner) !== 'dead'))
    return { directory, state: 'live', removed: [], left: [] };
  if (ownEntries.length === 0)
    return { directory, state: entries.length > 0 ? 'elsewhere' : 'clean', removed: [], left: [] };
  if (dryRun) return { directory, state: 'clean', removed: ownEntries.map(({ what }) => what), left: [] };
  const removed: string[] = [];
  const left: { what: string; why: string }[] = [];
  using ledger = Ledger.open(directory);
  for (const entry of ownEntries.toReversed()) {
    try {
      const what = await undo(entry, directory, undoers);
      if (what !== undefined) removed.push(what);
      await ledger.settle(entry.id);
    } catch (error) {
      left.push({ what: entry.what, why: errorMessage(error) });
    }
  }
  if (left.length > 0) return { directory, state: 'dirty', removed, left };
  return { directory, state: ownEntries.length < entries.length ? 'elsewhere' : 'clean', removed, left };
}

async function undo(
  { what, undo }: LedgerEntry,
  directory: string,
  undoers: Readonly<Record<string, Undoer>>,
): Promise<string | undefined> {
  if (undo.kind === 'end-group') return killRecordedGroup(what, undo);
  if (undo.kind === 'end-marked') return killMarkedProcesses(what, undo.mark, directory);
  const undoer = undoers[undo.kind];
  if (undoer === undefined) throw new EnvironmentError(`this version cannot undo "${undo.kind}"`);
  return undoer(undo);
}

/** A group whose leader is dead cannot be identified safely. `killMarkedProcesses` finds its remaining members by the run's mark. */
async function killRecordedGroup(what: string, leader: ProcessIdentity): Promise<string | undefined> {
  if (stateOf(leader) === 'dead') return undefined;
  killGroup(leader);
  const gone = await eventually(() => liveProcessesInGroup(leader).length === 0, killTimeoutMs);
  if (!gone) throw new EnvironmentError(`process group ${leader.pid} survived SIGKILL`);
  return `${what} (process group ${leader.pid})`;
}

async function killMarkedProcesses(
  what: string,
  mark: string,
  directory: string,
): Promise<string | undefined> {
  const { found, areGone } = await killWithVariable(markVariable, mark, killTimeoutMs, directory);
  if (found.length === 0) return undefined;
  const pids = found.map(({ pid }) => pid).join(', ');
  if (!areGone) throw new EnvironmentError(`some processes survived SIGKILL (PIDs ${pids})`);
  return `${what} (PIDs ${pids})`;
}
