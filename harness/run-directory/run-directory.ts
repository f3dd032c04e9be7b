// Writes the run directory: the plan first, the history as it grows, and the results last. After a `kill -9` of the controller everything up to the
// last flush is kept.

import { appendFileSync, closeSync, mkdirSync, openSync, statSync, writeSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname, join, resolve, sep } from 'node:path';
import { formatOp } from '../../checkers/history/json-lines/operation-json.ts';
import type { Op } from '../../checkers/history/operation.ts';
import { EnvironmentError } from '../core/errors.ts';
import { writeErrorText } from '../core/full-disk.ts';
import { maskTexts } from '../core/secrets/known-secrets.ts';
import { openAtomically, writeJsonAtomically } from '../core/write-atomically.ts';
import { link, stampOf } from './series-directory.ts';

const FLUSH_MS = 250;

/** Flush early once this many bytes are buffered, because long-lived lines slow down garbage collection. */
const FLUSH_BYTES = 1 << 16;

/** Stores a run while it is in progress. */
export interface RunKeeper {
  /** Undefined if the run is only in memory. */
  readonly path: string | undefined;
  /** Absent if the recorder's own history is sufficient. */
  record?(op: Op): void;
  intend(intent: object): void;
  closeHistory(): void;
  writeRun(run: object): void;
}

export class RunDirectory implements RunKeeper {
  readonly path: string;
  readonly #history: number;
  #waiting: string[] = [];
  #waitingBytes = 0;
  /** The rest of a failed write. */
  #unwritten: Buffer = Buffer.alloc(0);
  /** Runs only while something waits to be written, so that an idle simulation costs nothing. */
  #timer: NodeJS.Timeout | undefined;
  #closed = false;
  readonly #onWriteError: (error: EnvironmentError) => void;

  /**
   * `path`: from {@link makeRunFolder}. `onWriteError` is called for each failed write of the history, which is kept in memory and tried
   * again.
   */
  constructor(path: string, onWriteError: (error: EnvironmentError) => void) {
    this.path = path;
    this.#onWriteError = onWriteError;
    this.#history = openSync(join(path, 'history.jsonl'), 'ax');
  }

  /** Adds a line to the history. It is on disk within 250 ms. */
  record(op: Op): void {
    const line = formatOp(op);
    this.#waiting.push(line, '\n');
    if (!this.#closed) this.#timer ??= setInterval(() => this.flush(), FLUSH_MS).unref();
    this.#waitingBytes += line.length;
    if (this.#waitingBytes > FLUSH_BYTES) this.flush();
  }

  /** Records a fault on disk before it is injected, to explain what a killed controller leaves behind. */
  intend(intent: object): void {
    appendFileSync(join(this.path, 'faults.jsonl'), `${JSON.stringify(maskTexts(intent))}\n`, {
      flush: true,
    });
  }

  /** Synchronous, so that it works while a process crashes. */
  flush(): void {
    if (this.#closed || (this.#waiting.length === 0 && this.#unwritten.length === 0)) return;
    const lines = Buffer.from(this.#waiting.join(''));
    const bytes = this.#unwritten.length === 0 ? lines : Buffer.concat([this.#unwritten, lines]);
    this.#waiting = [];
    this.#waitingBytes = 0;
    let written = 0;
    try {
      while (written < bytes.length) written += writeSync(this.#history, bytes, written);
    } catch (error) {
      const reason = writeErrorText(error);
      this.#onWriteError(
        new EnvironmentError(`cannot write the history to ${this.path}: ${reason}`, { cause: error }),
      );
    }
    this.#unwritten = bytes.subarray(written);
    if (this.#unwritten.length === 0) this.#stopTimer();
  }

  #stopTimer(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
  }

  closeHistory(): void {
    if (this.#closed) return;
    this.flush();
    this.#closed = true;
    this.#stopTimer();
    closeSync(this.#history);
  }

  /** Writes run.json by renaming, so that the file is complete even if the controller is killed. */
  writeRun(run: object): void {
    writeJsonAtomically(join(this.path, 'run.json'), run);
  }

  write(path: string, content: ReportContent): Promise<void> {
    return openRunDirectory(this.path).write(path, content);
  }
}

/** Creates `<root>/<name>/<timestamp>/`, and the links `latest` in both directories above. Throws EnvironmentError. */
export function makeRunDirectory(root: string, name: string, startedAt: Date): string {
  const stamp = stampOf(startedAt);
  for (let attempt = 0; ; attempt++) {
    const path = resolve(root, name, attempt === 0 ? stamp : `${stamp}-${attempt}`);
    try {
      makeDirectories(dirname(path));
      mkdirSync(path);
      link(path, join(resolve(root), name, 'latest'));
      link(path, join(resolve(root), 'latest'));
      return path;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EEXIST' && attempt < 100) continue;
      const why = (error as NodeJS.ErrnoException).code ?? (error as Error).message;
      throw new EnvironmentError(
        `cannot create the run directory ${path} (${why}); choose another location with --out`,
        {
          cause: error,
        },
      );
    }
  }
}

/** A text, or its parts as they are created. */
type ReportContent = string | AsyncIterable<string>;

export interface ReportDirectory {
  readonly path: string;
  /** Rejects if the path is outside the directory, or if the file cannot be written. */
  write(path: string, content: ReportContent): Promise<void>;
}

/** An existing run directory. Its history is not changed. */
export function openRunDirectory(path: string): ReportDirectory {
  const directory = resolve(path);
  return {
    path: directory,
    async write(file, content) {
      const target = resolve(directory, file);
      if (!target.startsWith(directory + sep))
        throw new Error(`a report tried to write outside its run directory: ${file}`);
      await mkdir(dirname(target), { recursive: true });
      using pending = openAtomically(target);
      for await (const part of typeof content === 'string' ? [content] : content) pending.append(part);
      pending.commit();
    },
  };
}

/**
 * Creates a directory and those above it. Node's `recursive` option loops forever where a directory exists but cannot have subdirectories, such as
 * below /proc.
 */
function makeDirectories(path: string, attempts = 3): void {
  try {
    mkdirSync(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'EEXIST' && statSync(path).isDirectory()) return;
    if (code !== 'ENOENT' || attempts === 0) throw error;
    makeDirectories(dirname(path));
    makeDirectories(path, attempts - 1);
  }
}
