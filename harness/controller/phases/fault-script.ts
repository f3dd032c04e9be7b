// The steps of the nemesis's script.

import type { recheckMark } from '../../../checkers/actions/steps.ts';
import type { finalTimeoutMark } from '../../../checkers/faults/final-timeout.ts';
import { adds } from '../../facts/additions.ts';
import { startSearch } from '../../facts/large-values/size-search.ts';
import { type OpGenerator, pipe, type Wrapper } from '../../generator/generator.ts';
import { markedAs } from '../../generator/marks.ts';
import { phases } from '../../generator/order.ts';
import { any, during } from '../../generator/parallel.ts';
import { none, repeat } from '../../generator/sources.ts';
import { onNemesis } from '../../generator/threads.ts';
import { sleep } from '../../generator/timing.ts';
import { awaitingWrites, type WaitOptions } from '../../nemesis/await-write.ts';
import type { Fault } from '../../nemesis/nemesis.ts';
import { outageSchedule } from '../../nemesis/outages.ts';
import { recoveringOnStall } from './end-on-stall.ts';
import { awaitingEachFault } from './late-faults.ts';
import { withOvertime } from './overtime.ts';
import type { ScheduleOptions } from './schedule-options.ts';

export type Phase = 'warm-up' | 'main' | 'recovery' | 'final';

/** Phases are recorded in the history, so that it can be checked without the plan. */
export function begin(phase: Phase | typeof finalTimeoutMark | typeof recheckMark): OpGenerator {
  return repeat({ f: 'phase', value: phase }, 1);
}

/** It comes on top of the time limit. */
export function firstFailover({ faults, failoverTimeoutMs = 0 }: ScheduleOptions): OpGenerator {
  const failover = faults.find((fault) => fault.failover)?.failover;
  if (failover === undefined || failoverTimeoutMs === 0) return none;
  const companions = faults.flatMap((fault) => fault.accompany?.('failover') ?? []);
  return pipe(failover(failoverTimeoutMs, companions), markedAs('failover'));
}

/** The main phase. Only a script may use the clients' threads. */
export function mainPhase(test: ScheduleOptions): OpGenerator {
  const { executor } = test;
  if (executor === undefined) return onNemesis(injectFaults(test));
  if (executor.replaces === 'some faults') return during(executor.generator, onNemesis(otherFaults(test)));
  if (executor.replaces === 'timed faults') return during(sleep(mainLengthMs(test)), executor.generator);
  return executor.generator;
}

export function mainLengthMs(
  test: Pick<ScheduleOptions, 'timeLimitMs' | 'warmUpMs' | 'addedWarmUpMs'>,
): number {
  return Math.max(0, test.timeLimitMs + (test.addedWarmUpMs ?? 0) - test.warmUpMs);
}

function injectFaults(test: ScheduleOptions): OpGenerator {
  const awaited = adds(test, 'late-faults') ? test.faults.map(({ band }) => band) : [];
  return during(awaitingEachFault(awaited, mainLengthMs(test)), randomFaults(test));
}

function otherFaults(test: ScheduleOptions): OpGenerator {
  const faults = test.faults.filter(({ name }) => !findTakeover(test)?.faults.includes(name));
  return randomFaults({ ...test, faults });
}

export function findTakeover({ faults }: Pick<ScheduleOptions, 'faults'>): Fault['takeover'] {
  return faults.find((fault) => fault.takeover)?.takeover;
}

function randomFaults({ faults, outages }: ScheduleOptions): OpGenerator {
  if (outages !== undefined) return outageSchedule(faults, outages);
  const own = any(...faults.map((fault) => fault.generator));
  return pipe(own, ...faults.flatMap((fault) => fault.accompany?.('random faults') ?? []));
}

export function healing({ faults }: ScheduleOptions): readonly OpGenerator[] {
  return [
    ...faults.flatMap((fault) => fault.finish ?? []),
    begin('recovery'),
    ...faults.map((fault) => fault.recovery),
    repeat({ f: 'await-leader' }, 1),
  ];
}

/** A closing lap that is sure to follow is the last part of this time. */
export function calm({ calmMs, lap, isStalled }: ScheduleOptions): OpGenerator {
  return sleep(lap === undefined || isStalled !== undefined ? calmMs : Math.max(0, calmMs - lap.lengthMs));
}

export function writeWaitOf(test: Omit<ScheduleOptions, 'faults' | 'stream'>): WaitOptions {
  const { required, progressCalls: writes = required } = test.workload;
  const sizeSearch = adds(test, 'size-search') ? startSearch(test) : undefined;
  return { nodes: test.nodes, writes, timeoutMs: test.overtimeMs ?? 0, sizeSearch };
}

/** The wrappers that hold the script back until the clients' calls succeed. */
export function waitingForStore(test: ScheduleOptions): readonly Wrapper[] {
  const { faults, failoverTimeoutMs = 0, overtimeMs: timeoutMs = 0, recoveryTimeoutMs = 0 } = test;
  const { required, progressCalls: writes = required, firstSuccessTimeoutMs = 0 } = test.workload;
  const waits: Wrapper[] = [];
  if (failoverTimeoutMs > 0) waits.push(awaitingWrites(writeWaitOf(test)));
  if (timeoutMs > 0 || firstSuccessTimeoutMs > 0)
    waits.push(withOvertime({ maxMs: timeoutMs, firstSuccessTimeoutMs, required, writes }));
  if (test.endsOnStall) {
    const stall = { bands: faults.map(({ band }) => band), writes, timeoutMs, recoveryTimeoutMs };
    waits.push(recoveringOnStall(stall, onNemesis(phases(...healing(test)))));
  }
  return waits;
}
