// The one comparison of error rates. The warm-up is small, so it only decides whether to go on. Only a control run, which makes as many
// calls as the sample, can convict. Pure.

import { minLapCalls } from '../../facts/lap-size.ts';
import { errorsIn, type Share, shareOf, type Tally } from '../../facts/tally.ts';
import { hasClearlyRisen } from './compare-shares.ts';

/** The chance that a steady error seems to have risen. A false suspicion costs only another lap. */
const suspicionChance = 0.125;
/** Real errors come in bursts, so a proof needs a wide margin. A new error meets it in 17 calls of a sample. */
const proofChance = 1e-5;

/** The errors that are new, or probably more frequent than in the baseline. */
export function suspectErrors(
  now: Tally,
  baseline: Tally,
  known: readonly string[] = errorsIn(baseline),
): readonly string[] {
  const risen = risenErrors(now, baseline, suspicionChance);
  return errorsIn(now).filter((error) => !known.includes(error) || risen.includes(error));
}

/** The errors that are clearly more frequent than in the baseline. */
export function provenErrors(now: Tally, baseline: Tally): readonly string[] {
  return risenErrors(now, baseline, proofChance);
}

function risenErrors(now: Tally, baseline: Tally, maxChance: number): readonly string[] {
  return errorsIn(now).filter((error) => {
    const ours = ofKindsThatGot(error, now, now);
    const theirs = ofKindsThatGot(error, now, baseline);
    return (
      hasClearlyRisen(shareOf(ours, error), shareOf(theirs, error), maxChance) ||
      // The errors may follow the leader, which need not be the same node.
      hasClearlyRisen(shareOfWorstNode(ours, error), shareOfWorstNode(theirs, error), maxChance)
    );
  });
}

/** The part of `tally` with the kinds of calls that got the error in `now`. Reads that never fail would only dilute it. */
function ofKindsThatGot(error: string, now: Tally, tally: Tally): Tally {
  return tally.filter(({ call }) => now.some((each) => each.call === call && error in each.errors));
}

function shareOfWorstNode(tally: Tally, error: string): Share {
  const shares = [...Map.groupBy(tally, ({ node }) => node).values()].map((own) => shareOf(own, error));
  const [worst = { errors: 0, calls: 0 }] = shares.toSorted(
    (a, b) => b.errors / b.calls - a.errors / a.calls,
  );
  return worst;
}

/** The errors that most laps have. A rarer one stays new to a campaign's later trials, so that it cannot hide a rise. */
export function commonErrorsIn(sample: Tally): readonly string[] {
  return errorsIn(sample).filter((error) => {
    const { errors, calls } = shareOf(sample, error);
    return errors > 1 && errors * minLapCalls >= calls;
  });
}
