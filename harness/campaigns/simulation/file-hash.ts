// The SHA-256 hash of a file, computed once for each version of it.

import { createHash } from 'node:crypto';
import { createReadStream, type Stats, statSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { stateDirectory } from '../../core/started-here.ts';

/** The hashes of files this large are saved for later commands. Hashing Node.js takes a tenth of a short test's CPU time. */
const minSavedBytes = 2 ** 23;
/** Timestamps can be this coarse, so a newer file could change again and keep its version. */
const minSavedAgeMs = 2_000;

const byVersion = new Map<string, Promise<string>>();

/** Undefined unless it is a readable regular file. */
export async function hashOf(file: string): Promise<string | undefined> {
  const stats = regularFileStats(file);
  if (stats === undefined) return undefined;
  const version = `${file} ${stats.dev} ${stats.ino} ${stats.size} ${stats.ctimeMs}`;
  const isSaved = stats.size >= minSavedBytes && Date.now() - stats.ctimeMs >= minSavedAgeMs;
  const hashing = byVersion.get(version) ?? (isSaved ? savedHash(file, version) : hashContents(file));
  byVersion.set(version, hashing);
  return hashing.catch(() => undefined);
}

export function regularFileStats(file: string): Stats | undefined {
  try {
    const stats = statSync(file);
    return stats.isFile() ? stats : undefined;
  } catch {
    return undefined;
  }
}

/** Each path has one record. Its version comes last, so a partly written record matches nothing. */
async function savedHash(file: string, version: string): Promise<string> {
  const record = join(stateDirectory(), 'hashes', hashText(file));
  const [saved = '', savedVersion] = (await readFile(record, 'utf8').catch(() => '')).split(' ');
  if (savedVersion === hashText(version)) return saved;
  const hash = await hashContents(file);
  try {
    await mkdir(dirname(record), { recursive: true, mode: 0o700 });
    await writeFile(record, `${hash} ${hashText(version)}`);
  } catch {
    // The next command hashes the file again.
  }
  return hash;
}

function hashText(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

async function hashContents(file: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const chunk of createReadStream(file)) hash.update(chunk as Buffer);
  return hash.digest('hex');
}
