// Ops as JSON objects, usually one on each line.

import type { Buffer } from 'node:buffer';
import { addJson, toLosslessJson } from '../readers/json-op.ts';
import { readJsonItems } from '../readers/read-json-items.ts';
import { wrapperMembers } from '../readers/wrapped-history.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import { LineReader } from './line-reader.ts';
import type { LineFormat } from './operation-lines.ts';

export class JsonLines implements LineFormat {
  readonly #history: ImportedHistory;
  readonly #reader: LineReader;

  constructor(history: ImportedHistory) {
    this.#history = history;
    this.#reader = new LineReader(history, 'json');
  }

  readFast(bytes: Buffer, view: DataView, start: number): number {
    return this.#reader.read(bytes, view, start);
  }

  readLine(text: string, line: number): boolean {
    const { mayUnwrapHistory, mapping } = this.#history;
    if (mayUnwrapHistory && wrapperMembers(text, text.search(/\S/), mapping !== undefined).length > 0)
      return false;
    const json = /^[ \t]*\{/.test(text) ? toLosslessJson(text, this.#history) : undefined;
    if (json !== undefined) addJson(json, { line, column: 1 }, this.#history);
    return json !== undefined;
  }

  readRest(text: string, line: number): void {
    readJsonItems(text, line, this.#history);
  }
}
