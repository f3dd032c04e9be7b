// Keeps the page of a running gate up to date.

import { today } from '../runner/expected-violations.ts';
import { writePage } from '../runner/write-document.ts';
import type { Gate } from './gate.ts';
import { documentSoFar, verdictSoFar } from './unfinished-gate.ts';

/** The page of thousands of tests is slow to write, so it gets only this share of the gate's time. */
const maxTimeShare = 0.05;

export class ProgressPage {
  readonly #directory: string;
  #dueMs = 0;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Does nothing if the last update was too recent. */
  update(gate: Gate): void {
    if (performance.now() >= this.#dueMs) this.#write(gate, false);
  }

  announceFuzzing(gate: Gate): void {
    this.#write(gate, true);
  }

  #write(gate: Gate, isFuzzing: boolean): void {
    const begunMs = performance.now();
    writePage(documentSoFar(verdictSoFar(gate, today()), this.#directory, isFuzzing));
    this.#dueMs = begunMs + (performance.now() - begunMs) / maxTimeShare;
  }
}
