// The whole check of a key-value store: revisions, lists and watches, and then the linearizability of each key.

import type { Checker } from '../../checker.ts';
import { objectChecker } from '../object-checker.ts';
import { kvAnalysis } from './kv-analysis.ts';

/** Findings that also make a key non-linearizable, so that allowing one of them rules out the search. */
const implyNonLinearizable = ['unexpected', 'decreased', 'conflicting', 'stale', 'spurious'];

/** `eachKey`: checks that each key is linearizable. */
export function kvChecker(eachKey: Checker, allow: readonly string[] = []): Checker {
  const acrossKeys = objectChecker(kvAnalysis, { allow });
  return {
    name: acrossKeys.name,
    async check(history, budget) {
      const result = await acrossKeys.check(history, budget);
      if (result.validity !== 'valid' || implyNonLinearizable.some((kind) => allow.includes(kind)))
        return result;
      const keys = await eachKey.check(history, budget);
      const details = { ...Object(keys.details), kv: result.details ?? {} };
      const summary =
        keys.validity === 'valid' ? `each key is linearizable; ${result.summary}` : keys.summary;
      return { ...keys, summary, details };
    },
  };
}
