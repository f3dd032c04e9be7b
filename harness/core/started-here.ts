// Remembers which files and plans this user has started on this machine. The record is kept outside of the run directories, because such a
// folder can come from elsewhere and name any code, with the right digest.

import { createHash, createHmac, randomBytes } from 'node:crypto';
import { existsSync, linkSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';

/** Where nothing can be written, nothing is remembered, and the user has to name the code again. */
export function rememberStart(what: readonly unknown[]): void {
  try {
    mkdirSync(recordFolder(), { recursive: true, mode: 0o700 });
    writeFileSync(recordOf(what), '');
  } catch {
    // The messages for what was not started here say what to type.
  }
}

export function wasStartedHere(what: readonly unknown[]): boolean {
  return existsSync(recordOf(what));
}

/** Proves later that this user has written `what` on this machine. Undefined where nothing can be kept. */
export function sealOf(what: unknown): string | undefined {
  try {
    return createHmac('sha256', ownKey()).update(JSON.stringify(what)).digest('hex');
  } catch {
    return undefined;
  }
}

function ownKey(): Buffer {
  const file = join(recordFolder(), 'key');
  if (!existsSync(file)) {
    mkdirSync(recordFolder(), { recursive: true, mode: 0o700 });
    const complete = `${file}-${process.pid}`;
    writeFileSync(complete, randomBytes(32), { mode: 0o600 });
    try {
      linkSync(complete, file);
    } catch {
      // Another process was quicker.
    }
    rmSync(complete);
  }
  return readFileSync(file);
}

function recordOf(what: readonly unknown[]): string {
  return join(recordFolder(), createHash('sha256').update(JSON.stringify(what)).digest('hex'));
}

/** Relative paths in this variable are invalid by its specification. */
function recordFolder(): string {
  const { XDG_STATE_HOME: state = '' } = process.env;
  return join(isAbsolute(state) ? state : join(homedir(), '.local', 'state'), 'faultline', 'started');
}
