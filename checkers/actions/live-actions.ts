// Stops a run at the first failed assertion of an action or of an `always` property. One after the quiet time may have an excuse.

import type { LiveChecker, OnlineVerdict } from '../online/live-checker.ts';
import { failureSentence } from './decide-step.ts';
import { type ActionsChecker, actions, isRecheckMark, resultOf, stepSignature } from './steps.ts';

/** `known` has the signatures and kinds of the violations after which the run continues. */
export function liveActions({ steps }: ActionsChecker, known: readonly string[]): LiveChecker {
  const watched = steps.filter(
    (step) => step.kind !== 'eventually' && !known.includes(actions) && !known.includes(stepSignature(step)),
  );
  let verdict: OnlineVerdict = { validity: 'valid so far', sentence: 'no assertion has failed' };
  let isAfterQuietTime = false;
  return {
    append(op) {
      isAfterQuietTime ||= isRecheckMark(op);
      if (isAfterQuietTime || verdict.validity === 'invalid' || resultOf(op).failure === undefined) return;
      const step = watched.find(({ name }) => name === op.f);
      if (step !== undefined) verdict = { validity: 'invalid', sentence: failureSentence(step, op) };
    },
    verdict: () => verdict,
    finish: () => verdict,
  };
}
