// A run's phases: warm-up, faults, heal, recovery and final reads. Clients keep working throughout, so damage from one
// phase can be observed in the next.

import { recheckMark } from '../../checkers/actions/steps.ts';
import { finalTimeoutMark } from '../../checkers/faults/final-timeout.ts';
import { type NodeName } from '../core/environment.ts';
import type { Stream } from '../core/random.ts';
import { awaitingWrites } from './await-write.ts';
import { endingIfSilent, recoveringOnStall } from './end-on-stall.ts';
import { type OpGenerator, pipe, type Wrapper } from './generator/generator.ts';
import { concat, informed, phases } from './generator/order.ts';
import { any, during } from './generator/parallel.ts';
import { none, repeat } from './generator/sources.ts';
import { onClients, onNemesis } from './generator/threads.ts';
import { delay, sleep, stagger, timeLimit } from './generator/timing.ts';
import { withLastLook } from './last-look.ts';
import { backingOff } from './liveness/back-off.ts';
import { closingLaps, inLaps, type LapSize } from './liveness/laps.ts';
import type { Fault } from './nemesis/nemesis.ts';
import { type OutageOptions, outageSchedule, quietDuringOutages } from './nemesis/outages.ts';
import { withOvertime } from './overtime.ts';
import type { Workload } from './workload.ts';

/** Phases are marked in the history, so that it can be checked without the plan. */
export type Phase = 'warm-up' | 'main' | 'recovery' | 'final';

export interface ScheduleOptions {
  readonly workload: Workload;
  readonly nodes: readonly NodeName[];
  readonly faults: readonly Fault[];
  /**
   * The nemesis's calls for the main phase, which lasts until they end. By default, each fault follows its own random
   * schedule.
   */
  readonly schedule?: OpGenerator;
  /** The nemesis's calls in place of the faults' random schedules. The main phase still ends at the time limit. */
  readonly faultCalls?: OpGenerator;
  /** If set, faults take turns, and clients slow down during each. */
  readonly outages?: OutageOptions | undefined;
  /** Operations per second of all clients together. */
  readonly rate: number;
  /** The length of the warm-up and the faults together. The other phases come after it. */
  readonly timeLimitMs: number;
  readonly warmUpMs: number;
  /** The part of the warm-up that does not count toward the time limit. */
  readonly addedWarmUpMs?: number;
  readonly calmMs: number;
  readonly finalMs: number;
  readonly overtimeMs?: number;
  /** The run is a campaign's trial, and makes no final calls to a store that is down. */
  readonly stopOnCrash?: boolean | undefined;
  /** The rest of `schedule` is left out if the store stalls. */
  readonly endsOnStall?: true;
  /** If positive, a failover comes before the faults' own schedules. */
  readonly failoverTimeoutMs?: number;
  /** Absent: the run has no laps. */
  readonly lap?: LapSize | undefined;
  /** If set, the run has no lap in its warm-up, and closing laps only if this holds after the last heal. */
  readonly isStalled?: (() => boolean) | undefined;
  /** How much longer than `finalMs` the final phase may take. Known once all faults are healed. */
  readonly extraMs?: () => number;
  /** The key on which --fail-fast has found a missed write, once it has. */
  readonly doubtedKey?: (() => string | undefined) | undefined;
  readonly stream: Stream;
  /** Holds back client calls. It receives all events. */
  readonly restraint?: Wrapper;
}

/** The time in which a deposed leader that is connected again learns of its successor, and gets its writes. */
const stepDownMs = 2_000;

export function runPhases(options: ScheduleOptions): OpGenerator {
  const {
    workload,
    faults,
    timeLimitMs,
    warmUpMs,
    addedWarmUpMs = 0,
    calmMs,
    lap,
    isStalled,
    outages,
  } = options;
  const mainMs = Math.max(0, timeLimitMs + addedWarmUpMs - warmUpMs);
  const script = phases(
    mark('warm-up'),
    sleep(warmUpMs),
    mark('main'),
    options.schedule ?? faultsFor(mainMs, options),
    ...healing(faults),
    // The first closing lap is the last part of the calm time.
    sleep(lap === undefined || isStalled !== undefined ? calmMs : Math.max(0, calmMs - lap.lengthMs)),
  );
  const paced = stagger(1000 / options.rate, options.stream.fork('stagger'));
  const traffic = (calls: OpGenerator): OpGenerator =>
    pipe(
      calls,
      onClients,
      lap === undefined
        ? paced
        : inLaps(lap, paced, isStalled ? undefined : Math.max(0, warmUpMs - lap.lengthMs)),
      outages === undefined ? (same) => same : quietDuringOutages(faults.map(({ band }) => band)),
      options.restraint ?? ((same) => same),
      lap === undefined ? (same) => same : backingOff,
    );
  const laps: OpGenerator = {
    next: (context) =>
      (lap === undefined || isStalled?.() === false ? none : onNemesis(closingLaps)).next(context),
    update: () => laps,
  };
  const main = concat(pipe(script, onNemesis, waitsOf(options), overtimeOf(options), stallOf(options)), laps);
  const work = phases(during(main, traffic(workload.generator)), pipe(mark('final'), onNemesis));
  const lateLap = workload.lapGenerator && during(laps, traffic(workload.lapGenerator));
  const all = pipe(withEnding(work, lateLap, options), lastLookOf(options));
  return withClosing(all, options);
}

