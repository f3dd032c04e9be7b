// The messages that a breach cannot depend on, because they are from long before it or between other nodes.

import type { Breach } from '../../../../checkers/raft/rule-names.ts';
import type { CheckedExecution } from './check-execution.ts';
import type { Execution } from './raft/cluster.ts';
import type { Position } from './raft/log.ts';
import type { Message, Packet, TraceEvent } from './raft/messages.ts';
import { type Damage, packetsOf } from './wire/damage.ts';

/** Longer than an election and a stall together. */
const marginTicks = 45;
const minLaterAppends = 16;

function evidenceOf({ execution, sightings }: CheckedExecution, { at, causes }: Breach): TraceEvent[] {
  const origins = new Set([at, ...causes].map((index) => sightings[index]?.origin));
  return execution.trace.filter((_, index) => origins.has(index));
}

export function packetsBetweenOthers(checked: CheckedExecution, breach: Breach): Packet[] {
  // A commit rests on what every follower has received and acknowledged, also from earlier leaders.
  if (breach.rule === 'commit-without-majority' || breach.rule === 'old-term-committed') return [];
  const involved = new Set([breach.node, ...evidenceOf(checked, breach).map(({ node }) => node)]);
  return packetsOf(checked.execution.trace).filter(
    ({ from, to }) => !involved.has(from) && !involved.has(to),
  );
}

/** A breach begins with its first cause, or when the entries that it concerns were first sent: any later message may carry them. */
export function packetsLongBefore(checked: CheckedExecution, breach: Breach): Packet[] {
  const { trace } = checked.execution;
  const evidence = evidenceOf(checked, breach);
  const indexes = evidence.map((event) =>
    event.kind === 'start' ? Infinity : indexNamedBy(event.packet.message),
  );
  const minIndex = Math.min(breach.index ?? Infinity, ...indexes);
  const beginning = trace.find((event) => evidence.includes(event) || carriesEntriesFrom(event, minIndex));
  const horizon = (beginning?.tick ?? 0) - marginTicks;
  const recentCalls = new Set(
    trace.flatMap((event) => (event.kind !== 'start' && event.tick >= horizon ? event.packet.call : [])),
  );
  return withoutLastWords(trace.filter(({ tick }) => tick < horizon)).filter(
    ({ call }) => !recentCalls.has(call),
  );
}

/** Only later messages show what an unreadable one did not hold. Nothing bounds the last ones between two nodes in a term, however old. */
function withoutLastWords(trace: readonly TraceEvent[]): Packet[] {
  const laterAppends = new Map<string, number>();
  return trace.toReversed().flatMap((event) => {
    if (event.kind === 'start') return [];
    const { from, to, message } = event.packet;
    const key = `${[from, to].sort().join(' ')} ${message.term}`;
    const count = laterAppends.get(key) ?? 0;
    if (event.kind === 'receive' && message.type === 'append' && message.prev.index > 0)
      laterAppends.set(key, count + 1);
    return event.kind === 'send' && count >= minLaterAppends ? event.packet : [];
  });
}

function indexNamedBy(message: Message): number {
  if ('request' in message) return indexNamedBy(message.request);
  if (message.type === 'append') return message.prev.index;
  return 'last' in message ? message.last.index : Infinity;
}

function carriesEntriesFrom(event: TraceEvent, minIndex: number): boolean {
  if (event.kind === 'start') return false;
  const { message } = event.packet;
  return message.type === 'append' && message.entries.some(({ index }) => index >= minIndex);
}

/** Whether some entry is in no readable append. It may have changed the members, so that two nodes are a majority ever after. */
export function mayHideSmallerMajority({ trace }: Execution, { packets }: Damage): boolean {
  if (new Set(trace.map(({ node }) => node)).size <= 3) return false;
  const key = ({ index, term }: Position): string => `${index} ${term}`;
  const named = new Set<string>();
  const read = new Set<string>();
  for (const packet of packetsOf(trace)) {
    if (packet.message.type !== 'append') continue;
    const { prev, entries } = packet.message;
    // The first entry may be one that the cluster was created with.
    for (const entry of prev.index > 1 ? [prev, ...entries] : entries) named.add(key(entry));
    if (!packets.has(packet)) for (const entry of entries) read.add(key(entry));
  }
  return named.size > read.size;
}
