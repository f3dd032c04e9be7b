// Names the nodes of recorded faults by their role, because another run may have another leader.

import type { Json } from '../../../checkers/json.ts';
import { isJsonObject, sameValue } from '../../../checkers/json.ts';
import type { Role } from '../../core/roles.ts';
import { type FaultRecording, type RecordedCall, recordedBands } from './fault-recording.ts';

/** `leadersAt` returns the nodes that claimed leadership at a time in the fault phase, newest claim last. */
export function aimedAtRoles(
  recording: FaultRecording,
  leadersAt: (ms: number) => readonly string[],
  roles: readonly Role[] = [],
): FaultRecording {
  const heals = new Set(recordedBands(recording).flatMap(({ to }) => to));
  let isCut = false;
  const aimed = ({ value, ...call }: RecordedCall): RecordedCall => {
    const wasCut = isCut;
    if (/^(start|stop)-partition$/.test(call.f)) isCut = call.f === 'start-partition';
    // A heal without targets applies to all nodes.
    if (heals.has(call.f)) return call;
    if (value === undefined) return call;
    const { targets, ...how } = isJsonObject(value) ? value : {};
    // Faults that destroy data give a word such as `follower` the same node each time.
    if (how['force'] === true) return { ...call, value };
    const hit = targets ?? value;
    const wordIn = (members: readonly string[]): string | undefined => {
      const leaders = leadersAt(call.atMs).filter((node) => members.includes(node));
      // An isolated leader may still claim leadership. A partition targets the new leader, and other faults target both.
      const leader = (isCut && isJsonObject(hit)) || leaders.length === 1 ? leaders.at(-1) : undefined;
      const word = leader === undefined ? undefined : targetWord(hit, leader, members);
      return word === 'leader' && wasCut ? 'each-leader' : word;
    };
    const target = roles.length > 1 ? targetInRole(roles, wordIn) : wordIn(recording.nodes);
    if (target === undefined) return { ...call, value };
    return { ...call, value: targets === undefined ? target : { ...how, targets: target } };
  };
  return { ...recording, calls: recording.calls.map(aimed) };
}

/** A node of another role cannot stand in for the one that was hit. */
function targetInRole(
  roles: readonly Role[],
  wordIn: (members: readonly string[]) => string | undefined,
): Json | undefined {
  for (const { name, nodes } of roles) {
    const target = nodes.length > 1 ? wordIn(nodes) : undefined;
    if (target !== undefined) return { role: name, target };
  }
  return undefined;
}

/** The keyword, such as `primaries`, that describes these targets or this partition among `nodes`; undefined if there is none. */
function targetWord(value: Json, leader: string, nodes: readonly string[]): string | undefined {
  if (Array.isArray(value)) {
    const followers = nodes.filter((node) => node !== leader);
    if (followers.length > 1 && sameValue(value, followers)) return 'followers';
    if (value.length !== 1 || !nodes.includes(value[0])) return undefined;
    return value[0] === leader ? 'primaries' : 'follower';
  }
  if (!isJsonObject(value)) return undefined;
  const isAlone = nodes.every((to) => {
    const from = nodes.filter((node) => node !== to && (to === leader || node === leader));
    const cut = value[to];
    if (!Array.isArray(cut)) return from.length === 0;
    return nodes.every((node) => cut.includes(node) === from.includes(node));
  });
  return isAlone ? 'leader' : undefined;
}
