// Reads JSON that does not have one op per line: concatenated values, or the elements of an array.

import { FormatError } from '../../history/history-file-error.ts';
import { isOpField } from '../../history/operation.ts';
import { maxNesting } from '../../json.ts';
import { bare, findJsonError, quoted } from '../../json-errors.ts';
import { mapAdvice } from '../records/map-records.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { addJson, toLosslessJson } from './json-op.ts';
import { endOfItem, nextItem } from './json-spans.ts';
import { placeIn, TextPlaces } from './text-of-bytes.ts';
import { wrapperMembers } from './wrapped-history.ts';

/** Adds the ops of a text that begins on line `line`. Throws a FormatError, or a HistoryFileError. */
export function readJsonItems(text: string, line: number, history: ImportedHistory): void {
  const start = nextItem(text, 0, false);
  const members = history.mayUnwrapHistory ? wrapperMembers(text, start, history.mapping !== undefined) : [];
  const [ops, ...others] = members.filter(({ isHistory }) => isHistory);
  if (ops === undefined || nextItem(text, endOfItem(text, start) ?? 0, false) < text.length)
    return readItems(text, start, line, history);
  if (others.length > 0)
    throw new FormatError(
      `found operations in ${bare([ops, ...others].map(({ name }) => name).join(', '))}; keep only one of these arrays, ${mapAdvice}`,
      placeIn(text, ops.start, line),
    );
  for (const { name, isHistory } of members) if (!isHistory) history.ignored.add('field', name);
  if (history.mapping !== undefined) history.mapping.arrayName = ops.name;
  readItems(text.slice(0, ops.end), ops.start, line, history);
}

function readItems(text: string, start: number, line: number, history: ImportedHistory): void {
  const places = new TextPlaces(text, line);
  let array: 'none' | 'open' | 'closed' = 'none';
  for (let at = start; at < text.length;) {
    const character = text.charAt(at);
    const unexpected = (allowed: string): FormatError =>
      new FormatError(
        `found ${quoted(text.slice(at, at + 12))}; expected ${allowed}`,
        placeIn(text, at, line),
      );
    if (array === 'closed') throw unexpected('the end of the file');
    const isArray: boolean = character === '[' && array === 'none' && history.builder.length === 0;
    if (isArray || (character === ']' && array === 'open')) {
      array = isArray ? 'open' : 'closed';
      at = nextItem(text, at + 1, false);
      continue;
    }
    if (character === ',' || character === ']' || character === '}') throw unexpected('an op object');
    const end = endOfItem(text, at);
    if (end === undefined) return handleTruncation(text, at, line, history);
    const item = text.slice(at, end);
    const json = toLosslessJson(item, history);
    if (json === undefined) throw syntaxError(text, at, item, line, history);
    addJson(json, places.of(at), history);
    at = nextItem(text, end, true);
  }
  if (array === 'open')
    history.cutOff(placeIn(text, text.length, line), placeIn(text, text.length, line).line);
}

/** A syntax error before the item's last line means that the file is damaged, not truncated. */
function handleTruncation(text: string, at: number, line: number, history: ImportedHistory): void {
  const item = text.slice(at);
  const problem = findJsonError(item, maxNesting + 2, isOpField);
  const isDamaged = history.builder.length === 0 || (problem?.at ?? 0) < item.trimEnd().lastIndexOf('\n');
  if (problem !== undefined && isDamaged) throw syntaxError(text, at, item, line, history);
  history.cutOff(placeIn(text, at, line), placeIn(text, text.length, line).line, item);
}

function syntaxError(
  text: string,
  at: number,
  item: string,
  line: number,
  { builder }: ImportedHistory,
): FormatError {
  const place = placeIn(text, at, line);
  if (/^[\s[{]*'/.test(item))
    return new FormatError(
      'found single quotes, as in a printed Python dict; use json.dumps(op) instead',
      place,
    );
  if (builder.length === 0 && !/^[[{]/.test(item)) {
    const found = bare(item.split('\n', 1)[0] ?? '');
    return new FormatError(
      `found ${found}; expected ops in JSON or EDN, a Jepsen log, or a table with the columns f, start_ms and end_ms, separated by commas, semicolons, tabs or |`,
      place,
    );
  }
  const problem = findJsonError(item, maxNesting + 2, isOpField);
  return new FormatError(`invalid JSON op: ${problem?.what}`, placeIn(text, at + (problem?.at ?? 0), line));
}
