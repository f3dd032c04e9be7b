// Keeps a custom checker from blaming the system for calls that a run never made because it ended early.

import type { Checker } from '../../../checkers/checker.ts';

/** `hasFinalCalls`: the checker's workload has a final generator, on whose calls the checker may rely. */
export function guardPartialHistory(checker: Checker, hasFinalCalls: boolean): Checker {
  return {
    name: checker.name,
    async check(history, budget, recording = { isPartial: false }) {
      const result = await checker.check(history, budget, recording);
      if (!recording.isPartial || result?.validity !== 'invalid' || result.conclusive === true) return result;
      if (!hasFinalCalls) return { ...result, caveat: 'the custom checker saw only a partial history' };
      return {
        validity: 'unknown',
        summary: `the run ended before its final calls were complete, so the custom checker's result proves nothing: ${result.summary}`,
      };
    },
  };
}
