// Records which files and plans the current user has run on this machine. The record is kept outside the run directories,
// because a run directory may come from an untrusted source and could name any code, with a matching digest.

import { createHash, createHmac, randomBytes } from 'node:crypto';
import { existsSync, linkSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';

/** If the record cannot be written, the user will have to name the code again. */
export function rememberStart(what: readonly unknown[]): void {
  try {
    mkdirSync(recordDirectory(), { recursive: true, mode: 0o700 });
    writeFileSync(recordOf(what), '');
  } catch {
    // Safe to ignore: the error for untrusted code says which command to run.
  }
}

export function wasStartedHere(what: readonly unknown[]): boolean {
  return existsSync(recordOf(what));
}

/** A token that later proves that the current user wrote `what` on this machine. Undefined if the key cannot be stored. */
export function sealOf(what: unknown): string | undefined {
  try {
    return createHmac('sha256', ownKey()).update(JSON.stringify(what)).digest('hex');
  } catch {
    return undefined;
  }
}

function ownKey(): Buffer {
  const file = join(recordDirectory(), 'key');
  if (!existsSync(file)) {
    mkdirSync(recordDirectory(), { recursive: true, mode: 0o700 });
    const temporary = `${file}-${process.pid}`;
    writeFileSync(temporary, randomBytes(32), { mode: 0o600 });
    try {
      linkSync(temporary, file);
    } catch {
      // Another process won the race.
    }
    rmSync(temporary);
  }
  return readFileSync(file);
}

function recordOf(what: readonly unknown[]): string {
  return join(recordDirectory(), createHash('sha256').update(JSON.stringify(what)).digest('hex'));
}

/** The XDG specification says to ignore a relative path in this variable. */
function recordDirectory(): string {
  const { XDG_STATE_HOME: state = '' } = process.env;
  return join(isAbsolute(state) ? state : join(homedir(), '.local', 'state'), 'faultline', 'started');
}
