// Tells what led to a breach, and which elections a period had: the messages that matter, and each node's state after them.

import { plural } from '../plural.ts';
import { dialectOf, inPaperTerms, isMarkedAsPreVote } from './dialect.ts';
import { endOf, logEndText, type RaftMessage, type RaftRecording } from './events.ts';
import type { Segment } from './log-tree.ts';
import { type NodeView, NodeViews } from './node-views.ts';
import type { Breach } from './rule-names.ts';
import { Knowledge, undisturbed } from './rules/knowledge.ts';
import { is, type Step, stepsByGroup } from './steps.ts';

export interface NodePicture extends Omit<NodeView, 'last'> {
  readonly node: string;
  /** From the end of its log backward, as far as messages have shown it. */
  readonly log: readonly Segment[];
}

export interface Scene {
  readonly time: number;
  readonly from: string;
  /** Absent if it is not a message. */
  readonly to?: string;
  /** What `from` does, as a verb phrase. */
  readonly text: string;
  readonly nodes: readonly NodePicture[];
}

const maxScenes = 12;

/** The last scene is the breach. Before it come its causes, and the latest elections. */
export function scenesOf(recording: RaftRecording, breach: Breach): readonly Scene[] {
  const steps = stepsByGroup(recording.events).get(breach.group ?? '') ?? [];
  const upToBreach = steps.filter(({ number }) => number <= breach.at);
  const needed = new Set([...breach.causes, breach.at]);
  for (const step of upToBreach.filter(({ number }) => needed.has(number)))
    if (step.kind === 'send' && step.requests?.[0] !== undefined) needed.add(step.requests[0].number);
  const turns = turningPoints(upToBreach).filter((number) => !needed.has(number));
  const shown = new Set([...needed, ...turns.slice(Math.max(0, turns.length - (maxScenes - needed.size)))]);
  return scenesAt(steps, recording.source, shown);
}

/** The elections that produced a leader in this period, and the restarts and overwritten logs that came with them. */
export function electionsBetween(recording: RaftRecording, from: number, to: number): readonly Scene[] {
  return [...stepsByGroup(recording.events).values()].flatMap((steps) => {
    const inPeriod = steps.filter(({ time, kind }) => from <= time && time <= to && kind !== 'start');
    const numbers = new Set(inPeriod.map(({ number }) => number));
    const shown = turningPoints(steps).filter((number) => numbers.has(number));
    return scenesAt(steps, recording.source, new Set(shown.slice(-2 * maxScenes)));
  });
}

/** For each leader: its request for votes, the votes, its first append, and each follower's first acknowledgment of entries. */
function turningPoints(steps: readonly Step[]): readonly number[] {
  const terms = new Set(steps.flatMap((step) => (is(step, 'send', 'append') ? step.message.term : [])));
  const seen = new Set<string>();
  const isFirst = (key: string): boolean => seen.size < seen.add(key).size;
  const isTurningPoint = (step: Step): boolean => {
    if (step.kind === 'start') return !isFirst(`start ${step.node}`);
    if (!is(step, 'send', 'vote', 'vote-reply', 'append', 'append-reply') || isMarkedAsPreVote(step))
      return false;
    const { node, message, requests = [] } = step;
    if (!terms.has(message.term ?? -1) || (message.type === 'vote-reply' && !message.granted)) return false;
    const hasEntries = requests.some(
      ({ message: request }) => request.type === 'append' && request.entries.length > 0,
    );
    if (message.type === 'append-reply' && !(message.success && hasEntries)) return false;
    return isFirst(`${message.type} ${node} ${message.term}`);
  };
  return steps.filter(isTurningPoint).map(({ number }) => number);
}

function scenesAt(
  steps: readonly Step[],
  source: RaftRecording['source'],
  numbers: ReadonlySet<number>,
): readonly Scene[] {
  const knowledge = new Knowledge(dialectOf(steps), source, undisturbed);
  const views = new NodeViews(knowledge);
  const nodes = [...new Set(steps.map(({ node }) => node))].sort(
    new Intl.Collator('en', { numeric: true }).compare,
  );
  const moments = [];
  for (const original of steps) {
    const step = inPaperTerms(original, knowledge.dialect);
    const before = views.of(step.node).last;
    knowledge.learn(step);
    views.learn(step);
    if (!numbers.has(step.number)) continue;
    const after = views.of(step.node).last;
    const isOverwritten =
      before !== undefined && after !== undefined && knowledge.logs.conflict(before, after);
    const loss =
      isOverwritten && is(step, 'send', 'append-reply')
        ? `, and no longer has entry ${before.index} of term ${before.term}`
        : '';
    moments.push({ step, loss, states: nodes.map((node) => ({ node, ...views.of(node) })) });
  }
  // Later messages show more of the earlier logs.
  return moments.map(({ step, loss, states }) => ({
    time: step.time,
    from: step.node,
    ...(step.kind === 'send' && { to: step.peer }),
    text: stepText(step) + loss,
    nodes: states.map(({ last, ...state }) => ({
      ...state,
      log: last === undefined ? [] : [...knowledge.logs.segments(last)],
    })),
  }));
}

function stepText(step: Step): string {
  if (step.kind === 'start') return 'restarts';
  const { message, peer, requests } = step;
  if (step.kind === 'receive') return `receives from ${peer} ${messageText(message, requests?.[0]?.message)}`;
  if (message.type === 'vote-reply' && message.granted) return `votes for ${peer}${inTerm(message.term)}`;
  return `sends ${peer} ${messageText(message, requests?.[0]?.message)}`;
}

function inTerm(term: number | undefined): string {
  return term === undefined ? '' : ` in term ${term}`;
}

/** A noun phrase. */
function messageText(message: RaftMessage, request: RaftMessage | undefined): string {
  switch (message.type) {
    case 'vote': {
      const log = message.last === undefined ? '' : `, for a log that ${logEndText(message.last)}`;
      return `a ${message.isPreVote ? 'pre-vote' : 'vote'} request in term ${message.term}${log}`;
    }
    case 'vote-reply':
      return `${message.granted ? 'a vote' : 'the refusal of a vote'}${inTerm(message.term)}`;
    case 'append': {
      const { term, prev, entries, commit } = message;
      const what = entries.length === 0 ? 'a heartbeat' : plural(entries.length, 'entry', 'entries');
      const after = prev === undefined ? '' : ` after index ${prev.index}`;
      return `${what}${after} as the leader of term ${term}${commit === undefined ? '' : `, with commit index ${commit}`}`;
    }
    case 'snapshot':
      return `a snapshot up to index ${message.last.index} as the leader of term ${message.term}`;
    case 'append-reply': {
      const end = request?.type === 'append' || request?.type === 'snapshot' ? endOf(request) : undefined;
      if (message.success !== true) return `the refusal of an append in term ${message.term}`;
      return `an acknowledgment${end === undefined ? '' : ` up to index ${end.index}`} in term ${message.term}`;
    }
    case 'other':
      return 'a message that was not recognized';
  }
}
