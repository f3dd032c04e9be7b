// Parses the value column of a table. A single cell is ambiguous: 10 may be a number, or an id like 0a. So the whole column
// decides: values are numbers if every cell is one, and strings otherwise.

import { requireHeapSpaceForJson } from '../../budget/heap-limit.ts';
import { exactText, isKeptByDouble } from '../../exact-number.ts';
import { FormatError } from '../../history/history-file-error.ts';
import { isJsonObject, type Json, maxNesting } from '../../json.ts';
import { bare, findJsonError } from '../../json-errors.ts';
import { cellValue } from './call-columns.ts';

const numberPattern = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/;
const decimalComma = /^-?(?:0|[1-9]\d*),\d+$/;
/** A number in JSON that a double may round. */
const longDigits = /(?<=[[,:]\s?-?)[1-9]\d{15,}(?=\s*[,\]}])/g;
const booleanPattern = /^(?:true|false)$/i;
/** Placeholders for an empty cell. */
const placeholderPattern = /^(?:null|\\N|none|nil|n\/a|na|nan|undefined|-|<null>|\(null\)|\[null\])$/i;

/** Whether the text is a placeholder for an absent value. */
export function isPlaceholder(text: string): boolean {
  return placeholderPattern.test(text);
}

/** Whether a cell of this column stands for no key. Placeholders that differ, such as `NA` and `none`, are keys. */
export function absentKeyTest(column: Iterable<string>): (text: string) => boolean {
  const spellings = new Set(Iterator.from(column).filter((text) => text === '' || isPlaceholder(text)));
  return (text) => text === '' || (spellings.size === 1 && spellings.has(text));
}

