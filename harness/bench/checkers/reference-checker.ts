// Runs a reference checker on the same histories. FAULTLINE_REFERENCE_CHECKER is the path to its binary.

import { execFileSync } from 'node:child_process';
import { errorMessage } from '../../../checkers/error-message.ts';
import { median } from '../../../checkers/median.ts';

/** The path of the reference checker; undefined if there is none. Scripts may set the variable to an empty string. */
export const reference = process.env['FAULTLINE_REFERENCE_CHECKER'] || undefined;

interface ReferenceMeasures {
  /** `valid`, `invalid`, or a description of another outcome. */
  readonly verdict: string;
  /** The median CPU time of the runs, without reading the file; absent if there was no verdict. */
  readonly ms?: number;
  readonly megabytes?: number;
}

/**
 * Calls `program FILE MODEL SECONDS RUNS`: a Faultline history in JSON lines, the name of the model, the time limit, and how
 * often to check the history. The program prints one line of JSON: {@link ReferenceMeasures}.
 */
export function runReference(
  program: string,
  file: string,
  model: string,
  { seconds, runs }: { readonly seconds: number; readonly runs: number },
): ReferenceMeasures {
  try {
    const args = [file, model, String(seconds), String(runs)];
    const text = execFileSync(program, args, { encoding: 'utf8', timeout: (seconds * runs + 120) * 1000 });
    const { verdict, ms, megabytes } = JSON.parse(text) as ReferenceMeasures;
    if (typeof verdict !== 'string') throw new Error(`${program} printed ${text.slice(0, 80)}`);
    return {
      verdict,
      ...(ms === undefined ? {} : { ms }),
      ...(megabytes === undefined ? {} : { megabytes }),
    };
  } catch (error) {
    const text = errorMessage(error);
    return { verdict: `failed: ${text.split('\n')[0] ?? ''}` };
  }
}

/** Describes the result, with the ratio of its time to Faultline's. */
export function comparison({ verdict, ms, megabytes }: ReferenceMeasures, ourMs: number): string {
  const size = megabytes === undefined ? '' : `, ${megabytes.toFixed(0)} MB`;
  if (ms === undefined) return `reference: ${verdict}${size}`;
  const ratio = verdict === 'unknown' ? '' : `; ${(ms / ourMs).toFixed(1)}x Faultline's time`;
  return `reference: ${verdict} in ${ms.toFixed(1)} ms${size}${ratio}`;
}

/** Ratios of the reference's time to Faultline's, over all rows or files that both checked. */
export class Ratios {
  readonly #byName = new Map<string, number[]>();

  /** Adds the times of one row or file, in ms. */
  add(name: string, referenceMs: number, ourMs: number): void {
    const known = this.#byName.get(name);
    if (known === undefined) this.#byName.set(name, [referenceMs / ourMs]);
    else known.push(referenceMs / ourMs);
  }

  /** One line for each name: the median and the lowest ratio, and their number. */
  lines(): string[] {
    return [...this.#byName].map(
      ([name, ratios]) =>
        `  reference time / Faultline time, ${name}: median ${median(ratios).toFixed(1)}, ` +
        `min ${Math.min(...ratios).toFixed(1)} (n = ${ratios.length})`,
    );
  }
}
