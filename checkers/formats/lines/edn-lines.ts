// Reads histories in EDN: maps one after another, or in one vector or list, with or without record tags.

import type { Buffer } from 'node:buffer';
import { FormatError, type Place } from '../../history/history-file-error.ts';
import { type Json, maxNesting } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import { canonicalForm, mapOfEntries } from '../edn/edn-collections.ts';
import { isKeywordText } from '../edn/edn-names.ts';
import { EdnReader } from '../edn/read-edn.ts';
import { ednText } from '../edn/write-edn.ts';
import { placeIn, TextPlaces } from '../readers/text-of-bytes.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { type Fields, marks } from '../rules/imported-operation.ts';
import { LineReader } from './line-reader.ts';
import type { LineFormat } from './operation-lines.ts';

/** Fields whose keywords are read as plain strings, as in JSON. */
const nameFields = new Set(['type', 'process', 'f', marks.type]);

type Entry = readonly [key: Json, value: Json];

export class EdnLines implements LineFormat {
  readonly #history: ImportedHistory;
  readonly #reader: LineReader;
  #hasRecords = false;

  constructor(history: ImportedHistory) {
    this.#history = history;
    this.#reader = new LineReader(history, 'edn');
  }

  readFast(bytes: Buffer, view: DataView, start: number): number {
    return this.#reader.read(bytes, view, start);
  }

  readLine(text: string, line: number): boolean {
    if (/^\s*;/.test(text)) return true;
    const form = onlyFormOf(text);
    if (form === undefined || entriesOf(form) === undefined) return false;
    addForm(form, { line, column: text.search(/\S/) + 1 }, this.#history);
    this.#hasRecords = true;
    return true;
  }

  /** The ops may be wrapped in one vector or list. */
  readRest(text: string, line: number): void {
    const history = this.#history;
    // One level for the op itself, and one for the tag of its record.
    const reader = new EdnReader(text, maxNesting + 2, line);
    const positions = new TextPlaces(text, line);
    const cutOff = (at: number): void =>
      history.cutOff(placeIn(text, at, line), placeIn(text, text.length, line).line);
    let start = 0;
    try {
      const isFirst = !this.#hasRecords && history.builder.length === 0;
      const closer = reader.skip() && isFirst ? { '[': ']', '(': ')' }[text.charAt(reader.at)] : undefined;
      if (closer !== undefined) reader.at++;
      while (reader.skip()) {
        start = reader.at;
        if (text[start] === closer) {
          reader.at++;
          if (reader.skip())
            throw new FormatError(
              'found extra input after the end; expected one vector or list of maps, or a sequence of maps',
            );
          return;
        }
        const form = reader.next();
        if (form !== undefined) addForm(form, positions.of(start), history);
        start = reader.at;
      }
      if (closer !== undefined) cutOff(text.length);
    } catch (error) {
      if (!(error instanceof FormatError)) throw error;
      if (reader.isAtEnd && history.builder.length > 0) cutOff(start);
      else
        throw new FormatError(
          `invalid EDN op: ${error.message}`,
          error.place ?? placeIn(text, reader.at, line),
        );
    }
  }
}

/** The single form in the text; undefined if there are none, several, or an incomplete one. */
function onlyFormOf(text: string): Json | undefined {
  // Comments and discarded forms may span several lines.
  if (!/^\s*(?:\{|#[a-z])/.test(text)) return undefined;
  try {
    const reader = new EdnReader(text, maxNesting + 2);
    const form = reader.next();
    return reader.skip() ? undefined : form;
  } catch (error) {
    if (error instanceof FormatError) return undefined;
    throw error;
  }
}

function addForm(form: Json, place: Place, history: ImportedHistory): void {
  const entries = entriesOf(form);
  if (entries === undefined) {
    // Rejects a form that is too deep to be written.
    canonicalForm(form, place);
    throw new FormatError(
      `found ${bare(ednText(form))}; expected an op map such as {:process 0, :type :invoke, :f :read, :value nil}`,
      place,
    );
  }
  history.add(fieldsOf(entries), place);
}

/** Fields by name. Entries with other kinds of keys are collected in one field. */
function fieldsOf(entries: readonly Entry[]): Fields {
  const fields = new Map<string, Json>();
  const others: Entry[] = [];
  for (const entry of entries) {
    const [key, value] = entry;
    const name = typeof key === 'string' ? nameOf(key) : memberOf(key, 'edn/string');
    if (name === undefined) others.push(entry);
    else fields.set(name, fieldValue(name, value));
  }
  if (others.length > 0) fields.set(marks.fields, mapOfEntries(others));
  return fields;
}

/** Caches field names by key, because every op has the same ones. */
const knownNames = new Map<string, string | undefined>();

/** The name of a field. A string counts only if no keyword has this name, because only then does the writer use a string. */
function nameOf(key: string): string | undefined {
  if (!knownNames.has(key)) {
    if (knownNames.size > 256) knownNames.clear();
    const isName = isKeywordText(key) || !isKeywordText(`:${key}`);
    knownNames.set(key, isName ? key.replace(/^:/, '') : undefined);
  }
  return knownNames.get(key);
}

/** The entries of an op's map, without the tags of a record; undefined for another form. */
function entriesOf(form: Json): readonly Entry[] | undefined {
  if (typeof form !== 'object' || form === null || Array.isArray(form)) return undefined;
  const entries = Object.entries(form) as [string, Json][];
  const [name, value] = entries.length === 1 ? (entries[0] as [string, Json]) : [''];
  if (name === 'edn/tagged') return entriesOf((value as readonly Json[])[1] as Json);
  if (name === 'edn/map') return value as unknown as readonly Entry[];
  return name.startsWith('edn/') ? undefined : entries;
}

function fieldValue(name: string, value: Json): Json {
  if (nameFields.has(name)) {
    if (typeof value === 'string') return isKeywordText(value) ? value.slice(1) : value;
    return memberOf(value, 'edn/symbol') ?? memberOf(value, 'edn/string') ?? value;
  }
  const time = name === 'time' ? Number(memberOf(value, 'edn/double')) : Number.NaN;
  return Number.isSafeInteger(time) ? time : value;
}

function memberOf(value: Json, name: string): string | undefined {
  const member = (Object(value) as { readonly [name: string]: Json })[name];
  return typeof member === 'string' ? member : undefined;
}
