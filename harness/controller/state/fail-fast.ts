// --fail-fast checks the history online and stops the run at the first violation. The verdict still comes from the final
// check of the same history.

import { errorMessage } from '../../../checkers/error-message.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import type { LiveChecker, OnlineVerdict } from '../../../checkers/online/live-checker.ts';

export interface FailFast {
  /** Aborts at the first violation. */
  readonly signal: AbortSignal;
  /** A description of the violation; undefined if there was none. */
  found(): string | undefined;
  /** The key of a missed write. The run reads it again, and then calls `end`. */
  readonly doubtedKey: () => string | undefined;
  end(): void;
  /** Never throws: if the checker fails, it stops and the run continues. */
  watch(op: Op): void;
  /** Stops the run for a violation that another check found. */
  stop(sentence: string): void;
}

/** `canLookAgain`: the run can read a key again before it stops. */
export function failFast(
  checker: LiveChecker | undefined,
  note: (text: string) => void,
  canLookAgain = false,
): FailFast {
  const end = new AbortController();
  let found: string | undefined;
  let doubtedKey: string | undefined;
  let isBroken = false;
  let isUnknown = false;

  function readVerdict({ validity, sentence, key, isMissedWrite }: OnlineVerdict): void {
    if (validity === 'unknown' && !isUnknown) {
      isUnknown = true;
      note(`--fail-fast: ${sentence}`);
    }
    if (validity !== 'invalid') return;
    if (canLookAgain && isMissedWrite === true) doubtedKey = key;
    stop(sentence);
  }

  function stop(sentence: string): void {
    if (found !== undefined) return;
    found = sentence;
    note(`--fail-fast is stopping the run: ${sentence}`);
    if (doubtedKey === undefined) end.abort();
  }

  return {
    signal: end.signal,
    found: () => found,
    doubtedKey: () => doubtedKey,
    end() {
      if (found !== undefined) end.abort();
    },
    stop,
    watch(op) {
      if (checker === undefined || isBroken || found !== undefined) return;
      try {
        checker.append(op);
        readVerdict(checker.verdict());
      } catch (error) {
        isBroken = true;
        note(`--fail-fast stopped working: ${errorMessage(error)}`);
      }
    },
  };
}
