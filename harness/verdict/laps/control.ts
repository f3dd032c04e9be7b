// What the same test without faults shows about a failure at the end of a run.

import type { Control, ControlSample } from '../../facts/recorded-facts.ts';
import { shareOf, type Tally } from '../../facts/tally.ts';
import { quotaAdvice } from '../record/added-keys-advice.ts';
import type { JudgedRun } from '../record/judged-run.ts';
import { sharesNoWrite } from '../record/shared-writes.ts';
import { isFarMore } from '../record/stale-replicas.ts';
import { minSampleCalls, type Rise } from './compare-laps.ts';
import type { EndFailure } from './end-failure.ts';
import { provenErrors, suspectErrors } from './errors.ts';
import { isFarSlower } from './slowdowns.ts';

/** `same`: the faults did not cause the failure. `unclear`: they may have. `missing`: only a control run could tell. */
export interface ControlAnswer {
  readonly answer: 'same' | 'unclear' | 'missing';
  /** A clause that fits after "because". */
  readonly reason: string;
}

const same: ControlAnswer = { answer: 'same', reason: 'it also happens without faults' };
const missing: ControlAnswer = {
  answer: 'missing',
  reason: 'no control run shows whether it also happens without faults',
};
const unclear = (reason: string): ControlAnswer => ({ answer: 'unclear', reason });
const onlyAfterExit = (node = 'a node'): ControlAnswer =>
  unclear(
    `the control run ends the same way, but ${node} exited in it, so a restart may be the cause; keep ${node} from exiting`,
  );

/** A control run can excuse only these. It can make the other failures unknown. */
const isSymptom = ({ kind }: EndFailure): boolean => kind === 'errors' || kind === 'stale' || kind === 'slow';

/** Undefined if the failure stands. */
export function askControl(failure: EndFailure, run: JudgedRun): ControlAnswer | undefined {
  const { control, plan, timeline } = run;
  // Such a run is its own control run.
  if (isSymptom(failure) && !timeline.isDisturbed) return sameUnlessUnreplicated(failure, run);
  if (control === undefined && !plan.isAttached) return failure.kind === 'hang' ? undefined : missing;
  if (control === undefined || control.isPartial) return isSymptom(failure) ? missing : undefined;
  if (failure.kind === 'deadline') return compareWait(failure, control);
  return compareAroundExit(failure, control, run);
}

/**
 * A failure stands if the control run's end lacks it. If that end followed an exit, it excuses nothing by itself, because the restart
 * may have caused the failure as a fault would. The calls before the exit must then show it too.
 */
function compareAroundExit(failure: EndFailure, control: Control, run: JudgedRun): ControlAnswer | undefined {
  const { rise, slowdown } = failure;
  const { afterExit } = control;
  const undisturbed = compare(failure, control, run);
  const laps = afterExit?.calls?.[lapsOf(failure)];
  if (afterExit === undefined || (rise !== undefined && laps === undefined)) return undisturbed;

  const isUnmeasured = slowdown !== undefined && afterExit.slowMs?.[slowdown.f] === undefined;
  if (isUnmeasured) return missing;
  if (compare(failure, afterExit, run) === undefined) return undefined;
  if (undisturbed === same) return same;
  // Even laps without any error may be unable to prove this one.
  const flawless = (laps ?? []).map((service) => ({ ...service, errors: {} }));
  return (rise && compareRise(rise, flawless)) ?? onlyAfterExit(afterExit.node);
}

function compare(failure: EndFailure, sample: ControlSample, run: JudgedRun): ControlAnswer | undefined {
  if (failure.rise !== undefined) return compareRise(failure.rise, comparedLaps(failure, sample));
  if (!isInSample(failure, sample)) return undefined;
  if (failure.kind === 'outage') return mayBeQuota(run);
  return isSymptom(failure) ? sameUnlessUnreplicated(failure, run) : undefined;
}

const lapsOf = ({ isLate }: Pick<EndFailure, 'isLate'>) => (isLate ? 'late' : 'closing');

export function comparedLaps(failure: Pick<EndFailure, 'isLate'>, sample: ControlSample | undefined): Tally {
  return sample?.calls?.[lapsOf(failure)] ?? [];
}

/** Undefined if the error is clearly more frequent than in `baseline`, which is a control run's sample. */
export function compareRise({ error, sample }: Rise, baseline: Tally): ControlAnswer | undefined {
  if (provenErrors(sample, baseline).includes(error)) return undefined;
  if (!suspectErrors(sample, baseline).includes(error)) return same;
  const calls = Math.min(shareOf(sample).calls, shareOf(baseline).calls);
  return calls < minSampleCalls
    ? unclear('too few calls were made to show whether the faults caused the error; raise --rate')
    : { answer: 'same', reason: 'it is too rare to show that the faults caused it' };
}

function isInSample({ signature, share = 1, slowdown }: EndFailure, sample: ControlSample): boolean {
  if (slowdown !== undefined) {
    const controlMs = sample.slowMs?.[slowdown.f];
    return controlMs !== undefined && !isFarSlower(slowdown.ms, controlMs);
  }
  const controlShare = sample.errorShares[signature];
  return (
    sample.failures.includes(signature) || (controlShare !== undefined && !isFarMore(share, controlShare))
  );
}

/** A store that never passes a write on may not replicate at all, or only on a slow timer. */
function sameUnlessUnreplicated({ kind }: EndFailure, run: JudgedRun): ControlAnswer {
  const { roles, nodes, allow = [] } = run.plan;
  const mustReplicate = roles === undefined && nodes.length > 1 && !allow.includes('stale');
  return kind === 'stale' && mustReplicate && sharesNoWrite(run)
    ? unclear('replication may only be slow, although no node ever returned what was written to another')
    : same;
}

function mayBeQuota({ timeline }: JudgedRun): ControlAnswer {
  const reason =
    'the load alone has the same effect, as with a quota; raise that limit, or lower --rate or --time-limit';
  return unclear([reason, ...quotaAdvice(timeline.history)].join('; '));
}

/** Work that took even longer without faults may wait for a slow timer. */
function compareWait({ signature, wait }: EndFailure, control: Control): ControlAnswer | undefined {
  const { totalMs = 0, unchangedMs = 0 } = control.waits?.[signature] ?? {};
  if (wait === undefined || totalMs <= wait.totalMs || unchangedMs < wait.unchangedMs) return undefined;
  // A restart may set a timer back, so the advice leaves a margin.
  return unclear(
    `without faults the work is only late, and done after ${Math.ceil(totalMs / 1000)} s; use --final-timeout ${Math.ceil(totalMs / 30_000)}m`,
  );
}
