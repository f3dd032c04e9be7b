// Streams the events of a recording as steps, to one visitor for each Raft group.

import { type Dialect, dialectsOf } from './dialect/dialect.ts';
import { inPaperTerms } from './dialect/translate.ts';
import { groupOf, type RaftEvent } from './events.ts';
import { Pairing } from './pairing/pairing.ts';
import { eventsPerSlice, runToEnd, type Sliced } from './slices.ts';
import { type Step, unknownAnswer } from './steps.ts';

export interface Visitor {
  visit(step: Step): void;
}

type VisitorMaker<V> = (dialect: Dialect, group: string, groupCount: number) => V;

/** Reads the events twice, first for the dialects. Returns the visitors once they have seen all steps. */
export function walk<V extends Visitor>(events: Iterable<RaftEvent>, create: VisitorMaker<V>): readonly V[] {
  return runToEnd(walkInSlices(events, create));
}

/** `revise` changes the dialect in which a group's events are read. */
export function* walkInSlices<V extends Visitor>(
  events: Iterable<RaftEvent>,
  create: VisitorMaker<V>,
  revise?: (surveyed: Dialect) => Dialect,
): Sliced<readonly V[]> {
  const visitors: V[] = [];
  const feeds = new Map<string, (event: RaftEvent, number: number) => void>();
  const dialects = yield* dialectsOf(events);
  for (const [group, surveyed] of dialects) {
    const dialect = revise?.(surveyed) ?? surveyed;
    const visitor = create(dialect, group, dialects.size);
    const pairing = new Pairing(dialect);
    visitors.push(visitor);
    feeds.set(group, (event, number) => {
      if (event.kind !== 'start' && event.message.type === 'other' && event.message.isTrivial) return;
      const step = stepOf(event, number, dialect);
      pairing.pair(step);
      visitor.visit(step);
    });
  }
  let number = 0;
  for (const event of events) {
    const group = groupOf(event);
    if (group !== undefined && feeds.size > 1) feeds.get(group)?.(event, number);
    else for (const feed of feeds.values()) feed(event, number);
    if (++number % eventsPerSlice === 0) yield;
  }
  return visitors;
}

function stepOf(event: RaftEvent, number: number, dialect: Dialect): Step {
  if (event.kind === 'start') return { ...event, number };
  const { kind, time, node, peer, channel, sentAs } = event;
  const message = inPaperTerms(event.message, dialect);
  return { kind, time, node, peer, message, channel, sentAs, number, answer: unknownAnswer };
}
