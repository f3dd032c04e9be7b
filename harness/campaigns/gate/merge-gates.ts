// Merges the gates from several machines into one, and copies their run directories.

import type { Dirent } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { addUp } from '../../../checkers/items.ts';
import { copyDirectory } from '../../core/copy-directory.ts';
import { UsageError } from '../../core/errors.ts';
import { readMany } from '../../core/read-many.ts';
import { campaignFile, campaignKind } from '../fuzz/campaign-directory.ts';
import { type Gate, gateFormat } from './gate.ts';
import { gateFile, readGate } from './gate-directory.ts';

/** CI servers nest each job's artifacts in extra directories. */
const maxDepth = 5;

/** The directories with a gate or a campaign in or below `path`. Throws UsageError if there is none. */
export async function resultDirectories(path: string): Promise<readonly string[]> {
  if ((await stat(path).catch(() => undefined))?.isDirectory() !== true)
    throw new UsageError(`merge ${path}: is not a directory`);
  const found = await search(path, maxDepth);
  if (found.length === 0)
    throw new UsageError(
      `merge ${path}: contains no gate results or fuzz campaigns (no ${gateFile} or ${campaignFile})`,
    );
  return found;
}

async function search(directory: string, depth: number): Promise<readonly string[]> {
  const entries = await readdir(directory, { withFileTypes: true });
  if (entries.some(({ name }) => name === gateFile || name === campaignFile)) return [directory];
  if (depth === 0) return [];
  const below = entries.filter(isOriginal);
  return (await Promise.all(below.map(({ name }) => search(join(directory, name), depth - 1)))).flat();
}

/** `latest` is a link to another directory. CI servers save it as a copy, which would count the same gate twice. */
function isOriginal(entry: Dirent): boolean {
  return entry.isDirectory() && entry.name !== 'latest';
}

export async function readGates(
  directories: readonly string[],
): Promise<readonly (readonly [string, Gate])[]> {
  return readMany(directories, async (directory) => [directory, await readGate(directory)] as const);
}

/** Throws UsageError if they are not parts of the same gate. */
export function mergedGate(gates: readonly (readonly [directory: string, gate: Gate])[]): Gate {
  const [first, ...others] = gates;
  if (first === undefined) throw new UsageError('merge: no gate directory was given');
  const [firstDirectory, { cells: tests, policy, fuzz }] = first;
  const plan = JSON.stringify([tests, policy, fuzz === undefined]);
  for (const [directory, gate] of others) {
    if (JSON.stringify([gate.cells, gate.policy, gate.fuzz === undefined]) !== plan)
      throw new UsageError(
        `merge: ${directory} has different tests or requirements than ${firstDirectory}; merge the shards of one gate`,
      );
  }
  const results: Record<string, Gate['results'][string]> = {};
  for (const [, gate] of gates) {
    for (const [name, { attempts }] of Object.entries(gate.results)) {
      results[name] = { attempts: [...(results[name]?.attempts ?? []), ...attempts] };
    }
  }
  const endings = new Set(gates.map(([, { ended }]) => ended));
  const ended = (['interrupted', 'failure', 'budget'] as const).find((each) => endings.has(each));
  const isKilled = gates.some(([, gate]) => gate.verdict === undefined && gate.ended === undefined);
  const notes = [...new Set(gates.flatMap(([, gate]) => gate.notes ?? []))];
  const omissions = addUp(gates.flatMap(([, gate]) => gate.omissions ?? []));
  const commits = [...new Set(gates.flatMap(([, gate]) => gate.commits ?? []))];
  return {
    format: gateFormat,
    startedAt: gates.map(([, { startedAt }]) => startedAt).sort()[0] ?? '',
    ...(gates.every(([, gate]) => gate.commits !== undefined) && { commits }),
    ...(gates.every(([, gate]) => gate.isOwnCheckout) && { isOwnCheckout: true }),
    cells: tests,
    policy,
    ...(fuzz && { fuzz }),
    ...(notes.length > 0 && { notes }),
    ...(omissions.length > 0 && { omissions }),
    ...(ended === undefined || isShardMissing(gates) || isKilled ? {} : { ended }),
    results,
  };
}

/** A missing shard's tests must not count as deliberately skipped. */
function isShardMissing(gates: readonly (readonly [string, Gate])[]): boolean {
  const shards = gates.flatMap(([, { shard }]) => shard ?? []);
  const count = shards[0]?.count ?? 0;
  return new Set(shards.map(({ index }) => index)).size < count && shards.length === gates.length;
}

/** Copies the gates' run directories. Their names collide only if a test was run twice. */
export async function copyRunDirectories(from: readonly string[], to: string): Promise<void> {
  for (const directory of from) {
    for (const entry of await readdir(directory, { withFileTypes: true })) {
      if (!isOriginal(entry) || entry.name === campaignKind) continue;
      await copyDirectory(join(directory, entry.name), join(to, entry.name));
    }
  }
}
