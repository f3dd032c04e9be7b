// A run's faults as a timed list of calls. Another run can replay all or some of them.

import { abandonedKills } from '../../../checkers/faults/abandoned-kills.ts';
import { type Evidence, parseFaultRecord } from '../../../checkers/faults/fault-record.ts';
import { callBegunBy } from '../../../checkers/faults/fault-spans.ts';
import type { Trigger } from '../../../checkers/faults/trigger.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Call } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import { defined } from '../../core/defined.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { burstCall, startStorm } from '../../facts/storm-conditions.ts';
import { pairsOf, upgradeEntry } from '../../facts/version-pair.ts';
import { appliedAmounts } from '../../nemesis/clock/clock-amounts.ts';
import type { FaultBand } from '../../nemesis/nemesis.ts';
import { faultBands } from '../../nemesis/registry.ts';
import { triggerTarget } from '../../nemesis/targets.ts';
import { faultSequence, followTimetable, type TimedCall } from '../../scenario/listed-steps.ts';
import type { Script, Stage } from '../../scenario/script.ts';

export interface FaultRecording {
  readonly nodes: readonly string[];
  /** As for `--nemesis`: their names, `upgrade` with its versions. */
  readonly faults: readonly string[];
  /** The run's seed, which also decides whatever a call leaves open. */
  readonly seed: number;
  /** The duration of the fault phase. */
  readonly lengthMs: number;
  /** In order of time. */
  readonly calls: readonly RecordedCall[];
  /**
   * Set for a saved finding, whose faults are as short as possible. Each function then only has to succeed once, at any
   * time.
   */
  readonly isFinding?: true;
  /** The faults could destroy what nodes wrote in their first start. */
  readonly firstStartLoss?: true;
  /** Scripted client operations that replace the workload's. */
  readonly operations?: readonly RecordedOperation[];
}

export interface RecordedOperation extends Call {
  /** Relative to the start of the fault phase. */
  readonly atMs: number;
  /** The client thread, which determines the node. */
  readonly thread: number;
}

export interface RecordedCall {
  /** Relative to the start of the fault phase. */
  readonly atMs: number;
  readonly tookMs: number;
  readonly f: string;
  readonly value?: Json;
  /** The call waits for it, from `atMs` on. */
  readonly trigger?: Trigger;
}

/** The calls that had an effect or were cut short, on the nodes that were chosen. */
export function faultRecording(plan: PlanSummary, history: History): FaultRecording {
  const calls: RecordedCall[] = [];
  let isMain = false;
  let [start, end, begun] = [0, 0, 0];
  for (let index = 0; index < history.length; index++) {
    const time = history.time(index);
    if (isMain) end = time;
    if (!history.isNemesis(index)) continue;
    const [f, value] = [history.f(index), history.value(index)];
    if (history.type(index) === 'invoke') {
      begun = time;
      if (f !== 'phase') continue;
      isMain = value === 'main';
      if (isMain) start = time;
    } else if (isMain && f !== 'phase') {
      const { status, evidence = {} } = parseFaultRecord(value) ?? {};
      const beginning = calls.findLastIndex((call) => (callBegunBy(call.f) ?? call.f) === f);
      const wasBegun = beginning !== -1 && calls[beginning]?.f !== f;
      const wasCutShort = evidence.unfinished === true || abandonedKills(evidence).length > 0;
      if (status === 'skipped' && !wasBegun && !wasCutShort) continue;
      // A call that has waited for rare code, a trigger or an election has to wait for it again.
      const asked = history.value(history.partner(index));
      const hasWaited =
        evidence.reached !== undefined || evidence.shape === 'leader-link' || asked === triggerTarget;
      const targets = hasWaited
        ? asked
        : (evidence.grudge ?? evidence.between ?? evidence.targets ?? evidence.conditions ?? evidence.burst);
      const how = defined({ program: evidence.program, force: evidence.force });
      const chosen = targets === undefined || Object.keys(how).length === 0 ? targets : { targets, ...how };
      // The beginning of a call in the background chooses its nodes.
      if (wasBegun && chosen !== undefined)
        calls[beginning] = { ...(calls[beginning] as RecordedCall), value: chosen };
      const call = { atMs: (begun - start) / nanosPerMs, tookMs: (time - begun) / nanosPerMs, f };
      const trigger = hasWaited ? undefined : (evidence.trigger ?? evidence.held);
      const values = clockValues(f, evidence) ?? [chosen];
      calls.push(
        ...values.map((each, i) => ({
          ...call,
          ...defined({ value: each, trigger: i === 0 ? trigger : undefined }),
        })),
      );
    }
  }
  return {
    nodes: plan.nodes,
    faults: nemesisValues(plan),
    ...(Object(plan.config).firstStartLoss === true && { firstStartLoss: true }),
    seed: plan.seed,
    lengthMs: Math.max(0, end - start) / nanosPerMs,
    calls,
  };
}

