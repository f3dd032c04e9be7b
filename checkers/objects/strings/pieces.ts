// The strings that the puts and appends of a key wrote. Every result of a get is made of these pieces.

import type { Operation } from '../../history/operation.ts';
import { pushTo } from '../../push-to.ts';

export class Pieces {
  /** By string, the rows that wrote it, in order of invocation. */
  readonly #rows = new Map<string, number[]>();
  readonly #lengths: readonly number[];

  constructor(operations: readonly Operation[]) {
    for (const [row, { call }] of operations.entries())
      if (call.f !== 'get') pushTo(this.#rows, call.value as string, row);
    const lengths = new Set(Array.from(this.#rows.keys(), ({ length }) => length));
    this.#lengths = [...lengths].sort((a, b) => a - b);
  }

  /** Visits each piece that is in the text and ends at this position. */
  visitEndingAt(text: string, end: number, visit: (start: number, rows: readonly number[]) => void): void {
    for (const length of this.#lengths) {
      if (length > end) return;
      const rows = this.#rows.get(text.slice(end - length, end));
      if (rows !== undefined) visit(end - length, rows);
    }
  }
}

/** The result of a completed get; undefined for other operations. An absent key has the empty string. */
export function textRead({ call, result }: Operation): string | undefined {
  const value = result?.value ?? '';
  return call.f === 'get' && result !== undefined && typeof value === 'string' ? value : undefined;
}
