// Remembers the lines of a node's assertion output. Processes that opened one file together each write at their own offset, and so
// overwrite each other's lines. Pure.

import { parseAssertionOutput } from '../../../facts/assertion-lines.ts';

/** The SDKs write each result once. Longer output comes from a writer that appends every result, and is expensive to sample. */
const maxLength = 1_000_000;

export class SampledOutput {
  readonly #lines = new Set<string>();
  #last = '';

  get isFull(): boolean {
    return this.#last.length > maxLength;
  }

  add(output: string): void {
    if (output === this.#last) return;
    this.#last = output;
    for (const line of output.split('\n')) this.#lines.add(line);
  }

  /** The output, followed by the whole lines that have disappeared from it. */
  restore(output: string): string {
    const kept = new Set(output.split('\n'));
    const lost = [...this.#lines].filter(
      (line) =>
        !kept.has(line) && line.trimEnd().endsWith('}}') && parseAssertionOutput(line).problem === undefined,
    );
    return [output, ...lost].join('\n');
  }
}