function withClosing(earlier: OpGenerator, { workload, rate, finalMs }: ScheduleOptions): OpGenerator {
  const { readBack, closingGenerator = readBack && pipe(readBack, delay(1000 / rate), timeLimit(finalMs)) } =
    workload;
  return closingGenerator === undefined ? earlier : informed(earlier, onClients(closingGenerator));
}

function healing(faults: readonly Fault[]): readonly OpGenerator[] {
  return [
    ...faults.flatMap((fault) => fault.finish ?? []),
    mark('recovery'),
    ...faults.map((fault) => fault.recovery),
    repeat({ f: 'await-leader' }, 1),
  ];
}

function lastLookOf({ doubtedKey, faults, workload: { finalReadsOf } }: ScheduleOptions): Wrapper {
  if (doubtedKey === undefined || finalReadsOf === undefined) return (same) => same;
  const heal = onNemesis(phases(...healing(faults), sleep(stepDownMs), mark('final')));
  return withLastLook(doubtedKey, (keys) => phases(heal, onClients(phases(...keys.map(finalReadsOf)))));
}

function withEnding(
  work: OpGenerator,
  lateLap: OpGenerator | undefined,
  { workload, finalMs, extraMs, stopOnCrash }: ScheduleOptions,
): OpGenerator {
  const { finalGenerator = none, finalTimeLimit = timeLimit, recheck } = workload;
  const timedOut = pipe(mark(finalTimeoutMark), onNemesis);
  const limited = (calls: OpGenerator): OpGenerator =>
    pipe(
      calls,
      onClients,
      finalTimeLimit(() => finalMs + (extraMs?.() ?? 0), timedOut),
    );
  let all = (workload.finalSeesAll === true ? informed : phases)(work, limited(finalGenerator));
  if (recheck !== undefined) {
    const quiet = phases(all, sleep(recheck.quietTimeMs), pipe(mark(recheckMark), onNemesis));
    all = informed(quiet, limited(recheck.generator));
    if (lateLap !== undefined) all = informed(all, lateLap);
  }
  return stopOnCrash === true ? endingIfSilent(all) : all;
}

/** The first failover comes on top of the time. */
function faultsFor(
  lengthMs: number,
  { faults, faultCalls, outages, failoverTimeoutMs = 0 }: ScheduleOptions,
): OpGenerator {
  if (faultCalls !== undefined) return during(sleep(lengthMs), faultCalls);
  const calls =
    outages === undefined ? any(...faults.map((fault) => fault.generator)) : outageSchedule(faults, outages);
  const random = during(sleep(lengthMs), calls);
  const failover = failoverTimeoutMs > 0 && faults.find((fault) => fault.failover)?.failover;
  return failover ? phases(failover(failoverTimeoutMs), random) : random;
}

function waitsOf({
  schedule,
  failoverTimeoutMs = 0,
  overtimeMs = 0,
  workload,
  nodes,
}: ScheduleOptions): Wrapper {
  if (schedule === undefined && failoverTimeoutMs === 0) return (same) => same;
  return awaitingWrites({
    nodes,
    writes: workload.progressCalls ?? workload.required,
    timeoutMs: overtimeMs,
  });
}

function stallOf({ endsOnStall, faults, overtimeMs: timeoutMs = 0, workload }: ScheduleOptions): Wrapper {
  if (endsOnStall === undefined) return (same) => same;
  const writes = workload.progressCalls ?? workload.required;
  const recovery = onNemesis(phases(...healing(faults)));
  return recoveringOnStall({ bands: faults.map(({ band }) => band), writes, timeoutMs }, recovery);
}

function overtimeOf({
  overtimeMs: maxMs = 0,
  workload: { required, progressCalls, firstSuccessTimeoutMs = 0 },
}: ScheduleOptions): Wrapper {
  if (maxMs === 0 && firstSuccessTimeoutMs === 0) return (same) => same;
  return withOvertime({ maxMs, firstSuccessTimeoutMs, required, writes: progressCalls ?? required });
}

function mark(phase: Phase | typeof finalTimeoutMark | typeof recheckMark): OpGenerator {
  return repeat({ f: 'phase', value: phase }, 1);
}
