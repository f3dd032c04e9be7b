// The only place where the model calls the checker.

import { checkRaft, type Suspicion } from '../../../../checkers/raft/check-raft.ts';
import { VoteShapes } from '../../../../checkers/raft/dialect/vote-shapes.ts';
import type { RaftEvent, RaftMessage } from '../../../../checkers/raft/events.ts';
import type { RequestedChange } from '../../../../checkers/raft/members/requested-change.ts';
import type { RaftOverview } from '../../../../checkers/raft/overview/overview.ts';
import { recognize } from '../../../../checkers/raft/reading/recognize.ts';
import type { Breach } from '../../../../checkers/raft/rule-names.ts';
import type { Execution } from './raft/cluster.ts';
import type { Damage } from './wire/damage.ts';
import type { Encoded } from './wire/encode.ts';
import { type Frame, fileLine, observe, type Sighting } from './wire/observe.ts';
import type { Spelling } from './wire/spellings.ts';

export interface CheckedExecution {
  readonly execution: Execution;
  readonly spelling: Spelling;
  readonly damage: Damage | undefined;
  readonly sightings: readonly Sighting[];
  /** One for each sighting. */
  readonly events: readonly RaftEvent[];
  readonly breaches: readonly Breach[];
  readonly suspicions: readonly Suspicion[];
  readonly overview: RaftOverview;
}

const tickNs = 10_000_000;

export function checkExecution(execution: Execution, spelling: Spelling, damage?: Damage): CheckedExecution {
  const sightings = observe(execution, spelling, damage);
  const events = eventsOf(sightings, spelling);
  const {
    breaches,
    suspicions = [],
    overview,
  } = checkRaft(
    { source: spelling.view === 'network' ? 'network' : 'files', events },
    {
      stateLostAt: new Map(),
      requestedChanges: execution.requestedChanges.map(inNanoseconds),
      firstFaultAt: 0,
      commitSamples: [],
    },
  );
  return { execution, spelling, damage, sightings, events, breaches, suspicions, overview };
}

/** As in a recording of a version that compared no shapes. */
export function withoutShape(event: RaftEvent): RaftEvent {
  if (event.kind === 'start' || !('hasSoleShape' in event.message)) return event;
  const { hasSoleShape: _, ...message } = event.message;
  return { ...event, message };
}

function eventsOf(sightings: readonly Sighting[], spelling: Spelling): RaftEvent[] {
  const sends = new Map<Frame, { message: RaftMessage; sentAs: number }>();
  const shapes = new VoteShapes();
  return sightings.map((sighting, index): RaftEvent => {
    const { node } = sighting;
    const time = sighting.tick * tickNs;
    if (sighting.kind === 'start') return { kind: 'start', time, node };
    const { kind, frame } = sighting;
    const { content, connection } = frame;
    const peer = kind === 'send' ? frame.to : frame.from;
    if (spelling.view !== 'network') {
      const line = content && { ...content, json: fileLine(content.json, kind, peer, spelling) };
      return { kind, time, node, peer, message: read(line) };
    }
    const channel = connection !== undefined && { channel: connection };
    const send = sends.get(frame);
    if (send !== undefined) return { kind, time, node, peer, ...send, ...channel };
    const plain = read(content);
    const message =
      plain.type === 'vote' ? shapes.add(plain, { from: node, to: peer, content: { ...content } }) : plain;
    sends.set(frame, { message, sentAs: index });
    return { kind, time, node, peer, message, ...channel };
  });
}

function read(content: Encoded | undefined): RaftMessage {
  if (content === undefined) return { type: 'other', mayHoldEntries: true };
  const [message, ...others] = recognize(content.json, { label: content.label });
  if (message === undefined || others.length > 0)
    throw new Error(`expected to read one message from ${JSON.stringify(content)}`);
  return message;
}

function inNanoseconds({ from, targets, end }: RequestedChange): RequestedChange {
  return { from: from * tickNs, targets, ...(end && { end: { ...end, time: end.time * tickNs } }) };
}
