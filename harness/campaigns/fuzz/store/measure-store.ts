// Runs the probe that a campaign scales a store's trials to.

import { defined } from '../../../core/defined.ts';
import type { System } from '../../../core/system.ts';
import { planConfig } from '../../../plan/plan-config.ts';
import type { TestRun } from '../../../run/finished-run.ts';
import { measureTiming } from './measure-timing.ts';
import { patientProbe, probeTest, withProbeCalls } from './probe.ts';
import type { StoreSearch, TrialConfig } from './search-space.ts';
import type { StoreTrial } from './store-trial.ts';

/** The system calls of a probe above which starting the store dominates a trial. Unlike CPU time, they are the same on every shard. */
const cheapProbeCalls = 100_000;
const maxStretch = 3;

export interface Measurement extends Pick<StoreSearch, 'timing' | 'stretch'> {
  /** The probe, if it found a new violation. The caller must dispose of it. */
  readonly failed?: StoreTrial;
}

export async function measureStore(
  search: StoreSearch,
  system: System,
  run: (test: TrialConfig) => Promise<StoreTrial>,
): Promise<Measurement> {
  const test = probeTest(search, system.roles);
  const probe = withProbeCalls(test, (await planConfig(test)).plan);
  const { isTooSlow, ...first } = await measure(await run(probe), system);
  return isTooSlow && first.failed === undefined
    ? measure(await run({ ...probe, ...patientProbe }), system)
    : first;
}

async function measure(
  trial: StoreTrial,
  { leaderless }: System,
): Promise<Measurement & { readonly isTooSlow: boolean }> {
  const run = await trial.readRun?.();
  const timing = run && measureTiming(run, leaderless === true);
  if (trial.hasNewViolation !== true) await trial[Symbol.asyncDispose]();
  return {
    ...defined({ timing }),
    stretch: Math.min(maxStretch, Math.max(1, Math.round(trial.line.events / cheapProbeCalls))),
    ...(trial.hasNewViolation === true && { failed: trial }),
    isTooSlow: run !== undefined && timing === undefined && hasTimeouts(run),
  };
}

function hasTimeouts({ history, verdict }: TestRun): boolean {
  return !verdict.partial && [...history].some(({ error }) => error?.code === 'timeout');
}
