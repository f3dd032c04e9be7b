// Decides whether a connection survives a definite error under `--keep-connections`.

import { errorText } from '../../../harness/core/error-text.ts';

/** A kept connection is replaced after this many errors in a row, since it may be closed, or lead to the wrong node. */
const maxKeptErrors = 3;

/** Such as ECONNREFUSED: the node has not answered. */
export function isSystemError(error: unknown): boolean {
  return /\bE[A-Z]{4,}\b/.test(errorText(error));
}

export class KeptConnection {
  #errorsInARow = 0;

  noteSuccess(): void {
    this.#errorsInARow = 0;
  }

  /** Call this once for each error. */
  survives(error: unknown, isDefinite: boolean): boolean {
    return ++this.#errorsInARow <= maxKeptErrors && isDefinite && !isSystemError(error);
  }
}
