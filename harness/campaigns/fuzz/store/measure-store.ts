// Runs the first trial of a campaign, and measures the store by it.

import { defined } from '../../../core/defined.ts';
import { traitsOf } from '../../../core/environment-traits.ts';
import type { System } from '../../../core/system.ts';
import { assumedFailoverMs, hasTimeouts, measureTiming } from './measure-timing.ts';
import type { OpeningSearch } from './opening/aims.ts';
import { firstTest, type OpeningTest, patientLoad } from './opening/opening-tests.ts';
import { isAtLeader, measuringAim } from './opening/parts.ts';
import type { Measured } from './remembered-probe.ts';
import type { StoreTrial } from './store-trial.ts';

/** The system calls above which starting the store dominates a trial. Unlike CPU time, they are the same on every shard. */
const cheapStartCalls = 70_000;
/** They are counted until this long after the first write, which includes a restart. */
const earlyMs = 10_000;
const maxStretch = 3;

export interface Measurement {
  /** Without a timing if no write succeeded. */
  readonly measured: Partial<Measured>;
  readonly test: OpeningTest;
  /** The caller must dispose of it. */
  readonly trial: StoreTrial;
  /** The store was too slow for the usual first trial. */
  readonly isPatient?: true;
}

export async function measureStore(
  search: OpeningSearch,
  { leaderless }: System,
  run: (test: OpeningTest) => Promise<StoreTrial>,
): Promise<Measurement> {
  const measure = async (test: OpeningTest) => {
    const trial = await run(test);
    const saved = await trial.readRun?.();
    const timing = saved && measureTiming(saved, leaderless === true);
    // A violation may end the trial before its failover.
    const isCutShort = trial.hasNewViolation === true && isAtLeader(measuringAim(search));
    const measured = timing && {
      timing: { ...(isCutShort && { failoverMs: assumedFailoverMs(timing.startMs) }), ...timing },
      ...defined({ diskCalls: trial.diskCalls }),
    };
    const isTooSlow = saved !== undefined && !timing && !saved.partial && hasTimeouts(saved.history);
    return { test, trial, isTooSlow, measured: { ...measured, ...costOf(search, trial, timing?.startMs) } };
  };
  const quick = await measure(firstTest(search));
  if (!quick.isTooSlow || quick.trial.hasNewViolation === true) return quick;
  await quick.trial[Symbol.asyncDispose]();
  return { ...(await measure(firstTest(search, patientLoad))), isPatient: true };
}

function costOf(
  { fixed }: OpeningSearch,
  { line: { events, simulatedMs }, checkpoints = [] }: StoreTrial,
  startMs = 0,
): Pick<Measured, 'stretch' | 'callsPerSecond'> {
  if (!traitsOf(fixed.environment ?? 'sim').runsLocally) return { stretch: maxStretch };
  const earlyCalls = checkpoints.find(({ ms }) => ms >= startMs + earlyMs)?.calls ?? events;
  return {
    stretch: Math.min(maxStretch, Math.max(1, Math.round(earlyCalls / cheapStartCalls))),
    ...(events > 0 && simulatedMs > 0 && { callsPerSecond: Math.ceil((1_000 * events) / simulatedMs) }),
  };
}
