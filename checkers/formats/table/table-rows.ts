// The rows of a table's text, with their line numbers, and without what is not data.

import { Buffer } from 'node:buffer';
import { CsvError, type Options, parse } from 'csv-parse/sync';
import { FormatError } from '../../history/history-file-error.ts';

export interface Row {
  /** 1-based. */
  readonly line: number;
  /** Trimmed, except for quoted cells. */
  readonly cells: readonly string[];
  /** By column, the cells that were trimmed, as they were written. */
  readonly padded?: readonly (string | undefined)[];
}

const dialect: Options = {
  record_delimiter: ['\r\n', '\n', '\r'],
  relax_column_count: true,
  // Tables with tabs have JSON in unquoted cells.
  relax_quotes: true,
  // A comment may have unbalanced quotes.
  comment: '# ',
  comment_no_infix: true,
};

/** Further distinct cells are times and values, most of which occur only once. */
const maxInternedCells = 10_000;
/** The first rows of a table fit in this many characters. */
const maxSampleLength = 2 ** 18;

/**
 * All rows except empty rows, comments and the rule between header and data. `isData` overrules the look of a comment. Throws a
 * FormatError.
 */
export function rowsOf(text: string, separator: string, isData: (row: Row) => boolean): Row[] {
  const rows: Row[] = [];
  /** Equal cells share their text, which halves the memory of a large table. */
  const known = new Map<string, string>();
  const intern = (cell: string): string =>
    known.size < maxInternedCells ? known.getOrInsert(cell, cell) : (known.get(cell) ?? cell);
  forEachRow(text, separator, (row) => {
    if (!isComment(row) || isData(row)) rows.push({ ...row, cells: row.cells.map(intern) });
  });
  return rows;
}

/** Stops the parser. */
class EnoughRows extends Error {}

/** Like {@link rowsOf}, but ends early at malformed text, which may not be a table, or may be cut off. */
export function firstRows(text: string, separator: string, count: number): Row[] {
  const rows: Row[] = [];
  try {
    forEachRow(text.slice(0, maxSampleLength), separator, (row) => {
      if (!isComment(row) && rows.push(row) === count) throw new EnoughRows();
    });
  } catch (error) {
    if (!(error instanceof EnoughRows || error instanceof FormatError)) throw error;
  }
  return rows;
}

function forEachRow(text: string, separator: string, visit: (row: Row) => void): void {
  const bytes = Buffer.from(text);
  // The parser's own count takes a CRLF within quotes for two lines.
  let nextLine = 1;
  let offset = 0;
  const onRecord = (cells: string[], { bytes: end }: { readonly bytes: number }): null => {
    // Comments above the row are part of this.
    const written = bytes.toString('utf8', offset, end).replace(/(?:\r\n?|\n)$/, '');
    const lastLine = nextLine + lineEndsIn(written);
    const line = lastLine === nextLine ? lastLine : lastLine - lineEndsIn(cells.join());
    offset = end;
    nextLine = lastLine + 1;
    if (cells.every((cell) => cell === '') || isRule(cells)) return null;
    const padded = paddedCells(written, separator, cells);
    visit(padded === undefined ? { line, cells } : { line, cells, padded });
    return null;
  };
  try {
    parse(bytes, { ...dialect, delimiter: separator, trim: true, on_record: onRecord });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    const message =
      error.code === 'CSV_QUOTE_NOT_CLOSED'
        ? 'unterminated quote; expected "…", with "" for a literal quote'
        : 'text after a closing quote; expected the next cell or the next line';
    const comments = /^(?:\s*# .*)*\s*/.exec(bytes.toString('utf8', offset))?.[0] ?? '';
    throw new FormatError(message, { line: nextLine + lineEndsIn(comments) });
  }
}

function paddedCells(written: string, separator: string, cells: readonly string[]): Row['padded'] {
  if (!/\s/.test(written) || written.split(separator).every((part) => part === part.trim())) return undefined;
  const padded: string[] = [];
  const untrimmed = parse(written, { ...dialect, delimiter: separator, skip_records_with_error: true });
  for (const [at, cell] of (untrimmed.at(-1) ?? []).entries()) {
    if (cell !== cells[at] && cell.trim() === cells[at]) padded[at] = cell;
  }
  return padded.length === 0 ? undefined : padded;
}

function lineEndsIn(text: string): number {
  return text.match(/\r\n?|\n/g)?.length ?? 0;
}

/** A stray quote in a comment must not hide the rows below it. */
export function isComment({ cells }: Row): boolean {
  return /^(?:#|\/\/|```)/.test(cells[0] ?? '') && lineEndsIn(cells.join()) === 0;
}

/** A rule such as `---+---`, as databases and Markdown write it below the header. */
function isRule(cells: readonly string[]): boolean {
  return cells.some((cell) => cell.includes('--')) && cells.every((cell) => /^[-+=:]*$/.test(cell));
}
