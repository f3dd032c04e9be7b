// Finds fewer and shorter faults that still lead to the violation, from the one that was in force longest meanwhile to all of them.

import { type FaultRecording, recordedInjections, withInjections } from '../../plan/fault-recording.ts';
import { withoutIdleTime, withShorterFaults } from '../../plan/shorter-recording.ts';
import { ddmin } from '../fuzz/shrink/ddmin.ts';

/** Whether the violation came back with these faults. */
export type Shows = (recording: FaultRecording, what: string) => Promise<boolean>;

/** Shorter ones would save less time than it takes to try them. */
const shortMs = 2_000;

/** Since the start of the phase with faults. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
}

/** `violation`: from its first to its last operation. Undefined if it does not come back. */
export async function shrinkFaults(
  recording: FaultRecording,
  violation: Span,
  shows: Shows,
): Promise<FaultRecording | undefined> {
  const overlapMs = ([first, ...repairs]: Injection): number =>
    Math.min(repairs.at(-1)?.atMs ?? Infinity, violation.toMs) - Math.max(first?.atMs ?? 0, violation.fromMs);
  const all: readonly Injection[] = recordedInjections(recording).toSorted(
    (a, b) => overlapMs(b) - overlapMs(a),
  );
  const few = (injections: readonly Injection[]): FaultRecording =>
    withoutIdleTime(withInjections(recording, injections));
  const tried = new Map<string, Promise<boolean>>();
  const fails = (injections: readonly Injection[]): Promise<boolean> => {
    const name = injections.map((injection) => all.indexOf(injection)).join();
    const result = tried.get(name) ?? shows(few(injections), countText(injections.length));
    tried.set(name, result);
    return result;
  };
  let likely = all.slice(0, 1);
  while (!(await fails(likely))) {
    if (likely.length === all.length) return undefined;
    likely = all.slice(0, 2 * likely.length);
  }
  const found = await ddmin(likely, fails);
  return shorterFaults(few(found), shows);
}

type Injection = ReturnType<typeof recordedInjections>[number];

function countText(faults: number): string {
  return faults === 0 ? 'no fault' : `${faults} fault${faults === 1 ? '' : 's'}`;
}

async function shorterFaults(recording: FaultRecording, shows: Shows): Promise<FaultRecording> {
  let best = recording;
  for (let shorter = withShorterFaults(best, 0.5); ; shorter = withShorterFaults(best, 0.5)) {
    if (longestFaultMs(best) <= shortMs || !(await shows(shorter, 'shorter faults'))) return best;
    best = shorter;
  }
}

function longestFaultMs(recording: FaultRecording): number {
  const held = recordedInjections(recording).map(([first, ...repairs]) => {
    const end = repairs.at(-1)?.atMs ?? recording.lengthMs;
    return first === undefined ? 0 : end - first.atMs - first.tookMs;
  });
  return Math.max(0, ...held);
}
