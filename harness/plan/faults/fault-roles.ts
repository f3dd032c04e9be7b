// Names the nodes of recorded faults by their role, because another run may have another leader. Pure.

import type { Json } from '../../../checkers/json.ts';
import { isJsonObject } from '../../../checkers/json.ts';
import { type FaultRecording, type RecordedCall, recordedBands } from './fault-recording.ts';

/** `leadersAt` returns the nodes that claimed leadership at a time in the fault phase, newest claim last. */
export function aimedAtRoles(
  recording: FaultRecording,
  leadersAt: (ms: number) => readonly string[],
): FaultRecording {
  const heals = new Set(recordedBands(recording).flatMap(({ to }) => to));
  let isCut = false;
  const aimed = ({ value, ...call }: RecordedCall): RecordedCall => {
    const wasCut = isCut;
    if (/^(start|stop)-partition$/.test(call.f)) isCut = call.f === 'start-partition';
    // A heal without targets applies to all nodes.
    if (heals.has(call.f)) return call;
    const leaders = leadersAt(call.atMs);
    // An isolated leader may still claim leadership. A partition targets the new leader, and other faults target both.
    const leader =
      isCut && isJsonObject(value) ? leaders.at(-1) : leaders.length === 1 ? leaders[0] : undefined;
    const role = leader === undefined ? undefined : roleOf(value, leader, recording.nodes);
    const next = role === 'leader' && wasCut ? 'each-leader' : role;
    return value === undefined ? call : { ...call, value: next ?? value };
  };
  return { ...recording, calls: recording.calls.map(aimed) };
}

/** The role keyword, such as `primaries`, that describes these targets or this partition; undefined if there is none. */
function roleOf(value: Json | undefined, leader: string, nodes: readonly string[]): Json | undefined {
  if (Array.isArray(value)) {
    if (value.length !== 1) return undefined;
    return value[0] === leader ? 'primaries' : 'follower';
  }
  if (!isJsonObject(value)) return undefined;
  if (value['program'] !== undefined) {
    const targets = roleOf(value['targets'], leader, nodes);
    return targets === undefined ? undefined : { program: value['program'], targets };
  }
  const isAlone = nodes.every((to) => {
    const from = nodes.filter((node) => node !== to && (to === leader || node === leader));
    const cut = value[to];
    if (!Array.isArray(cut)) return from.length === 0;
    return cut.length === from.length && from.every((node) => cut.includes(node));
  });
  return isAlone ? 'leader' : undefined;
}
