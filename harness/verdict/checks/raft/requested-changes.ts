// Reads from a history when the `membership` fault was changing the members, and with what result.

import { type FaultCall, hadBegun } from '../../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../../checkers/history/history.ts';
import type { RequestedChange } from '../../../../checkers/raft/members/requested-change.ts';
import type { NodeName } from '../../../core/environment.ts';
import { noneRemoved } from '../../../facts/membership-calls.ts';

/** `calls` are that fault's. A request whose outcome is unknown may take effect until a grow has restored the cluster. */
export function requestedChangesOf(
  history: History,
  calls: readonly FaultCall[],
  nodes: readonly NodeName[],
): readonly RequestedChange[] {
  const changes: RequestedChange[] = [];
  let open: FaultCall[] = [];
  for (const call of calls) {
    const { status, reason, evidence } = call.outcome;
    const isIdle = reason === noneRemoved;
    if (!isIdle && mayHaveActed(history, call)) open.push(call);
    const members = status === 'applied' ? membersAfter(call) : undefined;
    const [first] = open;
    const isSettled = isIdle || (members !== undefined && (call.f === 'grow' || call === first));
    if (first === undefined || !isSettled) continue;
    changes.push({
      from: history.time(first.index),
      targets: leaversOf(open),
      end: {
        time: history.time(call.completion),
        rejoined: evidence.rejoined ?? [],
        ...(members && { members }),
      },
    });
    open = [];
  }
  const [first] = open;
  if (first === undefined) return changes;
  // A removal that has failed does not name its node.
  const areNamed = open.every((call) => call.f === 'grow' || targetsOf(call).length > 0);
  return [
    ...changes,
    { from: history.time(first.index), targets: areNamed ? open.flatMap(targetsOf) : nodes },
  ];
}

/** A grow names the nodes that had really left, whereas an isolated leader is asked to remove more. One that fails may name none. */
function leaversOf(calls: readonly FaultCall[]): readonly NodeName[] {
  const grows = calls.filter(({ f }) => f === 'grow');
  const isExact = grows.length > 0 && grows.every(({ outcome }) => outcome.status === 'applied');
  return (isExact ? grows : calls).flatMap(targetsOf);
}

/** A call that was skipped and lists the voters found none that it could remove. */
function mayHaveActed(history: History, call: FaultCall): boolean {
  if (call.outcome.status === 'applied' || targetsOf(call).length > 0) return true;
  return membersAfter(call) === undefined && hadBegun(history, call);
}

function targetsOf({ outcome }: FaultCall): readonly NodeName[] {
  return outcome.evidence.targets ?? [];
}

function membersAfter({ outcome: { evidence } }: FaultCall): readonly NodeName[] | undefined {
  return Array.isArray(evidence.voters) ? evidence.voters.map(String) : undefined;
}
