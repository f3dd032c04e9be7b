// What the same test without faults shows about a failure at the end of a run.

import type { Control } from '../../facts/recorded-facts.ts';
import { shareOf, type Tally } from '../../facts/tally.ts';
import { quotaAdvice } from '../record/added-keys-advice.ts';
import type { JudgedRun } from '../record/judged-run.ts';
import { sharesNoWrite } from '../record/shared-writes.ts';
import { isFarMore } from '../record/stale-replicas.ts';
import { type Rise, sampleCalls } from './compare-laps.ts';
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
const onlyAfterExit = unclear(
  'the control run shows it only after a node exited, so nothing tells whether it needs a restart',
);

/** Undefined if the failure stands. */
export function askControl(failure: EndFailure, run: JudgedRun): ControlAnswer | undefined {
  const { kind, signature, rise } = failure;
  const { control, plan, timeline } = run;
  // A control run can excuse only these. It can make the others unknown.
  const isSymptom = kind === 'errors' || kind === 'stale' || kind === 'slow';
  const isOwnControl = !(rise === undefined ? timeline.hasFaults : timeline.isDisturbed);
  if (isSymptom && isOwnControl) return sameUnlessUnreplicated(failure, run);
  if (control === undefined && !plan.isAttached) return kind === 'hang' ? undefined : missing;
  if (control === undefined || control.isPartial) return isSymptom ? missing : undefined;
  if (rise !== undefined) return askAboutRise(rise, failure, control);
  if (control.afterCrash?.includes(signature) && !isInControl(failure, control)) return onlyAfterExit;
  if (kind === 'deadline') return compareWait(failure, control);
  if (!isInControl(failure, control)) return undefined;
  if (kind === 'outage') return mayBeQuota(run);
  return isSymptom ? sameUnlessUnreplicated(failure, run) : undefined;
}

/** The calls before an exit can excuse an error, but cannot convict: they met a younger system, and few of them came in bursts. */
function askAboutRise(rise: Rise, failure: EndFailure, control: Control): ControlAnswer | undefined {
  const undisturbed = compareRise(rise, controlSample(failure, control));
  const afterExit = control.callsAfterExit?.[failure.isLate ? 'late' : 'closing'];
  if (afterExit === undefined || undisturbed === same) return undisturbed;
  // Even laps without any error may be unable to prove this one.
  const atBest = compareRise(
    rise,
    afterExit.map((service) => ({ ...service, errors: {} })),
  );
  if (atBest !== undefined) return atBest;
  return compareRise(rise, afterExit) === undefined ? undefined : onlyAfterExit;
}

export function controlSample({ isLate }: Pick<EndFailure, 'isLate'>, control: Control | undefined): Tally {
  return control?.calls?.[isLate ? 'late' : 'closing'] ?? [];
}

/** Undefined if the error is clearly more frequent than in `baseline`, which is a control run's sample. */
export function compareRise({ error, sample }: Rise, baseline: Tally): ControlAnswer | undefined {
  if (provenErrors(sample, baseline).includes(error)) return undefined;
  if (!suspectErrors(sample, baseline).includes(error)) return same;
  const calls = Math.min(shareOf(sample).calls, shareOf(baseline).calls);
  return calls < sampleCalls / 2
    ? unclear('too few calls were made to show whether the faults caused the error; raise --rate')
    : { answer: 'same', reason: 'it is too rare to show that the faults caused it' };
}

function isInControl({ signature, share = 1, slowdown }: EndFailure, control: Control): boolean {
  if (slowdown !== undefined) {
    const controlMs = control.slowMs?.[slowdown.f];
    return controlMs !== undefined && !isFarSlower(slowdown.ms, controlMs);
  }
  const controlShare = control.errorShares[signature];
  return (
    control.failures.includes(signature) || (controlShare !== undefined && !isFarMore(share, controlShare))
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
