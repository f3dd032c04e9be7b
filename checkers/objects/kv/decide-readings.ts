// Decides a history under each plausible reading, until one is valid.

import type { Budget } from '../../checker.ts';
import type { History } from '../../history/history.ts';
import { type Decision, decide } from './decide.ts';
import { type Recording, readKvHistory } from './reading/read-kv-history.ts';
import type { AlternativeName } from './reading/readings.ts';

export interface DecidedReading {
  readonly recording: Recording;
  readonly decision: Decision;
}

/**
 * The first reading that is not invalid, by the number of assumptions. If all are, the one that explains the most, since the
 * violations of the others may be due to their assumptions. Throws a FormError.
 */
export function decideReadings(history: History, allow: readonly string[], budget: Budget): DecidedReading {
  const queue = new Map<string, readonly AlternativeName[]>([['', []]]);
  let best: DecidedReading | undefined;
  for (const assumed of queue.values()) {
    const recording = readKvHistory(history, assumed);
    if (recording.reading.isPlausibleFor(recording)) {
      const decision = decide(recording, allow, budget);
      if (decision.validity !== 'invalid') return { recording, decision };
      if (best === undefined || explainsMore(decision, best.decision)) best = { recording, decision };
    }
    for (const name of recording.reading.open) {
      // The results of an adapter have documented meanings, except for its versions.
      if (recording.isFromRun && name !== 'counters') continue;
      const next = [...new Set([...assumed, name])].sort();
      queue.set(next.join(), next);
    }
  }
  return best as DecidedReading;
}

/** Whether its first violation comes later, or it has fewer. */
function explainsMore(one: Decision, other: Decision): boolean {
  const lead = firstCulprit(one) - firstCulprit(other);
  return lead === 0 ? one.found.total > 0 && one.found.total < other.found.total : lead > 0;
}

function firstCulprit(decision: Decision): number {
  const violations = decision.validity === 'invalid' ? decision.violations : [];
  return Math.min(...violations.map(({ operations }) => operations.at(-1) ?? Infinity));
}
