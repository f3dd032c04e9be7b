// Reads the faults that `--faults` replays from a run directory, a kept finding, or a fault schedule.

import { stat } from 'node:fs/promises';
import * as v from 'valibot';
import type { History } from '../../../checkers/history/history.ts';
import type { Json } from '../../../checkers/json.ts';
import { defined } from '../../core/defined.ts';
import { UsageError } from '../../core/errors.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { readSavedRun } from '../../run-directory/read-run.ts';
import { readSimulationFacts } from '../../simulator/simulation-facts.ts';
import { migrateSchedule } from '../../stored/finding.ts';
import { shaped } from '../config/json-text.ts';
import { readJsonc } from '../config/read-jsonc.ts';
import { parseSavedConfig } from '../config/saved-config.ts';
import type { TestConfig } from '../config/test-config.ts';
import { typedObject } from '../config/typed-object.ts';
import { simulatesStore } from '../environments.ts';
import { defaultFaultsOf } from './default-faults.ts';
import { type FaultRecording, faultRecording } from './fault-recording.ts';
import { dueEndMs } from './main-end.ts';
import {
  callsShape,
  faultsShape,
  milliseconds,
  nonNegativeInteger,
  parseFinding,
  recordingOf,
} from './saved-finding.ts';
import { simulatedWarmUpMs } from './simulated-timing.ts';
import { invokedFaultCalls, withFaultCalls } from './variations.ts';

const fileShape = typedObject({
  format: v.literal(1),
  nodes: v.array(v.string()),
  faults: faultsShape,
  seed: nonNegativeInteger,
  lengthMs: milliseconds,
  calls: callsShape,
  firstStartLoss: v.exactOptional(v.literal(true)),
  isFinding: v.exactOptional(v.literal(true)),
  operations: v.exactOptional(
    v.array(
      typedObject({
        atMs: milliseconds,
        thread: nonNegativeInteger,
        f: v.string(),
        key: v.exactOptional(v.string()),
        value: v.exactOptional(v.custom<Json>(() => true)),
      }),
    ),
  ),
});

interface RecordedFaults {
  readonly recording: FaultRecording;
  /** The plan of the run that recorded them; absent for a file. */
  readonly plan?: PlanSummary;
  /** For a test that simulates a store with the seed of the recorded run: the same test with that run's exact calls. */
  readonly exactConfig?: (config: TestConfig) => TestConfig | undefined;
}

/** Throws UsageError for a path without faults. */
export async function recordedFaults(path: string): Promise<RecordedFaults> {
  const found = await stat(path).catch(() => undefined);
  if (found === undefined)
    throw new UsageError(
      `--faults ${path}: does not exist; ${/^[a-z][\w,:-]*$/.test(path) ? `to inject faults by name, use --nemesis ${path}; otherwise ` : ''}give a run directory, a finding or a faults.json`,
    );
  if (found.isFile() && /\.[cm]?[jt]s$/.test(path))
    throw new UsageError(
      `--faults ${path}: a scenario is a test of its own; run it with: faultline test ${path}`,
    );
  if (found.isFile()) return { recording: await readFaultFile(path) };
  const { plan, history } = await readSavedRun(path);
  const recording = faultRecording(plan, history);
  const isSimulatedStore = (await readSimulationFacts(path)) !== undefined;
  const exactConfig = (config: TestConfig) => withExactFaults(config, plan, history);
  if (recording.calls.length > 0) return { recording, plan, ...(isSimulatedStore && { exactConfig }) };
  throw new UsageError(`--faults ${path}: no fault took effect in this run`);
}

/** The result names no other run, so it stays valid when that one is moved or deleted. */
function withExactFaults(given: TestConfig, plan: PlanSummary, history: History): TestConfig | undefined {
  const { faults: _faults, ...config } = given;
  const { seed = plan.seed, nemesis, timeLimitMs, nodes = plan.nodes } = config;
  const hasSameNodes =
    typeof nodes === 'number' ? nodes === plan.nodes.length : nodes.join() === plan.nodes.join();
  const isSame = seed === plan.seed && hasSameNodes && nemesis === undefined && timeLimitMs === undefined;
  if (!isSame || !simulatesStore(config)) return undefined;
  const saved = parseSavedConfig(plan.config);
  const recorded = withFaultCalls(saved, invokedFaultCalls(history));
  // A run with `--faults` has the timing of its recording, which its config does not hold.
  if (recorded.faults !== undefined) return undefined;
  const { addedWarmUpMs = 0 } = plan;
  const timing = defined({
    nemesis: recorded.nemesis ?? defaultFaultsOf(recorded, plan.roles),
    nemesisIntervalMs: recorded.nemesisIntervalMs,
    shortestWaitMs: recorded.shortestWaitMs,
    warmUpMs: simulatedWarmUpMs(recorded) + addedWarmUpMs,
    timeLimitMs: dueEndMs(plan, saved, history),
    faultCalls: recorded.faultCalls,
  });
  return { ...timing, ...config, nodes, seed };
}

/** `--faults` does not take the system from the run, and a valid result for another system is easily misread as a fix. */
export function otherSystemWarnings(recorded: PlanSummary, planned: PlanSummary): readonly string[] {
  const [then, now] = [recorded, planned].map(
    ({ system, mutant }) => `${system.name}${mutant === undefined ? '' : ` with the mutant ${mutant}`}`,
  );
  return then === now ? [] : [`--faults: the faults were recorded on ${then}, but this run tests ${now}`];
}

async function readFaultFile(path: string): Promise<FaultRecording> {
  const place = `--faults ${path}`;
  const json = await readJsonc(path, place);
  if (Object(json).violation !== undefined) return recordingOf(parseFinding(json, place));
  const { format: _format, ...recording } = shaped(migrateSchedule(json), fileShape, place);
  return recording;
}

/** The text of a file that can be read again. */
export function faultFileText(recording: FaultRecording): string {
  return `${JSON.stringify({ format: 1, ...recording }, null, 2)}\n`;
}
