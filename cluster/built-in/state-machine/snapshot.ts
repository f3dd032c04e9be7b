// The encoding of a snapshot, as JSON lines: a header with the version and counts, a line for each session and each
// register, and a digest of all lines before. Lines allow a large state to be written in pieces while the node continues.
// Their order is the state's own, which is the same on every node.

import { canonicalJson, type Json } from '../../../checkers/json.ts';
import { Digest } from './digest.ts';
import { RegisterMap, type RegisterRecord } from './register.ts';
import { type SessionRecord, Sessions } from './sessions.ts';
import { StateMachine } from './state-machine.ts';

/**
 * Earlier versions can still be read. Version 1 keeps all results of sessions, whatever their size, and version 2 has no
 * versions of registers.
 */
const version = 3;

/** Encodes the state at the time of the call, in pieces of about `pieceLines` lines. */
export function encodeSnapshot(machine: StateMachine, pieceLines = 1_000): Iterable<string> {
  const { clock } = machine.sessions;
  const sessions = machine.sessions.records();
  const registers = machine.registers.entries();
  const counts = { sessions: sessions.length, registers: registers.length };
  const head = { version, ...clock, ...counts, registerVersion: machine.registers.version };
  return pieces([[head], sessions, registers], pieceLines);
}

function* pieces(parts: readonly (readonly unknown[])[], pieceLines: number): Generator<string> {
  const digest = new Digest();
  for (const part of parts) {
    for (let first = 0; first < part.length; first += pieceLines) {
      const piece = part
        .slice(first, first + pieceLines)
        .map((line) => `${canonicalJson(line as Json)}\n`)
        .join('');
      digest.add(piece);
      yield piece;
    }
  }
  yield `${canonicalJson({ digest: digest.hex })}\n`;
}

/** Throws TypeError for any text that {@link encodeSnapshot} does not produce. */
export function decodeSnapshot(text: string): StateMachine {
  const body = text.slice(0, text.lastIndexOf('\n', text.length - 2) + 1);
  const end = parse(text.slice(body.length)) as { readonly digest?: Json };
  if (end.digest !== new Digest().add(body).hex) throw new TypeError('not a snapshot, or a corrupt one');
  const [head, ...lines] = body.split('\n').slice(0, -1).map(parse);
  const {
    version: found = 0,
    logTimeMs = 0,
    nextSession = 0,
    sessions = 0,
    registerVersion = 0,
  } = head as Readonly<Record<string, number>>;
  if (found < 1 || found > version) {
    throw new TypeError(
      `unsupported snapshot version ${JSON.stringify(found)}; supported versions are 1 to ${version}`,
    );
  }
  return new StateMachine(
    new RegisterMap(lines.slice(sessions) as unknown as RegisterRecord[], registerVersion),
    new Sessions({ logTimeMs, nextSession }, lines.slice(0, sessions) as unknown as SessionRecord[]),
  );
}

function parse(line: string): Json {
  try {
    const parsed = JSON.parse(line) as Json;
    if (typeof parsed === 'object' && parsed !== null) return parsed;
  } catch {
    // Reported below.
  }
  throw new TypeError('not a snapshot, or a corrupt one');
}
