// Records the failed assertions that the nodes log, and the other exceptions that they log only after the first fault. It reads
// synchronously, so that it takes no part in the scheduling of a simulated run.

import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';
import { stripVTControlCharacters } from 'node:util';
import { parseFaultRecord } from '../../../../checkers/faults/fault-record.ts';
import { callBegunBy, type FaultBandLike } from '../../../../checkers/faults/fault-spans.ts';
import type { Op } from '../../../../checkers/history/operation.ts';
import { exceptionOf } from '../../../core/crash-logs/crash-site.ts';
import {
  type ExceptionText,
  mayHaveStack,
  splitExceptions,
} from '../../../core/crash-logs/logged-exceptions.ts';
import { excerptParts } from '../../../core/crash-logs/process-log.ts';
import {
  type ExceptionReader,
  exceptionKey,
  summarizeException,
} from '../../../core/crash-logs/summarize-exception.ts';
import type { Node, UnexpectedExit } from '../../../core/environment.ts';
import type { CountedException } from '../../../facts/recorded-facts.ts';

const chunkBytes = 1024 * 1024;
/** An exception that begins this close to the end of a chunk may continue in the next one. */
const maxExceptionLines = 1_000;
const carriedCharacters = 4_096;
const maxOfKind = 20;
const maxRemembered = 500;
/** Go's runtime prints this only for a panic that was not recovered. */
const goPanic = /^(?:panic|fatal error): /;

type Log = Pick<Node, 'name' | 'logFiles'>;

export class ExceptionWatch {
  readonly #nodes: readonly Log[];
  readonly #faults: readonly FaultBandLike[];
  /** The size of each node's log at the first fault. */
  #marks: readonly number[] | undefined;
  /** And when the latest fault was injected or healed, or the first success after that. */
  #lastMarks: readonly number[] = [];
  /** The clients that have invoked a call since that fault. Absent after such a success. */
  #callers: Set<Op['process']> | undefined = new Set();

  constructor(nodes: readonly Log[], faults: readonly FaultBandLike[]) {
    this.#nodes = nodes;
    this.#faults = faults;
  }

  observe({ process, type, f, value }: Pick<Op, 'process' | 'type' | 'f' | 'value'>): void {
    if (process !== 'nemesis') {
      if (type === 'invoke') this.#callers?.add(process);
      else if (type === 'ok' && this.#callers?.has(process)) this.#markLast(undefined);
      return;
    }
    const isOfFault = this.#faults.some(({ from, to }) => [...from, ...to].includes(f));
    if (isOfFault && parseFaultRecord(value)?.status === 'applied') this.#markLast(new Set());
    if (this.#faults.some(({ from }) => from.includes(callBegunBy(f) ?? f)))
      this.#marks ??= this.#nodes.map(sizeOfLog);
  }

  #markLast(callers: Set<Op['process']> | undefined): void {
    this.#lastMarks = this.#nodes.map(sizeOfLog);
    this.#callers = callers;
  }

  /** An exception that ended a process is left to its exit. */
  collect(reader: ExceptionReader, exits: readonly UnexpectedExit[]): readonly CountedException[] {
    return this.#nodes.flatMap((node, i) => {
      const mark = this.#marks?.[i] ?? sizeOfLog(node);
      const later = exceptionsIn(node, mark, sizeOfLog(node), reader);
      for (const [key, earlier] of exceptionsIn(node, 0, mark, reader)) {
        if (earlier.kind !== 'assertion') later.delete(key);
        else later.set(key, { ...earlier, count: earlier.count + (later.get(key)?.count ?? 0) });
      }
      for (const exit of exits.filter((each) => each.node === node.name))
        later.delete(fatalKey(exit, reader));
      const last =
        later.size === 0 ? later : exceptionsIn(node, this.#lastMarks[i] ?? mark, sizeOfLog(node), reader);
      const all = [...later].map(([key, exception]) => ({
        ...exception,
        recurs: last.has(key),
        ...(last.has(key) && this.#callers === undefined && { outlastsFaults: true }),
      }));
      // The limit is per kind, so that outage errors cannot crowd out a programming error.
      const counts = new Map<string, number>();
      return all
        .toSorted((a, b) => Number(b.recurs) - Number(a.recurs))
        .filter(({ kind }) => {
          counts.set(kind, (counts.get(kind) ?? 0) + 1);
          return (counts.get(kind) ?? 0) <= maxOfKind;
        });
    });
  }
}

function fatalKey(exit: UnexpectedExit, reader: ExceptionReader): string {
  const text = splitExceptions(excerptParts(exit.lastWords).lines).found.at(-1);
  const isFatal = exceptionOf(exit) !== undefined || goPanic.test(text?.lines[0] ?? '');
  const exception = text && isFatal ? summarizeException(text, exit.node, reader) : undefined;
  return exception === undefined ? '' : exceptionKey(exception);
}

function sizeOfLog({ logFiles: [file] }: Log): number {
  return file === undefined ? 0 : (statSync(file, { throwIfNoEntry: false })?.size ?? 0);
}

function exceptionsIn(
  { name, logFiles: [file] }: Log,
  from: number,
  to: number,
  reader: ExceptionReader,
): Map<string, CountedException> {
  const found = new Map<string, CountedException>();
  if (file === undefined || to <= from) return found;
  const keysByText = new Map<string, string>();
  for (const text of exceptionTexts(file, from, to)) {
    // A server logs the same stack thousands of times, with other numbers in its message, and parsing is slow.
    const stable = text.lines
      .map((line) => (/^\s|:in /.test(line) ? line : line.replaceAll(/\d+/g, '')))
      .join('\n');
    let key = keysByText.get(stable);
    if (key === undefined) {
      const exception = summarizeException(text, name, reader);
      if (exception === undefined) continue;
      key = exceptionKey(exception);
      if (keysByText.size < maxRemembered) keysByText.set(stable, key);
      if (!found.has(key)) found.set(key, { ...exception, count: 0 });
    }
    const first = found.get(key) as CountedException;
    found.set(key, { ...first, count: first.count + 1 });
  }
  return found;
}

/** Reads in chunks, because a log may be larger than memory. */
function* exceptionTexts(file: string, from: number, to: number): Generator<ExceptionText> {
  const buffer = Buffer.allocUnsafe(Math.min(chunkBytes, to - from));
  const decoder = new StringDecoder();
  const descriptor = openSync(file, 'r');
  try {
    let carried = '';
    for (let at = from; at < to; at += buffer.length) {
      const size = readSync(descriptor, buffer, 0, Math.min(buffer.length, to - at), at);
      const text = stripVTControlCharacters(carried + decoder.write(buffer.subarray(0, size)));
      carried = text.slice(-carriedCharacters);
      if (!mayHaveStack(text)) continue;
      const lines = text.split(/\r?\n/);
      const isLast = at + buffer.length >= to;
      const kept = isLast ? 0 : Math.min(maxExceptionLines, Math.ceil(lines.length / 2));
      const { found, rest } = splitExceptions(lines, lines.length - kept);
      yield* found;
      carried = lines.slice(rest).join('\n').slice(-chunkBytes);
    }
  } finally {
    closeSync(descriptor);
  }
}
