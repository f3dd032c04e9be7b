// What the same test without faults shows about refusals and slowness at the end of a run. No other failure is compared.

import { type Doubt, doubtsOf, waitsOf } from '../../../checkers/actions/doubts.ts';
import { actions } from '../../../checkers/actions/steps.ts';
import type { Control } from '../../facts/recorded-facts.ts';
import { quotaAdvice } from '../record/added-keys-advice.ts';
import { kindOfCall } from '../record/ended-calls.ts';
import type { JudgedRun } from '../record/judged-run.ts';
import type { EndFailure } from './end-failure.ts';
import { recentCalls } from './pending.ts';
import { isClearlyOver, maxRefusedShare } from './shares.ts';
import { isFarSlower } from './slowdowns.ts';
import { measureUsualCalls } from './usual-calls.ts';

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

/** For a run without faults. */
export function measureControl(run: JudgedRun): Control {
  const { plan, timeline } = run;
  const laps = timeline.lastLaps.map((lap) => {
    const usual = measureUsualCalls(recentCalls(timeline.sampleStart(lap), lap, run));
    return [lap.isLate ? 'late' : 'closing', usual] as const;
  });
  if (plan.checker?.checker !== actions) return Object.fromEntries(laps);
  const refused = doubtsOf(timeline.history, plan.checker).filter(({ isRefused }) => isRefused);
  return {
    ...Object.fromEntries(laps),
    refusedSteps: refused.map(({ signature }) => signature),
    waits: waitsOf(timeline.history, plan.checker),
  };
}

/** Undefined if the failure stands. */
export function askControl(failure: EndFailure, run: JudgedRun): ControlAnswer | undefined {
  const { kind, refused, slowdown, doubt } = failure;
  if ((refused ?? slowdown ?? doubt?.wait) === undefined && doubt?.isRefused !== true) return undefined;
  // Only a deadline's control run waits longer than the run did.
  const isOwnControl = !run.timeline.isDisturbed && doubt?.wait === undefined;
  const control = isOwnControl ? measureControl(run) : run.control;
  if (control === undefined && !run.plan.isAttached) return missing;
  if (doubt?.wait !== undefined) return compareWait(doubt, control);
  if (control === undefined || control.isPartial) return kind === 'outage' ? undefined : missing;
  if (!isUsual(failure, control)) return undefined;
  if (kind === 'outage') return mayBeQuota(run);
  if (control.violation === undefined) return same;
  return unclear(
    `the control run ends the same way, but may do so after its own violation: ${control.violation}`,
  );
}

function isUsual({ isLate, refused, slowdown, doubt }: EndFailure, control: Control): boolean {
  const usual = (isLate ? control.late : control.closing) ?? {};
  if (refused !== undefined)
    return !isClearlyOver(refused, maxRefusedShare(usual[refused.kind]?.refusedShare));
  if (slowdown === undefined) return control.refusedSteps?.includes(doubt?.signature ?? '') === true;
  const usualMs = usual[kindOfCall(slowdown.example)]?.medianMs;
  return usualMs !== undefined && !isFarSlower(slowdown.ms, usualMs);
}

/** A store that accepts no write does not pass, even if it is right to refuse them. */
function mayBeQuota({ timeline }: JudgedRun): ControlAnswer {
  const reason =
    'the load alone has the same effect, as with a quota; raise that limit, or lower --rate or --time-limit';
  return unclear([reason, ...quotaAdvice(timeline.history)].join('; '));
}

/** Work that took even longer without faults may wait for a slow timer. */
function compareWait({ signature, wait }: Doubt, control: Control | undefined): ControlAnswer | undefined {
  const { totalMs = 0, unchangedMs = 0 } = control?.waits?.[signature] ?? {};
  if (wait === undefined || totalMs <= wait.totalMs || unchangedMs < wait.unchangedMs) return undefined;
  // A restart may set a timer back, so the advice leaves a margin.
  return unclear(
    `without faults the work is only late, and done after ${Math.ceil(totalMs / 1000)} s; use --final-timeout ${Math.ceil(totalMs / 30_000)}m`,
  );
}
