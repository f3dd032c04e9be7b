// Finds fewer and shorter faults that still reproduce the violation. Starts with the fault that overlaps it most, and adds
// more as needed.

import {
  type FaultRecording,
  recordedInjections,
  withInjections,
} from '../../plan/faults/fault-recording.ts';
import { withoutIdleTime, withShorterFaults } from '../../plan/faults/shorter-recording.ts';
import { ddmin } from '../runner/ddmin.ts';
import { faultCountText } from './fault-count.ts';

/** Whether these faults reproduce the violation. */
export type Shows = (recording: FaultRecording, what: string) => Promise<boolean>;

/** Shortening faults below this would save less time than the extra tries take. */
const shortMs = 2_000;

/** Relative to the start of the fault phase. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/** `violation` spans the counterexample's operations. Returns undefined if it does not reproduce. */
export async function shrinkFaults(
  recording: FaultRecording,
  violation: Span,
  shows: Shows,
): Promise<FaultRecording | undefined> {
  const needed = await neededFaults(recording, (some, what) => shows(withoutIdleTime(some), what), violation);
  return needed && shorterFaults(withoutIdleTime(needed), shows);
}

/**
 * The first step of `why`, and all of `test --shrink`: removes faults by delta debugging, without changing the timing of
 * the rest. Given the violation's span, it starts with the faults that overlap it most; otherwise it starts with all of
 * them. Returns undefined if the violation does not reproduce.
 */
export async function neededFaults(
  recording: FaultRecording,
  shows: Shows,
  violation?: Span,
): Promise<FaultRecording | undefined> {
  const injections = recordedInjections(recording);
  const all: readonly Injection[] =
    violation === undefined
      ? injections
      : injections.toSorted((a, b) => overlapMs(b, violation) - overlapMs(a, violation));
  const tried = new Map<string, Promise<boolean>>();
  const fails = (some: readonly Injection[]): Promise<boolean> => {
    const name = some.map((injection) => all.indexOf(injection)).join();
    const result = tried.get(name) ?? shows(withInjections(recording, some), faultCountText(some));
    tried.set(name, result);
    return result;
  };
  let likely = violation === undefined ? all : all.slice(0, 1);
  while (!(await fails(likely))) {
    if (likely.length === all.length) return undefined;
    likely = all.slice(0, 2 * likely.length);
  }
  return withInjections(recording, await ddmin(likely, fails));
}

function overlapMs([first, ...heals]: Injection, { fromMs, toMs }: Span): number {
  return Math.min(heals.at(-1)?.atMs ?? Infinity, toMs) - Math.max(first?.atMs ?? 0, fromMs);
}

type Injection = ReturnType<typeof recordedInjections>[number];

async function shorterFaults(recording: FaultRecording, shows: Shows): Promise<FaultRecording> {
  let best = recording;
  for (let shorter = withShorterFaults(best, 0.5); ; shorter = withShorterFaults(best, 0.5)) {
    if (longestFaultMs(best) <= shortMs || !(await shows(shorter, 'shorter faults'))) return best;
    best = shorter;
  }
}

function longestFaultMs(recording: FaultRecording): number {
  const held = recordedInjections(recording).map(([first, ...heals]) => {
    const end = heals.at(-1)?.atMs ?? recording.lengthMs;
    return first === undefined ? 0 : end - first.atMs - first.tookMs;
  });
  return Math.max(0, ...held);
}
