// Compresses a fault recording, by ending it early or by removing idle time.

import type { FaultRecording } from './fault-recording.ts';
import { recordedInjections, withInjections } from './fault-recording.ts';

/** Between two faults, and before the first one. */
const calmMs = 1_000;
/** After the last call, for its effects. */
const restMs = 2_000;

/** The faults that began before this moment, and nothing after it. */
export function recordedUntil(recording: FaultRecording, endMs: number): FaultRecording {
  const begun = recordedInjections(recording).filter(([first]) => (first?.atMs ?? 0) <= endMs);
  return { ...withInjections(recording, begun), lengthMs: Math.min(recording.lengthMs, endMs + calmMs) };
}

export function withoutIdleTime(recording: FaultRecording): FaultRecording {
  const injections = recordedInjections(recording);
  const opened = new Set(injections.flatMap(([first]) => first ?? []));
  const closed = new Set(injections.flatMap((calls) => (calls.length > 1 ? (calls.at(-1) ?? []) : [])));
  let [open, ended, shift] = [0, 0, 0];
  const calls = recording.calls.map((call) => {
    if (open === 0) shift += Math.max(0, call.atMs - ended - calmMs);
    ended = call.atMs + call.tookMs;
    if (opened.has(call)) open++;
    if (closed.has(call)) open--;
    return { ...call, atMs: call.atMs - shift };
  });
  const rest = Math.min(Math.max(0, recording.lengthMs - ended), open === 0 ? restMs : Infinity);
  return { ...recording, calls, lengthMs: ended - shift + rest };
}
