// How the messages of gRPC and gob become JSON, and how their replies are labeled. Pure.

import type { Json } from '../../../checkers/json.ts';
import { maxMessageBytes, type Obstacle, tooLarge, UnreadableError } from '../payload.ts';

/** A request's label is the bare method, because a service named `Election` would make all of its calls look like votes. */
export function replyLabel(method: string): string {
  return `${method} reply`;
}

const bytesPerValue = 8;

/** Limits the decoded size of a message. With defaults, one byte on the wire can stand for any number of members. */
export class SizeBudget {
  #leftBytes: number;
  readonly #obstacle: Obstacle;

  constructor(maxBytes = maxMessageBytes, obstacle = tooLarge) {
    this.#leftBytes = maxBytes;
    this.#obstacle = obstacle;
  }

  /** Counts one value or name, with the length of its text. */
  spend(textLength = 0): void {
    this.#leftBytes -= bytesPerValue + textLength;
    if (this.#leftBytes < 0) throw new UnreadableError(this.#obstacle);
  }
}

/** Decimal text if a number would lose digits. */
export function jsonInteger(value: bigint): number | string {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : String(value);
}

export function jsonFloat(value: number): number | string {
  return Number.isFinite(value) ? value : String(value);
}

/** Encoders write a map in any order. */
export function sortedObject(map: ReadonlyMap<string, Json>): Json {
  return Object.fromEntries([...map].sort(([a], [b]) => (a < b ? -1 : 1)));
}
