// Client sessions (Ongaro's dissertation, §6.3). If a client repeats a command whose reply was lost, with the same
// session and sequence number, it gets the first result, and nothing is executed again. The sessions are part of the
// replicated state and depend on the log alone, expiry included: time is the leaders' timestamps in the commands, and
// never goes back.

import { canonicalJson, type Json } from '../../../checkers/json.ts';
import { encodeCommand, type RegisterCommand, type SessionCommand, withLimit } from './command.ts';
import { Digest } from './digest.ts';
import type { RegisterResult } from './register.ts';
import { SetDigest } from './set-digest.ts';

/** A session may have this many commands in flight. Older results are forgotten. */
export const sessionWindow = 32;
/** Opening one more session evicts the least recently used one. */
export const maxSessions = 4096;

/** The command was not executed. */
export type SessionRefusal =
  /** The session never existed, was closed, has expired, or was evicted. */
  | { readonly kind: 'unknown-session'; readonly session: number }
  /** The sequence number is older than the window: it is unknown whether it was executed. */
  | { readonly kind: 'forgotten-sequence'; readonly sequence: number; readonly least: number }
  /** The sequence number was used for another command. */
  | { readonly kind: 'reused-sequence'; readonly sequence: number }
  /** The command was executed before, and returned contents of registers that were too large to be kept. */
  | { readonly kind: 'result-not-kept'; readonly sequence: number };

export type SessionResult =
  | { readonly kind: 'session-opened'; readonly session: number }
  | { readonly kind: 'session-closed' }
  | SessionRefusal;

interface Executed {
  /** Digest of the command, to tell a repetition from a reused sequence number. */
  readonly digest: string;
  /** `null` if it was too large. */
  readonly result: RegisterResult | null;
}

interface Session {
  readonly idleMs: number;
  /** Log time. */
  usedAtMs: number;
  highest: number;
  readonly executed: Map<number, Executed>;
}

/** A session in a snapshot: id, idleMs, usedAtMs, highest sequence number, and the executed commands. */
export type SessionRecord = readonly [
  number,
  number,
  number,
  number,
  readonly (readonly [number, string, RegisterResult | null])[],
];

/** The state of {@link Sessions} apart from the sessions themselves. */
interface SessionClock {
  /** The latest timestamp of any command. */
  readonly logTimeMs: number;
  readonly nextSession: number;
}

export class Sessions {
  /** Least recently used first. */
  readonly #sessions = new Map<number, Session>();
  #logTimeMs: number;
  #nextSession: number;
  readonly #digest: SetDigest<number>;
  /** No session expires before this time, so expired ones are only searched after it. */
  #noneExpiresBeforeMs = 0;

  constructor(clock: SessionClock = { logTimeMs: 0, nextSession: 1 }, records: Iterable<SessionRecord> = []) {
    this.#logTimeMs = clock.logTimeMs;
    this.#nextSession = clock.nextSession;
    for (const [id, idleMs, usedAtMs, highest, executed] of records) {
      const results = executed.map(([sequence, digest, result]) => [sequence, { digest, result }] as const);
      this.#sessions.set(id, { idleMs, usedAtMs, highest, executed: new Map(results) });
    }
    this.#digest = new SetDigest((id) => {
      const session = this.#sessions.get(id);
      return session && canonicalJson(recordOf(id, session) as unknown as Json);
    }, this.#sessions.keys());
  }

  get clock(): SessionClock {
    return { logTimeMs: this.#logTimeMs, nextSession: this.#nextSession };
  }

  get size(): number {
    return this.#sessions.size;
  }

  /** Calls `execute` at most once, and only for a command that was not executed before. */
  apply(
    command: SessionCommand,
    execute: (command: RegisterCommand) => RegisterResult,
  ): RegisterResult | SessionResult {
    this.#advance(command.atMs);
    if (command.op === 'open-session') return this.#open(command.idleMs);
    const session = this.#sessions.get(command.session);
    if (session === undefined) return { kind: 'unknown-session', session: command.session };
    if (command.op === 'close-session') {
      this.#delete(command.session);
      return { kind: 'session-closed' };
    }
    this.#touch(command.session, session);
    const { sequence } = command;
    const digest = digestOf(command.command);
    const known = session.executed.get(sequence);
    if (known !== undefined) {
      if (known.digest !== digest) return { kind: 'reused-sequence', sequence };
      return known.result ?? { kind: 'result-not-kept', sequence };
    }
    const min = session.highest - sessionWindow + 1;
    if (sequence < min) return { kind: 'forgotten-sequence', sequence, least: min };
    const result = execute(command.command);
    remember(session, sequence, { digest, result: isLarger(result, command.keep) ? null : result });
    return result;
  }

  /** A copy of the current sessions. */
  records(): readonly SessionRecord[] {
    return [...this.#sessions].map(([id, session]) => recordOf(id, session));
  }

  /** 16 hexadecimal digits, equal for equal states. */
  hash(): string {
    return new Digest().add(`${this.#digest.hex()} ${this.#logTimeMs} ${this.#nextSession}`).hex;
  }

  #open(idleMs: number): SessionResult {
    const id = this.#nextSession++;
    if (this.#sessions.size >= maxSessions) {
      const [oldest = 0] = this.#sessions.keys();
      this.#delete(oldest);
    }
    this.#sessions.set(id, { idleMs, usedAtMs: this.#logTimeMs, highest: 0, executed: new Map() });
    this.#digest.touch(id);
    this.#noneExpiresBeforeMs = Math.min(this.#noneExpiresBeforeMs, this.#logTimeMs + idleMs);
    return { kind: 'session-opened', session: id };
  }

  #touch(id: number, session: Session): void {
    session.usedAtMs = this.#logTimeMs;
    this.#sessions.delete(id);
    this.#sessions.set(id, session);
    this.#digest.touch(id);
  }

  #delete(id: number): void {
    this.#sessions.delete(id);
    this.#digest.touch(id);
  }

  #advance(atMs: number): void {
    this.#logTimeMs = Math.max(this.#logTimeMs, atMs);
    if (this.#logTimeMs <= this.#noneExpiresBeforeMs) return;
    let next = Number.POSITIVE_INFINITY;
    for (const [id, { usedAtMs, idleMs }] of this.#sessions) {
      if (usedAtMs + idleMs < this.#logTimeMs) this.#delete(id);
      else next = Math.min(next, usedAtMs + idleMs);
    }
    this.#noneExpiresBeforeMs = next;
  }
}

function recordOf(id: number, { idleMs, usedAtMs, highest, executed }: Session): SessionRecord {
  const results = [...executed].map(([sequence, { digest, result }]) => [sequence, digest, result] as const);
  return [id, idleMs, usedAtMs, highest, results];
}

/**
 * Ignores append limits, which the leader sets and which may differ when the client retries the
 * command.
 */
function digestOf(command: RegisterCommand): string {
  return new Digest().add(encodeCommand(withLimit(command))).hex;
}

/** Only results with contents of registers can be large. */
function isLarger(result: RegisterResult, size = Number.POSITIVE_INFINITY): boolean {
  const contents =
    'found' in result ? result.found.value : result.kind === 'transacted' ? result.results : undefined;
  return contents !== undefined && canonicalJson(contents as Json).length > size;
}

function remember(session: Session, sequence: number, executed: Executed): void {
  session.executed.set(sequence, executed);
  if (sequence <= session.highest) return;
  session.highest = sequence;
  const min = sequence - sessionWindow + 1;
  for (const older of session.executed.keys()) if (older < min) session.executed.delete(older);
}
