// Splits the text of a table into rows and cells. Cells that contain a separator or a line end are quoted.

import { FormatError } from '../../history/history-file-error.ts';

export interface Row {
  /** 1-based. */
  readonly line: number;
  /** Trimmed, except for quoted cells. */
  readonly cells: readonly string[];
  /** By column, the cells that were trimmed, as they were written. */
  readonly padded?: readonly (string | undefined)[];
}

/** Further distinct cells are times and values, most of which occur only once. */
const maxInternedCells = 10_000;

/**
 * All rows except empty rows, comments and the rule between header and data. `isData` overrules the look of a comment. Throws a
 * FormatError.
 */
export function* rowsOf(
  text: string,
  separator: string,
  isData = (_cells: readonly string[]) => false,
): Generator<Row> {
  let line = 1;
  /** Equal cells share their text, which halves the memory of a large table. */
  const known = new Map<string, string>();
  const intern = (cell: string): string => {
    const same = known.get(cell);
    if (same !== undefined) return same;
    if (known.size < maxInternedCells) known.set(cell, cell);
    return cell;
  };
  const cells: string[] = [];
  for (let at = 0; at < text.length;) {
    const begin = line;
    cells.length = 0;
    let padded: string[] | undefined;
    // A comment may have unbalanced quotes.
    if (text.startsWith('# ', at)) while (at < text.length && !isLineEnd(text[at])) at++;
    for (let isLast = false; !isLast;) {
      const begun = at;
      at = skipBlanks(text, at, separator);
      let cell: string;
      if (text[at] === '"') {
        const end = closingQuote(text, at);
        if (end === -1)
          throw new FormatError('unterminated quote; expected "…", with "" for a literal quote', { line });
        cell = text.slice(at + 1, end).replaceAll('""', '"');
        line += lineEndsIn(cell);
        at = skipBlanks(text, end + 1, separator);
        if (at < text.length && text[at] !== separator && !isLineEnd(text[at]))
          throw new FormatError('text after a closing quote; expected the next cell or the next line', {
            line,
          });
      } else {
        while (at < text.length && text[at] !== separator && !isLineEnd(text[at])) at++;
        const written = text.slice(begun, at);
        cell = written.trim();
        if (cell !== written) (padded ??= [])[cells.length] = written;
      }
      cells.push(intern(cell));
      isLast = text[at] !== separator;
      if (!isLast) at++;
    }
    at += text.startsWith('\r\n', at) ? 2 : 1;
    line++;
    // Copy the row, because an array that has grown has unused capacity.
    if (cells.some((each) => each !== '') && (!isComment(cells) || isData(cells)) && !isRule(cells))
      yield padded === undefined
        ? { line: begin, cells: cells.slice() }
        : { line: begin, cells: cells.slice(), padded };
  }
}

function isLineEnd(character: string | undefined): boolean {
  return character === '\n' || character === '\r';
}

function lineEndsIn(cell: string): number {
  return cell.includes('\n') || cell.includes('\r') ? cell.split(/\r\n|\n|\r/).length - 1 : 0;
}

function skipBlanks(text: string, from: number, separator: string): number {
  const blanks = separator === '\t' ? ' ' : ' \t';
  let at = from;
  while (at < text.length && blanks.includes(text.charAt(at))) at++;
  return at;
}

function isComment([first = '']: readonly string[]): boolean {
  return /^(?:#|\/\/|```)/.test(first);
}

/** A rule such as `---+---`, as databases and Markdown write it below the header. */
function isRule(cells: readonly string[]): boolean {
  return cells.some((cell) => cell.includes('--')) && cells.every((cell) => /^[-+=:]*$/.test(cell));
}

/** The index of the closing quote, or -1. */
function closingQuote(text: string, opening: number): number {
  for (let at = text.indexOf('"', opening + 1); at !== -1; at = text.indexOf('"', at + 2)) {
    if (text[at + 1] !== '"') return at;
  }
  return -1;
}
