// Tells what led to a breach: the messages that matter, and each node's state after them.

import type { RaftRecording } from './events.ts';
import { type NodePicture, picturesOf } from './node-pictures.ts';
import { type NodeView, NodeViews, unknownNode, withLast } from './node-views.ts';
import type { PowerLoss } from './power-losses.ts';
import type { Breach } from './rule-names.ts';
import { Knowledge, undisturbed } from './rules/knowledge.ts';
import { isPreVote } from './rules/votes.ts';
import { stepText } from './step-text.ts';
import { is, type Step } from './steps.ts';
import { walk } from './walk.ts';

export interface Scene {
  readonly time: number;
  readonly from: string;
  /** Absent if it is not a message. */
  readonly to?: string;
  /** What `from` does, as a verb phrase. */
  readonly text: string;
  readonly nodes: readonly NodePicture[];
  /** It is neither the breach nor one of its causes. */
  readonly isContext?: true;
}

const maxScenes = 12;

/** The last scene is the breach. Before it come its causes, and the latest elections. */
export function scenesOf(
  { events, source }: RaftRecording,
  breach: Breach,
  powerLosses: readonly PowerLoss[] = [],
): readonly Scene[] {
  const stories = walk(
    events,
    (dialect, group) =>
      new Story(
        new Knowledge(dialect, source, { ...undisturbed, powerLosses }),
        group === (breach.group ?? '') ? breach : undefined,
      ),
  );
  return stories.flatMap((story) => {
    const { needed } = story;
    if (needed.length === 0) return [];
    const turns = story
      .turningPoints()
      .filter(({ number }) => number < breach.at && !needed.some((each) => each.number === number))
      .map((moment) => ({ ...moment, isContext: true as const }));
    return story.scenes([...needed, ...turns.slice(Math.max(0, turns.length - (maxScenes - needed.length)))]);
  });
}

interface Moment extends Omit<Scene, 'nodes'> {
  readonly number: number;
  /** The message's term; undefined for a restart. */
  readonly term: number | undefined;
  readonly views: ReadonlyMap<string, NodeView>;
}

/** Keeps the moments of one group that may be worth telling. */
class Story {
  /** The breach and its causes. */
  readonly needed: Moment[] = [];
  readonly #knowledge: Knowledge;
  readonly #breach: Breach | undefined;
  readonly #views: NodeViews;
  readonly #nodes = new Set<string>();
  /** The first of each kind for each node and term, and the restarts. */
  readonly #firsts = new Map<string, Moment>();

  constructor(knowledge: Knowledge, breach?: Breach) {
    this.#knowledge = knowledge;
    this.#breach = breach;
    this.#views = new NodeViews(knowledge);
  }

  visit(step: Step): void {
    const before = this.#views.of(step.node).last;
    const ofAccused = this.#breach && this.#views.of(this.#breach.node).last;
    const key = this.#keyOf(step);
    this.#nodes.add(step.node);
    if (is(step, 'receive', 'vote-reply')) this.#nodes.add(step.peer);
    this.#knowledge.learn(step);
    const breach = this.#breach;
    this.#views.learn(step, step.number === breach?.at);
    if (key !== undefined && !this.#firsts.has(key)) this.#firsts.set(key, this.#momentOf(step, before));
    if (step.number === breach?.at)
      this.needed.push(this.#asStated(this.#momentOf(step, undefined), breach, ofAccused));
    else if (breach?.causes.includes(step.number)) this.needed.push(this.#momentOf(step, before));
  }

  #keyOf(step: Step): string | undefined {
    if (step.kind === 'start') return this.#nodes.has(step.node) ? `restart ${step.number}` : undefined;
    if (!is(step, 'send', 'vote', 'vote-reply', 'append', 'append-reply') || isPreVote(step))
      return undefined;
    const { node, message, answer } = step;
    if (message.type === 'vote-reply' && !message.granted) return undefined;
    if (message.type === 'append-reply' && answer.acknowledged === undefined) return undefined;
    return `${message.type} ${node} ${message.term}`;
  }

  #momentOf(step: Step, before: NodeView['last']): Moment {
    const after = this.#views.of(step.node).last;
    const isOverwritten =
      is(step, 'send', 'append-reply') && before && after && this.#knowledge.logs.conflict(before, after);
    const loss = isOverwritten ? `, and no longer has entry ${before.index} of term ${before.term}` : '';
    return {
      number: step.number,
      term: step.kind === 'start' ? undefined : (step.message.term ?? 0),
      time: step.time,
      from: step.node,
      ...(step.kind === 'send' && { to: step.peer }),
      text: stepText(step) + loss + this.#powerLossText(step),
      views: new Map([...this.#nodes].map((node) => [node, this.#views.of(node)])),
    };
  }

  /** With a leading space; empty unless the step is a restart after a power loss. */
  #powerLossText({ kind, node, number }: Step): string {
    const loss = kind === 'start' ? this.#knowledge.powerLosses.findAfter(node, number - 1) : undefined;
    if (loss === undefined) return '';
    return ` after a power loss${loss.dropped === undefined ? '' : ` that dropped ${loss.dropped}`}`;
  }

  /** Draws the node as the breach shows it. `before` is the end of its log before that. */
  #asStated(
    moment: Moment,
    { node, time, index = 0, stated = {} }: Breach,
    before: NodeView['last'],
  ): Moment {
    const { logs } = this.#knowledge;
    const { lastIndex, lackedTerm, commit } = stated;
    const upTo = (last: NodeView['last'], end: number) => ({
      index: end,
      term: (last && logs.termAt(last, end)) ?? 0,
    });
    let view = this.#views.of(node);
    if (lastIndex !== undefined) view = withLast(view, upTo(view.last, lastIndex));
    if (lackedTerm !== undefined)
      view = withLast(view, upTo(before, index).term === lackedTerm ? upTo(before, index - 1) : before);
    const views = new Map(moment.views).set(node, { ...view, commit: commit ?? view.commit });
    if (commit === undefined) return { ...moment, views };
    // It may come from a status, between two messages.
    return {
      number: moment.number,
      term: view.term,
      time,
      from: node,
      text: `reports commit index ${commit}`,
      views,
    };
  }

  /** The restarts, and for each leader: its request for votes, the votes, its first append, and each follower's first acknowledgment. */
  turningPoints(): readonly Moment[] {
    return [...this.#firsts.values()].filter(
      ({ term }) => term === undefined || this.#knowledge.reigns.has(term),
    );
  }

  /** Must wait for the last step, since later messages show more of the earlier logs. */
  scenes(moments: readonly Moment[]): readonly Scene[] {
    return moments
      .toSorted((a, b) => a.number - b.number)
      .map(({ number: _number, term: _term, views, ...scene }) => ({
        ...scene,
        nodes: picturesOf(this.#nodes, (node) => views.get(node) ?? unknownNode, this.#knowledge.logs),
      }));
  }
}