/** Whether the cell can only be a string. */
export function isPlainText(text: string): boolean {
  return (
    !/^(?:$|["[{(])/.test(text) &&
    ![numberPattern, decimalComma, booleanPattern, placeholderPattern].some((each) => each.test(text))
  );
}

const closers: ReadonlyMap<string, string> = new Map([
  ['"', '"'],
  ['[', ']'],
  ['{', '}'],
]);

interface Cell {
  readonly line: number;
  readonly value: string;
}

/**
 * `inferred`: the cells decide. `strings`: numbers and booleans are strings. `verbatim`: so is a cell in quotes, with its quotes.
 */
export type Typing = 'inferred' | 'strings' | 'verbatim';

export class ValueReader {
  #typing: Typing;
  #hasCommas = false;
  /** The strings in lists, such as the pair of a cas. A cell with the same text is that string. */
  readonly #listed: ReadonlySet<string>;

  /** `hasCommas`: whether the times of the table have a decimal comma; undefined if they have no decimals. Throws a FormatError. */
  constructor(
    cells: readonly Cell[],
    mayHaveCommas: boolean,
    hasCommas: boolean | undefined,
    typing: Typing = 'inferred',
  ) {
    this.#typing = typing;
    this.#listed = new Set(cells.flatMap(listedStrings));
    if (typing !== 'inferred') return;
    if (cells.some(({ value }) => this.#listed.has(value) && !isTooLongNumber(value))) {
      this.#typing = 'strings';
      return;
    }
    let comma: Cell | undefined;
    let point: Cell | undefined;
    for (const cell of cells) {
      const text = cell.value;
      if (mayHaveCommas && hasCommas !== false && decimalComma.test(text)) comma ??= cell;
      else if (numberPattern.test(text) && Number.isFinite(Number(text)))
        point ??= text.includes('.') ? cell : undefined;
      else if (!booleanPattern.test(text) && jsonOf(cell) === undefined) {
        this.#typing = 'strings';
        return;
      }
    }
    if (comma === undefined && hasCommas !== true) return;
    this.#hasCommas = true;
    if (point === undefined) return;
    throw new FormatError(
      `value is ${bare(point.value)} in a table with decimal commas, so the point could mark decimals or thousands; use one decimal separator throughout`,
      { line: point.line },
    );
  }

  /** Two of the cells that are different texts, but would be read as one number, boolean or string. */
  findMerged(cells: Iterable<Cell>): readonly [Cell, Cell] | undefined {
    const byValue = new Map<Json, Cell>();
    for (const cell of cells) {
      if (/^[[{(]/.test(cell.value)) continue;
      const earlier = byValue.getOrInsert(this.read(cell), cell);
      if (earlier.value !== cell.value) return [earlier, cell];
    }
    return undefined;
  }

  /** Throws a FormatError. */
  read(cell: Cell): Json {
    const text = cell.value;
    const isText = this.#typing !== 'inferred';
    const isNumber = numberPattern.test(text) || (this.#hasCommas && decimalComma.test(text));
    if (isText && (isNumber || booleanPattern.test(text) || this.#listed.has(text))) return text;
    if (this.#typing === 'verbatim' && text.startsWith('"')) return text;
    if (booleanPattern.test(text)) return text.toLowerCase() === 'true';
    if (isNumber) return exactNumber(text.replace(',', '.'));
    const json = jsonOf(cell);
    if (json === undefined) return text;
    return isText ? stringifyScalars(json) : json;
  }
}

/** The strings among the elements of a cell that is a list. Throws a FormatError. */
export function listedStrings(cell: Cell): string[] {
  const json = /^[[(].*"/s.test(cell.value) ? jsonOf(cell) : undefined;
  return Array.isArray(json) ? json.filter((element) => typeof element === 'string') : [];
}

/** Such a number is a string in any column. */
function isTooLongNumber(text: string): boolean {
  return numberPattern.test(text) && !isKeptByDouble(text);
}

/** The JSON value of a cell in quotes or brackets; undefined for other text. Throws a FormatError if the end is missing. */
function jsonOf({ value: text, line }: Cell): Json | undefined {
  // Python writes a tuple as `(1, 2)`.
  const items = /^\((.+,.+)\)$/s.exec(text)?.[1];
  if (items !== undefined && isJson(`[${items}]`)) return jsonOf({ value: `[${items}]`, line });
  const closer = closers.get(text.charAt(0));
  if (closer === undefined) return undefined;
  requireHeapSpaceForJson(text);
  // Unlike a JSON file, a table may have numbers of any length.
  const problem = findJsonError(text.replaceAll(longDigits, '1'), maxNesting);
  if (problem === undefined) return parseExactly(text);
  // Plain text may be in brackets too, such as {3F2504E0-4F89-41D3-9A0C-0305E82C3301}.
  if (text.length > 1 && text.endsWith(closer) && !isJson(text)) return undefined;
  throw new FormatError(`value is not valid JSON: ${problem.what}`, { line });
}

/** A cell of another column, which is typed by its own text. */
export function fieldValue(text: string): Json {
  if (booleanPattern.test(text)) return text.toLowerCase() === 'true';
  return /^[[{]/.test(text) && findJsonError(text, maxNesting) === undefined
    ? (JSON.parse(text) as Json)
    : cellValue(text);
}

function parseExactly(json: string): Json {
  const keepDigits = (_: string, value: Json, { source }: { readonly source?: string } = {}): Json =>
    typeof value === 'number' && source !== undefined ? exactNumber(source) : value;
  return JSON.parse(json, json.search(longDigits) === -1 ? undefined : keepDigits) as Json;
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Parses a number, but keeps it as a string if a double would lose digits. */
function exactNumber(text: string): Json {
  return isKeptByDouble(text) ? Number(text) + 0 : exactText(text);
}

/** In a column of strings, numbers within arrays are strings too, and so is the `value` of an object. */
function stringifyScalars(value: Json): Json {
  if (typeof value === 'number' || typeof value === 'boolean') return String(value);
  if (Array.isArray(value)) return value.map(stringifyScalars);
  return isJsonObject(value) && value['value'] !== undefined
    ? { ...value, value: stringifyScalars(value['value']) }
    : value;
}
