// Checks the messages of a run that has not ended, and tells which breaches the rest of the run is not expected to explain.

import { checkRaftInSlices, type RaftFindings } from './check-raft.ts';
import type { ElectionHabits } from './dialect/election-habits.ts';
import { ShapeSurvey } from './dialect/election-shape.ts';
import type { RaftRecording } from './events.ts';
import { asEndlessChange } from './members/requested-change.ts';
import type { Breach } from './rule-names.ts';
import type { Circumstances } from './rules/knowledge.ts';
import { eventsPerSlice, type Sliced } from './slices.ts';

/** Fewer say too little about the store's dialect. */
const minMessages = 100;
/** Until so many have been elected, the store may have unmarked pre-votes, and any of the habits below. */
const minLeaders = 5;
const lenientElections: Partial<ElectionHabits> = {
  preVotesForNextTerm: false,
  grantsWithOldTerm: true,
  mayGrantWithOldTerm: true,
  isLastIndexComparable: false,
};

export interface CheckedPrefix {
  /** What the final check finds if the run ends here. */
  readonly findings: RaftFindings;
  readonly settled: readonly Breach[];
}

/** `possible` also has what the run's faults may still do. */
export function* checkPrefix(
  recording: RaftRecording,
  actual: Circumstances,
  possible: Circumstances = actual,
): Sliced<CheckedPrefix> {
  const findings = yield* checkRaftInSlices(recording, actual);
  const { breaches, messages, unreadKinds, cases } = findings;
  if (breaches.length === 0 || messages < minMessages || unreadKinds.length > 0)
    return { findings, settled: [] };
  const hasUnmarkedPreVotes = yield* mayHavePreVotes(recording);
  // The leader may already have made an entry that changes the members.
  const changing = { ...possible, requestedChanges: [asEndlessChange(possible.requestedChanges)] };
  const lenient = yield* checkRaftInSlices(recording, changing, (dialect) => ({
    ...dialect,
    ...(cases['two-leaders'] < minLeaders && { ...lenientElections, hasUnmarkedPreVotes }),
  }));
  const settled = breaches.filter(({ rule }) => lenient.breaches.some((each) => each.rule === rule));
  return { findings, settled };
}

function* mayHavePreVotes({ events }: RaftRecording): Sliced<boolean> {
  const survey = new ShapeSurvey();
  const groups = new Set<string | undefined>();
  let count = 0;
  for (const event of events) {
    survey.add(event);
    if (event.kind === 'send' && event.message.type === 'vote') groups.add(event.message.group);
    if (++count % eventsPerSlice === 0) yield;
  }
  return groups.size > 1 || !survey.rulesOutPreVotes;
}
