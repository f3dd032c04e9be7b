// Reads histories as Jepsen prints them: history.txt, with one op per line, and logs, which also contain other lines.

import { type Buffer, isUtf8 } from 'node:buffer';
import { FormatError } from '../../history/history-file-error.ts';
import { bare } from '../../json-errors.ts';
import { notText } from '../readers/text-of-bytes.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { FALLBACK } from './form-reader.ts';
import { KnownPrefix } from './known-prefix.ts';
import { LineReader } from './line-reader.ts';
import { LogClock } from './log-clock.ts';
import { fieldsOf, isJsonLog, type LogLine, logLineOf, plainLine, prefixOfOp } from './log-line.ts';
import type { LineFormat } from './operation-lines.ts';

const allowed = 'PROCESS :TYPE :F VALUE, as in history.txt or a Jepsen log';

export class LogLines implements LineFormat {
  readonly #history: ImportedHistory;
  readonly #reader: LineReader;
  readonly #clock = new LogClock();
  readonly #decoder = new TextDecoder();
  #isValidUtf8 = true;
  #skippedLines = 0;
  /** Whether ops have a logger's prefix. Similar lines without one are then part of other messages. */
  #hasLoggerPrefix: boolean | undefined;
  /** The prefix of the last client op that {@link readLine} read. */
  #prefix: KnownPrefix | undefined;
  /** The start of the last client op, normalized by {@link shapeOf}. */
  #opStartShape = '';

  constructor(history: ImportedHistory) {
    this.#history = history;
    this.#reader = new LineReader(history, 'edn');
  }

  readFast(bytes: Buffer, view: DataView, start: number): number {
    if (this.#hasLoggerPrefix === undefined) return FALLBACK;
    if (!this.#hasLoggerPrefix) {
      const end = this.#reader.readMessage(bytes, view, start, -1);
      // This may be the first op of a client.
      if (end !== FALLBACK && this.#opStartShape === '') this.#opStartShape = shapeOf('0\t:');
      return end;
    }
    const message = this.#prefix?.endIn(bytes, start) ?? FALLBACK;
    if (message === FALLBACK) return FALLBACK;
    return this.#reader.readMessage(bytes, view, message, this.#clock.timeAt(this.#prefix!.nanos) ?? -1);
  }

  textOf(bytes: Buffer): string {
    this.#isValidUtf8 = isUtf8(bytes);
    return this.#decoder.decode(bytes);
  }

  /** A log may mix line ends. What follows a CR must not be read as the error of the op before it. */
  readLine(whole: string, line: number): true {
    for (const part of whole.split('\r')) this.#readPart(part, line);
    return true;
  }

  #readPart(part: string, line: number): void {
    const text = plainLine(part.trimEnd());
    const op = this.#opIn(text);
    if (op !== undefined) {
      // Invalid UTF-8 is an error only in a line with an op.
      if (!this.#isValidUtf8) throw new FormatError(notText, { line });
      this.#add(op, text, line);
    } else if (!this.#isPartOfOtherMessage(prefixOfOp(text)) && prefixOfOp(text) !== undefined)
      throw new FormatError(`found ${bare(text)}; expected ${allowed}`, { line });
    else if (text !== '') this.#skippedLines++;
  }

  /** The last line may be cut off. */
  readRest(rest: string, line: number): void {
    const history = this.#history;
    const start = rest.trimEnd().lastIndexOf('\r') + 1;
    this.readLine(rest.slice(0, start), line);
    const whole = rest.slice(start);
    const text = plainLine(whole.trimEnd());
    const op = this.#opIn(text);
    if (op !== undefined) {
      try {
        this.#add(op, text, line);
      } catch (error) {
        if (!(error instanceof FormatError) || history.builder.length === 0) throw error;
        history.cutOff({ line }, line, text);
      }
    } else if (text !== '' && (isJsonLog(text) || this.#mayBeTruncatedOp(text)))
      history.cutOff({ line }, line, text);
    else if (text !== '') this.readLine(whole, line);
    if (this.#skippedLines > 0)
      history.notes.push(`skipped ${this.#skippedLines} lines that contain no operation`);
  }

  #opIn(text: string): LogLine | undefined {
    const op = logLineOf(text);
    return this.#isPartOfOtherMessage(op?.prefix) ? undefined : op;
  }

  #isPartOfOtherMessage(prefix: string | undefined): boolean {
    return this.#hasLoggerPrefix === true && prefix?.trim() === '';
  }

  #add(op: LogLine, text: string, line: number): void {
    const { prefix, process, rest } = op;
    this.#hasLoggerPrefix ??= prefix.trim() !== '';
    const time = this.#clock.timeIn(prefix);
    try {
      this.#history.add(fieldsOf(op, time), { line, column: 1 });
    } catch (error) {
      if (!(error instanceof FormatError)) throw error;
      const column = text.length - rest.length + (error.place?.column ?? 1);
      throw new FormatError(error.message, { line, column });
    }
    // The clock has moved to this line's second, so the cached prefix is stale.
    this.#prefix = undefined;
    if (!/^\d/.test(process)) return;
    // Without a timestamp the prefix must match exactly: a number in it could be part of a damaged op.
    this.#prefix = new KnownPrefix(prefix, this.#clock.length || prefix.length);
    this.#opStartShape = shapeOf(`${prefix}0\t:`);
  }

  /**
   * Whether the text may be the beginning of an op. Apart from numbers, it is then a prefix of the last op's beginning, or the other
   * way round.
   */
  #mayBeTruncatedOp(text: string): boolean {
    const last = this.#opStartShape;
    const shape = shapeOf(text);
    return last.startsWith(shape) || (last !== '' && shape.startsWith(last));
  }
}

function shapeOf(text: string): string {
  return text.replaceAll(/\d+/g, '0').replaceAll(/\s+/g, ' ');
}
