// Applies the function with which a user converts records from a form that no reader knows.

import { FormatError, type Place } from '../../history/history-file-error.ts';
import type { RecordMapper } from '../../history/history-reader.ts';
import type { IgnoredCounts } from '../../ignored.ts';
import { isJsonObject, type Json } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import type { Fields } from '../rules/imported-operation.ts';

/** Ends the advice of a message about a record that is not understood. */
export const mapAdvice = 'or convert the records with --map FILE';

export class Mapping {
  readonly #map: RecordMapper;
  readonly #ignored: IgnoredCounts;
  readonly #read = new Set<string>();
  /** By field: the number of records that had a value in it, until the function read it. */
  readonly #filled = new Map<string, { readonly count: number; readonly parent: string | undefined }>();
  #firstNames: readonly string[] | undefined;
  /** The member of the file's one object that has the records. */
  arrayName: string | undefined;

  constructor(map: RecordMapper, ignored: IgnoredCounts) {
    this.#map = map;
    this.#ignored = ignored;
  }

  /** `line` is the text of a row without a header, for a function that parses it by itself. Throws a FormatError. */
  apply(fields: Fields, place: Place, line?: string): Map<string, Json>[] {
    const names = [...fields.keys()];
    const record = this.#watched(
      names.map((name) => [name, fields.get(name) ?? null]),
      undefined,
    );
    this.#firstNames ??= names;
    if (line !== undefined) {
      const get = (): string => {
        for (const name of names) this.#read.add(name);
        return line;
      };
      Object.defineProperty(record, 'line', { get });
      Object.defineProperty(record, Symbol.iterator, {
        *value() {
          for (const name of names) yield record[name];
        },
      });
    }
    const records = mappedRecords(this.#map, record, place, this.arrayName);
    if (records.length === 0) this.#ignored.add('record', 'that --map left out');
    return records;
  }

  /** Lists the fields that the function never read as unchecked. */
  end(): void {
    for (const [path, { count, parent }] of this.#filled) {
      const isOutermost = parent === undefined || this.#read.has(parent);
      if (isOutermost && !this.#read.has(path)) this.#ignored.add('field', path, count);
    }
  }

  /** Explains a history without operations. Undefined if the file had no records. */
  get whyEmpty(): string | undefined {
    if (this.#firstNames === undefined) return undefined;
    const advice = this.#firstNames.includes('line') ? '' : '; to get { line } instead, add --format text';
    return `the function of --map left out every record; ${this.#firstCall}${advice}`;
  }

  /** A message about a record that the function returned says what it got, in place of advising `--map`. */
  explain(message: string): string {
    if (this.#firstNames === undefined) return message;
    return message.replace(mapAdvice, () => `or fix the function of --map; ${this.#firstCall}`);
  }

  get #firstCall(): string {
    return `it was called with { ${bare(this.#firstNames?.join(', ') ?? '')} }`;
  }

  /** An object that notes which of its members are read, at any depth. `parent` is its own path. */
  #watched(members: readonly (readonly [string, Json])[], parent: string | undefined): Record<string, Json> {
    const record = Object.fromEntries(members);
    for (const [name, value] of members) {
      const path = parent === undefined ? name : `${parent}.${name}`;
      if (isJsonObject(value)) record[name] = this.#watched(Object.entries(value), path);
      if (this.#read.has(path)) continue;
      if (value !== null && value !== '')
        this.#filled.set(path, { count: (this.#filled.get(path)?.count ?? 0) + 1, parent });
      this.#watch(record, name, path);
    }
    return record;
  }

  /** Unlike a proxy, a record with accessors can be cloned. */
  #watch(record: Record<string, Json>, name: string, path: string): void {
    let value = record[name];
    Object.defineProperty(record, name, {
      get: () => {
        this.#read.add(path);
        return value;
      },
      set(changed: Json) {
        value = changed;
      },
    });
  }
}

function mappedRecords(
  map: RecordMapper,
  record: Record<string, Json>,
  place: Place,
  arrayName?: string,
): Map<string, Json>[] {
  let result: unknown;
  let text: string | undefined;
  try {
    result = map(record);
    text = JSON.stringify(result);
  } catch (error) {
    const hint = arrayName === undefined ? '' : `; it gets each element of ${bare(arrayName)}`;
    throw new FormatError(`the function of --map threw ${String(error).split('\n')[0]}${hint}`, place);
  }
  const json = JSON.parse(text ?? 'null') as Json;
  const records: readonly Json[] = Array.isArray(json) ? json : [json];
  if (result instanceof Promise || !records.every(isJsonObject)) {
    const found = result instanceof Promise ? 'a promise' : bare(text ?? 'nothing');
    throw new FormatError(
      `the function of --map returned ${found}; expected a record, or an array of them, which may be empty`,
      place,
    );
  }
  return records.map((each) => new Map(Object.entries(each)));
}