/** A clock fault keeps its amounts. Only a jump is split into one call for each, since other calls take time and would come in turn. */
function clockValues(f: string, evidence: Evidence): readonly Json[] | undefined {
  const amounts = appliedAmounts(evidence);
  return amounts.length === 1 || (amounts.length > 1 && f === 'bump-clock') ? amounts : undefined;
}

export function nemesisValues({ faults, upgrade }: Pick<PlanSummary, 'faults' | 'upgrade'>): string[] {
  return faults.flatMap(({ name }) =>
    name === 'upgrade' && upgrade !== undefined ? pairsOf(upgrade).map(upgradeEntry) : name,
  );
}

export function recordedBands({ faults }: Pick<FaultRecording, 'faults'>): readonly FaultBand[] {
  return faultBands([...new Set(faults.map(nameOf))]);
}

const nameOf = (word: string): string => word.replace(/:.*/s, '');

/** With recorded operations, the run makes the recorded calls and nothing else. */
export function recordedScript(recording: FaultRecording): Script {
  const { calls, operations } = recording;
  if (operations === undefined) return recordedSequence(recording);
  const faults = calls.map(({ tookMs: _tookMs, ...call }) => call);
  return { replaces: 'run', run: (stage) => followRecording(stage, [...faults, ...operations]) };
}

/** The recorded calls, with the recorded pauses between them. */
function recordedSequence({ calls, lengthMs }: FaultRecording): Script {
  const pauseUntil = (atMs: number, before: RecordedCall | undefined): number =>
    Math.max(0, before === undefined ? atMs : atMs - before.atMs - before.tookMs);
  const steps = calls.map(({ atMs, tookMs: _tookMs, ...call }, index) => ({
    pauseMs: pauseUntil(atMs, calls[index - 1]),
    ...call,
  }));
  return faultSequence(steps, pauseUntil(lengthMs, calls.at(-1)));
}

/** Calls delayed by more than this are skipped, which happens when their client's earlier calls got no reply. */
const lateMs = 1_000;

async function followRecording(stage: Stage, calls: readonly TimedCall[]): Promise<void> {
  const times = calls.map(({ atMs }) => atMs);
  const endMs = Math.max(0, ...times) + lateMs;
  await Promise.race([followTimetable(stage, calls), stage.sleep(endMs)]);
  stage.cancelSteps();
}

/** Each injection with its heals, in chronological order. */
export function recordedInjections({ faults, calls }: FaultRecording): readonly (readonly RecordedCall[])[] {
  const injections: RecordedCall[][] = [];
  const latest = new Map<string, RecordedCall[]>();
  const bands = recordedBands({ faults });
  for (const call of calls) {
    const f = callBegunBy(call.f) ?? call.f;
    const band = bands.find(({ from, to }) => from.includes(f) || to.includes(f));
    const open = band && latest.get(band.name);
    if (open !== undefined && (band?.to.includes(f) || callBegunBy(open.at(-1)?.f ?? '') === call.f)) {
      open.push(call);
      continue;
    }
    const injection = [call];
    injections.push(injection);
    if (band?.from.includes(f)) latest.set(band.name, injection);
  }
  return injections;
}

/** Keeps only these injections, with their original timing. */
export function withInjections(
  recording: FaultRecording,
  injections: readonly (readonly RecordedCall[])[],
): FaultRecording {
  const calls = injections.flat().sort((a, b) => a.atMs - b.atMs);
  const used = recordedBands(recording)
    .filter(({ from, to }) =>
      calls.some(({ f }) => [...from, ...to].includes(f === burstCall ? startStorm : (callBegunBy(f) ?? f))),
    )
    .map(({ name }) => name);
  return { ...recording, calls, faults: recording.faults.filter((word) => used.includes(nameOf(word))) };
}
