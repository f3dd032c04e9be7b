// --fail-fast checks the history online and stops the run at the first violation. The verdict still comes from the final
// check of the same history.

import type { Op } from '../../../checkers/history/operation.ts';
import type { LiveChecker } from '../../../checkers/online/live-checker.ts';

export interface FailFast {
  /** Aborts at the first violation. */
  readonly signal: AbortSignal;
  /** A description of the violation; undefined if there was none. */
  found(): string | undefined;
  /** Never throws: if the checker fails, it stops and the run continues. */
  watch(op: Op): void;
}

export function failFast(checker: LiveChecker, note: (text: string) => void): FailFast {
  const end = new AbortController();
  let found: string | undefined;
  let isBroken = false;
  let isUnknown = false;

  function readVerdict(): void {
    const { validity, sentence } = checker.verdict();
    if (validity === 'unknown' && !isUnknown) {
      isUnknown = true;
      note(`--fail-fast: ${sentence}`);
    }
    if (validity !== 'invalid') return;
    found = sentence;
    note(`--fail-fast is stopping the run: ${sentence}`);
    end.abort();
  }

  return {
    signal: end.signal,
    found: () => found,
    watch(op) {
      if (isBroken || found !== undefined) return;
      try {
        checker.append(op);
        readVerdict();
      } catch (error) {
        isBroken = true;
        note(`--fail-fast stopped working: ${error instanceof Error ? error.message : String(error)}`);
      }
    },
  };
}
