// A control run is the same test without faults. It shows which refusals and which slowness the load and the length of a run explain.

import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CheckResult } from '../../checkers/checker.ts';
import type { ExcusedEvent } from '../../checkers/excused-event.ts';
import { copyDirectory } from '../core/copy-directory.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import type { Control } from '../facts/recorded-facts.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import { readSavedRun } from '../run-directory/read-run.ts';
import type { RunDirectory } from '../run-directory/run-directory.ts';
import {
  type JudgedRun,
  judgedRun,
  measureControl,
  withoutControl,
  wrongResultsOf,
} from '../verdict/check-run.ts';
import { controlDirectory } from '../verdict/names.ts';
import type { RunState } from './state/run-state.ts';
import type { TestPlan } from './state/test-plan.ts';

/** What a control run that did not reach its end has shown. */
export const unfinishedControl: Control = { isPartial: true };

export function needsControl(excused: readonly ExcusedEvent[] = []): boolean {
  return excused.some(({ excuse }) => excuse === withoutControl.id);
}

/** Faults make a run longer, so the control gets the run's actual times. Its records and sessions are then at least as old. */
export function controlTiming({ timeline }: JudgedRun) {
  const startMs = (phase: string): number => Math.ceil(timeline.timeOf(phase) / nanosPerMs);
  const [warmUpMs, recoveryMs, recheckMs] = [startMs('main'), startMs('recovery'), startMs('recheck')];
  const samples = timeline.lastLaps.flatMap(({ sampledLaps }) => sampledLaps ?? []);
  return {
    ...(samples.length > 0 && { extraLaps: Math.max(...samples) }),
    warmUpMs,
    timeLimitMs: Math.max(warmUpMs + 1, recoveryMs),
    ...(recheckMs < Infinity && { quietTimeMs: recheckMs - recoveryMs }),
  };
}

/** Reads the control run in `directory`. One with a violation of its own is copied into the directory of the run that it is for. */
export async function takeControl(
  directory: string,
  result: CheckResult,
  ofRun: string | undefined,
): Promise<Control> {
  const saved = await readSavedRun(directory);
  const run = judgedRun(saved.plan, saved.history, saved, saved.partial);
  const control = saved.partial ? unfinishedControl : measureControl(run);
  if (result.validity !== 'invalid') return control;
  if (ofRun !== undefined) await copyDirectory(directory, join(ofRun, controlDirectory));
  const wrongResults = wrongResultsOf(result, run);
  return {
    ...control,
    violation: saved.violation ?? result.summary,
    ...(wrongResults.length > 0 && { wrongResults }),
  };
}

/** The plan of the control run for a run that is not simulated. */
export function controlPlan(plan: TestPlan, run: JudgedRun, directory: string): TestPlan {
  const {
    script: _,
    summary: { scenario: __, ...summary },
    workload,
    ...rest
  } = plan;
  const { warmUpMs, timeLimitMs, quietTimeMs = 0, extraLaps = 0 } = controlTiming(run);
  const { recheck } = workload;
  const additions = (summary.additions ?? []).filter((name) => name !== 'control-run' && name !== 'failover');
  return {
    ...rest,
    summary: { ...summary, additions, timeLimitMs, addedWarmUpMs: 0, faults: [], targets: [] },
    workload: { ...workload, ...(recheck && { recheck: { ...recheck, quietTimeMs } }) },
    faults: [],
    warmUpMs,
    extraLaps,
    directory,
    keep: false,
    failFast: false,
    // Its refusals are compared with the closing lap's, which gets all calls.
    avoidRefusals: false,
  };
}

export type ControlRunner = (plan: TestPlan) => Promise<{ run: TestRun; directory: RunDirectory }>;

/** For a run that is not simulated. */
export async function makeControlRun(plan: TestPlan, state: RunState, run: ControlRunner): Promise<Control> {
  const judged = state.judgedSoFar();
  await using directory = await mkdtempDisposable(join(tmpdir(), 'faultline-control-'));
  const control = await run(controlPlan(plan, judged, directory.path));
  return await takeControl(control.directory.path, control.run.result, state.directory.path);
}
