// The parts of a run that `why` varies. An exact run gets each variation as a test config, and any other as a fault recording.

import { phases } from '../../../checkers/faults/fault-spans.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { withStrikes } from '../../nemesis/registry.ts';
import { type SavedConfig, without, withoutFailFast } from '../../plan/config/saved-config.ts';
import {
  type FaultRecording,
  faultRecording,
  nemesisValues,
  type RecordedCall,
  recordedInjections,
  withInjections,
} from '../../plan/faults/fault-recording.ts';
import { actualEndMs, dueEndMs } from '../../plan/faults/main-end.ts';
import {
  endingAt,
  fromTime,
  invokedFaultCalls,
  timed,
  withFaultCalls,
} from '../../plan/faults/variations.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';

/** The call that injects a fault, followed by those that heal it. */
export type Injection = readonly RecordedCall[];

/** In the same time as the schedule. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Times are milliseconds: in the history for an exact run, and otherwise from the start of the main phase. */
export interface Schedule {
  readonly injections: readonly Injection[];
  /** The end of the main phase. Recovery and final reads follow. */
  readonly endMs: number;
  readonly stopClients: readonly string[];
  readonly stopKeys: readonly string[];
  readonly reseed: readonly string[];
  /** One client per node, at a lower rate. */
  readonly hasFewerClients?: true;
  /** Replaces the workload and the phases, and has the injections at times of its own. */
  readonly script?: FaultRecording;
}

/** Time to leave after the violation in a changed run, which may show it later. */
export const slackMs = 1_000;

/** Shortening faults below this would save less time than the extra tries take. */
const shortFaultMs = 2_000;

/** The resolution of timers in the built-in register's simulator. */
const nanosPerUs = 1_000;

export function startOf([first]: Injection): number {
  return first?.atMs ?? 0;
}

/** The last call that heals it, if there is one. */
export function findHeal(injection: Injection): RecordedCall | undefined {
  return injection.slice(1).at(-1);
}

/** A recording may have heals after its end, which a schedule would leave out. */
export function toSchedule(recording: FaultRecording): Schedule {
  const endMs = Math.max(recording.lengthMs, ...recording.calls.map(({ atMs }) => atMs + 1));
  return { injections: recordedInjections(recording), endMs, stopClients: [], stopKeys: [], reseed: [] };
}

/** `whole` is the recording from which the schedule was derived. */
export function toRecording({ injections, endMs }: Schedule, whole: FaultRecording): FaultRecording {
  return { ...withInjections(whole, injections), lengthMs: endMs };
}

/** The schedule that repeats the run. */
export function scheduleOf(run: TestRun, config: SavedConfig, { environment, script }: TestPlan): Schedule {
  const calls = invokedFaultCalls(run.history, environment.simulatesController ? nanosPerMs : nanosPerUs);
  const { stopClients = [], stopKeys = [], reseed = [] } = config;
  // Recorded faults end the main phase themselves.
  const endMs = config.faults === undefined ? undefined : phaseStartMs(run, 'recovery');
  return {
    injections: recordedInjections({ ...faultRecording(run.plan, run.history), calls }),
    // A list of calls with waits outlasts the time limit.
    endMs:
      endMs ??
      (script === undefined || script.replaces === 'timed faults'
        ? dueEndMs(run.plan, config, run.history)
        : actualEndMs(run.plan, run.history)),
    stopClients,
    stopKeys,
    reseed,
  };
}

function phaseStartMs({ history }: TestRun, phase: string): number | undefined {
  const time = phases(history).find(({ name }) => name === phase)?.time;
  return time === undefined ? undefined : time / nanosPerMs;
}

/** Spells out the settings that default to a share of the time limit or come from `--faults`, so that a schedule changes nothing else. */
export function pinnedConfig(config: SavedConfig, plan: TestPlan): SavedConfig {
  const faults = nemesisValues(plan.summary);
  return {
    ...without(config, 'faults', 'faultCalls', 'stopClients', 'stopKeys', 'reseed'),
    ...(config.faults !== undefined && {
      nemesis: faults.length === 0 ? ['none'] : faults,
      nodes: plan.summary.nodes,
    }),
    // A storm that is named alone brings its own faults, but a list of calls does not.
    ...(config.faults === undefined && config.nemesis && { nemesis: withStrikes(config.nemesis) }),
    ...(plan.faults.length > 0 && !plan.intervalGrows && { nemesisIntervalMs: plan.nemesisIntervalMs }),
    warmUpMs: plan.warmUpMs,
  };
}

/** `pinned` comes from {@link pinnedConfig}. A script is not a part of the config, because it needs a file. */
export function configOf(pinned: SavedConfig, schedule: Schedule): SavedConfig {
  const { injections, endMs, stopClients, stopKeys, reseed } = schedule;
  const reseeds = reseed.length > 0 && { reseed };
  if (schedule.script !== undefined)
    return { ...without(withoutFailFast(pinned), 'nemesis', 'timeLimitMs'), ...reseeds };
  const calls = injections.flat().toSorted((a, b) => a.atMs - b.atMs);
  const warmUpMs = Math.min(pinned.warmUpMs ?? 0, Math.max(0, Math.ceil(endMs) - 1));
  return {
    ...endingAt(withFaultCalls({ ...pinned, warmUpMs }, calls), endMs),
    ...(stopClients.length > 0 && { stopClients }),
    ...(stopKeys.length > 0 && { stopKeys }),
    ...reseeds,
  };
}

/** Ends the main phase at this time, unless it ends earlier. The recovery phase heals the faults that are still active. */
export function cutAt(schedule: Schedule, ms: number): Schedule {
  const endMs = Math.min(schedule.endMs, Math.ceil(ms));
  const injections = schedule.injections
    .map((calls) => calls.filter(({ atMs }) => atMs < endMs))
    .filter((calls) => calls.length > 0);
  return { ...schedule, endMs, injections };
}

/** Halves the time for which each fault is held. Undefined if all of them are short already. */
export function withShorterFaults(schedule: Schedule): Schedule | undefined {
  const { injections, endMs } = schedule;
  const heldMs = (injection: Injection): number =>
    (findHeal(injection)?.atMs ?? endMs) - endOf(injection.slice(0, 1));
  if (injections.every((injection) => heldMs(injection) <= shortFaultMs)) return undefined;
  const shorter = injections.map((injection) => {
    const struckMs = endOf(injection.slice(0, 1));
    return injection.map((call, index) =>
      index === 0 ? call : { ...call, atMs: (struckMs + call.atMs) / 2 },
    );
  });
  // A fault without a heal lasts until the end.
  const restShare = injections.every(findHeal) ? 1 : 0.5;
  const restMs = Math.max(1, restShare * (endMs - endOf(injections.flat())));
  return { ...schedule, injections: shorter, endMs: endOf(shorter.flat()) + restMs };
}

/** When the last of the calls completes. */
export function endOf(calls: readonly RecordedCall[]): number {
  return calls.reduce((ms, { atMs, tookMs }) => Math.max(ms, atMs + tookMs), 0);
}

/** A schedule that is unchanged up to `atMs`, and uses fresh randomness from then on. */
export function reseededAt(schedule: Schedule, atMs: number, seed: number): Schedule {
  const earlier = timed('reseed', schedule.reseed).filter(([, ms]) => ms < Math.floor(atMs));
  return { ...schedule, reseed: [...earlier.map(([old, ms]) => fromTime(old, ms)), fromTime(seed, atMs)] };
}
