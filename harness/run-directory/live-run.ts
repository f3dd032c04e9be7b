// Follows a run in progress: tails its history, counts operations and checks them online. A violation is final, but a clean
// result is provisional until the run ends.

import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import type { Op } from '../../checkers/history/operation.ts';
import type { LiveChecker } from '../../checkers/online/live-checker.ts';
import { liveClaims } from '../facts/leader-claims.ts';
import type { FaultBand } from '../nemesis/nemesis.ts';
import { readLeaders } from './leaders-file.ts';
import { OperationCounts } from './operation-counts.ts';

export class LiveRun {
  readonly #directory: string;
  readonly #checker: LiveChecker | undefined;
  readonly #counts: OperationCounts;
  #position = 0;
  #index = 0;
  #broken: string | undefined;

  /** Without a checker, the history is not checked online. */
  constructor(directory: string, checker: LiveChecker | undefined, bands: readonly FaultBand[]) {
    this.#directory = directory;
    this.#checker = checker;
    this.#counts = new OperationCounts(bands);
  }

  /** Reads the new lines. Rejects if there is no history. */
  async follow(): Promise<void> {
    let rest = Buffer.alloc(0);
    const file = createReadStream(join(this.#directory, 'history.jsonl'), { start: this.#position });
    for await (const chunk of file as AsyncIterable<Buffer>) {
      const bytes = Buffer.concat([rest, chunk]);
      const end = bytes.lastIndexOf('\n') + 1;
      for (const line of bytes.toString('utf8', 0, end).split('\n')) this.#take(line);
      rest = bytes.subarray(end);
      this.#position += end;
    }
  }

  async figures() {
    const { operations, ended, rates, seconds, faults, calls } = this.#counts;
    return {
      operations,
      ...ended,
      rates,
      seconds,
      faults: [...faults.values()],
      nemesis: calls,
      leaders: liveClaims(await readLeaders(this.#directory)),
      verdict: this.#broken ?? this.#checker?.finish().sentence ?? 'checked at the end of the run',
    };
  }

  #take(line: string): void {
    if (line === '' || this.#broken !== undefined) return;
    try {
      const op: Op = { ...(JSON.parse(line) as Op), index: this.#index++ };
      this.#counts.add(op);
      this.#checker?.append(op);
    } catch (error) {
      this.#broken = `no longer checked: line ${this.#index}: ${(error as Error).message}`;
    }
  }
}
