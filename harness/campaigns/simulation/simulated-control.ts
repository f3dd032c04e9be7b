// Gives a simulated run its control run, if its verdict depends on one.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { doubtsOf } from '../../../checkers/actions/doubts.ts';
import { actions } from '../../../checkers/actions/steps.ts';
import { controlTiming, needsControl, takeControl, unfinishedControl } from '../../controller/control-run.ts';
import { EnvironmentError } from '../../core/errors.ts';
import { adds } from '../../facts/additions.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { type Control } from '../../facts/recorded-facts.ts';
import { parseSavedConfig, type SavedConfig } from '../../plan/config/saved-config.ts';
import { readSavedExcused, readSavedRun, type SavedRun } from '../../run-directory/read-run.ts';
import { judgedRun } from '../../verdict/check-run.ts';
import { readCheckedRun } from '../runner/read-checked-run.ts';

/** Simulates a test in a directory under `out`, and resolves to that directory. */
type Simulate = (config: SavedConfig, out: string) => Promise<string | undefined>;

/** Idle time costs little here, so the control of a missed deadline waits for timers as slow as a five-minute batch job. */
const minLongWaitMs = 600_000;
const waitFactor = 5;

/** Undefined if the run in `directory` needs no control run. */
export async function simulateControl(directory: string, simulate: Simulate): Promise<Control | undefined> {
  if (!needsControl(await readSavedExcused(directory))) return undefined;
  const saved = await readSavedRun(directory);
  if (!adds(saved.plan, 'control-run')) return undefined;
  const out = await mkdtemp(join(tmpdir(), 'faultline-control-'));
  try {
    const folder = await simulate(withoutFaults(saved), out);
    if (folder === undefined) return unfinishedControl;
    const { result } = await readCheckedRun(folder, { isOwnRun: true });
    return await takeControl(folder, result, directory);
  } catch (error) {
    if (error instanceof EnvironmentError) return unfinishedControl;
    throw error;
  } finally {
    await rm(out, { recursive: true, force: true });
  }
}

/** A scenario's file may have set these. */
function loadOf({ concurrency, rate, opTimeoutMs }: PlanSummary): Partial<SavedConfig> {
  return { concurrency, rate, opTimeoutMs };
}

function withoutFaults(saved: SavedRun): SavedConfig {
  const { plan, history } = saved;
  const doubts = plan.checker?.checker === actions ? doubtsOf(history, plan.checker) : [];
  const waitsMs = doubts.flatMap(({ wait }) => wait?.unchangedMs ?? []);
  const { faults: _, faultCalls: __, ...config } = parseSavedConfig(plan.config);
  return {
    ...config,
    ...(plan.scenario?.workload !== undefined && { ...loadOf(plan), workload: plan.scenario.workload }),
    ...(config.nodes === undefined && plan.roles === undefined && { nodes: plan.nodes }),
    ...controlTiming(judgedRun(plan, history, saved, false)),
    ...(waitsMs.length > 0 && { finalTimeoutMs: Math.max(minLongWaitMs, waitFactor * Math.max(...waitsMs)) }),
    nemesis: ['none'],
    failFast: false,
    avoidRefusals: false,
  };
}
