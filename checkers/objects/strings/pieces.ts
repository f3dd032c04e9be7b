// The strings that the puts and appends of a key wrote. Every result of a get is made of these pieces.

import type { Call, Operation } from '../../history/operation.ts';
import { pushTo } from '../../push-to.ts';
import { casPair } from '../register/cas-pair.ts';

/** A few pieces are compared one by one. */
const MAX_COMPARED = 4;

interface Piece {
  readonly text: string;
  /** The operations that wrote it, in order of invocation. */
  readonly rows: readonly number[];
}

/** A node of a trie that reads the pieces backward. It has those that end alike, and is split on its first visit. */
interface Ending {
  pieces: Piece[];
  /** By the character before this ending. Only the piece that is the ending itself then stays. */
  longer?: ReadonlyMap<number, Ending>;
}

export class Pieces {
  readonly #root: Ending;

  constructor(operations: readonly Operation[]) {
    const rowsByText = new Map<string, number[]>();
    operations.forEach(({ call }, row) => {
      if (call.f !== 'get') pushTo(rowsByText, casTexts(call)?.[1] ?? (call.value as string), row);
    });
    this.#root = { pieces: Array.from(rowsByText, ([text, rows]) => ({ text, rows })) };
  }

  /** Visits each piece that is in the text and ends at this position. */
  visitEndingAt(text: string, end: number, visit: (start: number, rows: readonly number[]) => void): void {
    let ending: Ending | undefined = this.#root;
    for (let length = 0; ending !== undefined; length++) {
      if (ending.pieces.length > MAX_COMPARED) split(ending, length);
      for (const piece of ending.pieces)
        if (text.endsWith(piece.text, end)) visit(end - piece.text.length, piece.rows);
      ending = ending.longer?.get(text.charCodeAt(end - length - 1));
    }
  }
}

function split(ending: Ending, length: number): void {
  const longer = new Map<number, Ending>();
  for (const piece of ending.pieces) {
    if (piece.text.length === length) continue;
    const character = piece.text.charCodeAt(piece.text.length - length - 1);
    const next = longer.get(character);
    if (next === undefined) longer.set(character, { pieces: [piece] });
    else next.pieces.push(piece);
  }
  ending.pieces = ending.pieces.filter(({ text }) => text.length === length);
  ending.longer = longer;
}

/** The result of a completed get, or what a refused cas found; undefined for other operations. An absent key has the empty string. */
export function textRead({ call, result }: Operation): string | undefined {
  const value = result?.value ?? '';
  const isRead = call.f === 'get' || (result?.mismatch === true && result.untold !== true);
  return isRead && result !== undefined && typeof value === 'string' ? value : undefined;
}

/** The expected and the new string of a cas; undefined for other calls. An absent key has the empty string. */
export function casTexts(call: Call): readonly [from: string, to: string] | undefined {
  const [from, to] = casPair(call)?.map((text) => text ?? '') ?? [];
  return typeof from === 'string' && typeof to === 'string' ? [from, to] : undefined;
}

/** Whether results can be traced back to operations like this one. No result shows where an empty append took effect. */
export function isTraceable(operation: Operation): boolean {
  const { call, result } = operation;
  if (call.f === 'get') return result === undefined || textRead(operation) !== undefined;
  return call.f === 'put' || (call.f === 'append' && call.value !== '');
}
