// What a control run says about a failure at the end of a run.

import type { Control } from '../../facts/recorded-facts.ts';
import { shareOf, type Tally } from '../../facts/tally.ts';
import type { EndFailure } from '../excuses/excuse.ts';
import type { Answer } from '../laps/compare-shares.ts';
import { answerFor } from '../laps/rises.ts';
import { isSlowWithoutFaults } from '../laps/slowdowns.ts';
import { isFarMore } from './stale-replicas.ts';

type Rising = Pick<EndFailure, 'rises' | 'isLate'>;

function callsFor({ isLate }: Rising, control: Control | undefined): Tally | undefined {
  return control?.calls?.[isLate ? 'late' : 'closing'];
}

/** For a service that fails in part. Undefined for other failures, and without a complete control run. */
export function answerOfControl(failure: Rising, control: Control | undefined): Answer | undefined {
  const calls = callsFor(failure, control);
  if (calls === undefined || failure.rises === undefined) return undefined;
  const answers = failure.rises.map((rise) => {
    const answer = answerFor(rise, calls);
    // A control run that was cut short by an exit does not undo what the warm-up has shown.
    return answer === 'open' && rise.isProven && control?.hasExited ? 'worse' : answer;
  });
  return (['worse', 'open', 'same'] as const).find((answer) => answers.includes(answer));
}

/** Whether neither the warm-up nor the control run had the error. */
export function isNewError(failure: Rising, control: Control | undefined): boolean {
  const calls = callsFor(failure, control) ?? [];
  return (failure.rises ?? []).every(
    (rise) => !rise.isKnown && rise.usual.errors + shareOf(calls, rise.error).errors === 0,
  );
}

export function isInControl(failure: EndFailure, control: Control | undefined): boolean {
  if (failure.rises !== undefined) return answerOfControl(failure, control) === 'same';
  if (failure.slowdown !== undefined) return isSlowWithoutFaults(failure.slowdown, control);
  const usualShare = control?.errorShares[failure.signature];
  const isUsual = usualShare !== undefined && !isFarMore(failure.share ?? 1, usualShare);
  return isUsual || control?.failures.includes(failure.signature) === true;
}
