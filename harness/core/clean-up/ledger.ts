// A run's ledger is a write-ahead log of each change to the machine and how to undo it. `faultline clean` uses it to undo
// what a crashed run left behind (see clean-up.ts).

import { randomBytes } from 'node:crypto';
import { closeSync, fdatasync, openSync, readFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import * as v from 'valibot';
import type { Json } from '../../../checkers/json.ts';
import { hostIdentity, identityOf, type ProcessIdentity } from '../process/os-process.ts';
import { sealOf } from '../started-here.ts';

export const ledgerFile = 'ledger.jsonl';

/** The environment variable that holds the run's mark. It is set in all of the run's processes. */
export const markVariable = 'FAULTLINE_RUN';

/** A random value for {@link markVariable}. */
export function runMark(): string {
  return randomBytes(12).toString('hex');
}

/** How to undo a change. Kinds other than these two belong to environments, which supply an undoer for `clean`. */
export type Undo =
  /** Kills the process group that this process leads. */
  | ({ readonly kind: 'end-group' } & ProcessIdentity)
  /** Kills all processes with this mark. */
  | { readonly kind: 'end-marked'; readonly mark: string }
  | ForeignUndo;

export interface ForeignUndo {
  readonly kind: `${string}:${string}`;
  readonly [detail: string]: Json;
}

export interface LedgerEntry {
  readonly id: string;
  /** A description, e.g. `n1's process`. */
  readonly what: string;
  readonly undo: Undo;
  /** The controller; while it lives, other processes must not undo the entry. */
  readonly owner: ProcessIdentity;
  /** The scope in which the PIDs are valid; see `hostIdentity`. */
  readonly host: string;
  /** Wall-clock time, ISO 8601, for human readers. */
  readonly at: string;
  /** Authenticates a {@link ForeignUndo}, which reaches engines and hosts; see {@link isOwn}. */
  readonly seal?: string;
}

const identity = { pid: v.pipe(v.number(), v.integer()), startedAt: v.string() };

const lineSchema = v.union([
  v.object({ settled: v.string() }),
  v.object({
    id: v.string(),
    what: v.string(),
    undo: v.union([
      v.object({ kind: v.literal('end-group'), ...identity }),
      v.object({ kind: v.literal('end-marked'), mark: v.string() }),
      v.looseObject({ kind: v.custom<`${string}:${string}`>((kind) => /.:./.test(String(kind))) }),
    ]),
    owner: v.object(identity),
    host: v.string(),
    at: v.string(),
    seal: v.exactOptional(v.string()),
  }),
]);

const flush = promisify(fdatasync);
let entryCount = 0;

/** Several processes of a run may append to the same file, each with its own Ledger. */
export class Ledger implements Disposable {
  readonly #descriptor: number;
  readonly #owner: ProcessIdentity;
  readonly #host = hostIdentity();
  #closed = false;

  private constructor(descriptor: number, owner: ProcessIdentity) {
    this.#descriptor = descriptor;
    this.#owner = owner;
  }

  static open(directory: string, owner: ProcessIdentity = ownIdentity()): Ledger {
    return new Ledger(openSync(join(directory, ledgerFile), 'a'), owner);
  }

  /** Appends an entry and returns its id. The line is written at once, and flushed to disk when the promise resolves. */
  async record(what: string, undo: Undo): Promise<string> {
    const id = `${process.pid}-${++entryCount}`;
    const at = new Date().toISOString();
    const entry: LedgerEntry = { id, what, undo, owner: this.#owner, host: this.#host, at };
    const seal = isForeign(undo) ? sealOf(canonicalForm(undo)) : undefined;
    await this.#write(seal === undefined ? entry : { ...entry, seal });
    return id;
  }

  async settle(id: string): Promise<void> {
    await this.#write({ settled: id });
  }

  [Symbol.dispose](): void {
    if (this.#closed) return;
    this.#closed = true;
    closeSync(this.#descriptor);
  }

  async #write(line: object): Promise<void> {
    if (this.#closed) return;
    writeSync(this.#descriptor, `${JSON.stringify(line)}\n`);
    await flush(this.#descriptor);
  }
}

/**
 * The entries of a run directory that are not settled, oldest first. Lines that are not valid entries are skipped, so that a
 * line cut off by a crash does not prevent the clean-up.
 */
export function unsettledEntries(directory: string): readonly LedgerEntry[] {
  const open = new Map<string, LedgerEntry>();
  for (const text of readFileSync(join(directory, ledgerFile), 'utf8').split('\n')) {
    const line = parseLine(text);
    if (line === undefined) continue;
    if ('settled' in line) open.delete(line.settled);
    else open.set(line.id, line as LedgerEntry);
  }
  return [...open.values()];
}

/**
 * Whether the current user made the change from this machine. A run directory may come from an untrusted source, and could
 * name any command or host.
 */
export function isOwn({ undo, host, seal }: LedgerEntry): boolean {
  return (
    host === hostIdentity() &&
    (!isForeign(undo) || (seal !== undefined && seal === sealOf(canonicalForm(undo))))
  );
}

function isForeign({ kind }: Undo): boolean {
  return kind.includes(':');
}

/** A canonical form that survives a round trip through JSON. */
function canonicalForm(undo: Undo): unknown {
  return Object.entries(undo)
    .filter(([, value]) => value !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

function parseLine(text: string): v.InferOutput<typeof lineSchema> | undefined {
  try {
    const parsed = v.safeParse(lineSchema, JSON.parse(text));
    return parsed.success ? parsed.output : undefined;
  } catch {
    return undefined;
  }
}

function ownIdentity(): ProcessIdentity {
  const own = identityOf(process.pid);
  if (own === undefined) throw new Error(`process ${process.pid} cannot find itself in the process table`);
  return own;
}
