// Sorts the moments of a storm into situations, and says how much each deserves a strike. A situation is the phase of the round, the kind
// of the message, and what its sender has done to its disk. If messages cannot be read, their rough sizes stand for their kinds.

import type { TriggerEvent } from '../../../checkers/faults/trigger.ts';
import type { RaftMessage } from '../../../checkers/raft/events.ts';
import type { NodeName } from '../../core/environment.ts';
import type { Moment } from '../triggers/moment.ts';
import type { Purpose } from './strikes.ts';

const promises = ['vote-reply', 'append-reply', 'snapshot-reply', 'reply'];
/** Of a strike at a kind of moment that is new, at one that is as common as a heartbeat, and in the middle of a series. */
const chances = { max: 0.5, min: 0.015, repeated: 0.025 };
/** A kind with this many moments in an average phase has half the chance. One phase counts for at most `maxCounted`. */
const commonCount = 3;
const maxCounted = 12;
/** One step of a protocol has many kinds of syncs. */
const syncShare = 1 / 3;
/** Of the chance, for a kind that a calm cluster has too. Idle clients make such a kind look rare. */
const calmShare = 1 / 10;
/** So many promises without a sync, and syncs that come only after their promise, may be struck beyond what their rounds allow. */
const maxSuspects = { promise: 2, sync: 6 };

export interface Sighting {
  readonly situation: string;
  readonly purpose: Purpose;
  /** Of a strike. It falls with each strike in this situation. */
  readonly chance: number;
  /** The node has made a promise without a sync, which may not survive a crash. */
  readonly isSuspect: boolean;
}

export class Situations {
  /** The last two nodes that have been elected, if the messages show that. */
  leaders: readonly NodeName[] = [];
  /** While this is set, no fault is in force, and clients make ordinary calls. */
  isCalm = false;
  #phase = '';
  #phases = 1;
  /** The last node that has acted as a leader. */
  #appender: NodeName | undefined;
  readonly #suspects = { promise: 0, sync: 0 };
  /** The nodes whose last promise came without a sync, and that have had nothing new to store since. */
  readonly #unsynced = new Set<NodeName>();
  /** By kind, its moments in all phases, and in the current one. */
  readonly #counts = new Map<string, number>();
  readonly #countsInPhase = new Map<string, number>();
  readonly #calmKinds = new Set<string>();
  /** By link, what was special about its last append. */
  readonly #appends = new Map<string, string>();
  /** By situation. */
  readonly #strikes = new Map<string, number>();
  /** By link, the magnitude of its last message, until the receiver sends one back. */
  readonly #unanswered = new Map<string, number>();
  /** By node, the last request that it may have had to store. */
  readonly #requests = new Map<NodeName, TriggerEvent>();

  get kindsInPhase(): number {
    return this.#countsInPhase.size;
  }

  beginPhase(name: string): void {
    this.#countsInPhase.clear();
    this.#phase = name;
    this.#phases++;
  }

  noteStrike({ situation, isSuspect, event }: Sighting & Moment): void {
    if (isSuspect) this.#suspects[event === 'sync' ? 'sync' : 'promise']++;
    increment(this.#strikes, situation);
  }

  /** Must get every moment. */
  see(moment: Moment): Sighting {
    const { node, event, exact } = moment;
    if (event === 'election') this.leaders = [...this.leaders.slice(-1), node];
    const kind = this.#kindOf(moment);
    if (this.isCalm) this.#calmKinds.add(kind);
    const seen = {
      situation: `${this.#phase} ${kind}`,
      purpose: purposeOf(moment),
      chance: 0,
      isSuspect: false,
    };
    if (lacksSync(moment) && !exact?.isCut) this.#unsynced.add(node);
    else if (event === 'vote' || event === 'election') this.#unsynced.delete(node);
    // Most promises without a sync repeat an earlier one, and no sync follows those.
    if (exact?.kind === 'sync' && this.#unsynced.delete(node) && this.#suspects.sync < maxSuspects.sync)
      return { ...seen, purpose: 'promise', chance: 1, isSuspect: true };
    // A node that is cut off would be struck again for each attempt to reach its peers.
    if (exact?.isCut) return seen;
    const countInPhase = increment(this.#countsInPhase, kind);
    const count = countInPhase <= maxCounted ? increment(this.#counts, kind) : Infinity;
    if (countInPhase > 1)
      return { ...seen, chance: isIdle(moment) || isRoutine(moment) ? 0 : chances.repeated };
    if (lacksSync(moment) && this.#suspects.promise < maxSuspects.promise)
      return { ...seen, chance: chances.max, isSuspect: true };
    const rarity = isIdle(moment) ? 0 : 1 / (1 + (count / this.#phases / commonCount) ** 3);
    const share = (event === 'sync' ? syncShare : 1) * (this.#calmKinds.has(kind) ? calmShare : 1);
    const chance = Math.max(chances.min, chances.max * rarity * share);
    return { ...seen, chance: chance / (1 + (this.#strikes.get(seen.situation) ?? 0) / 2) };
  }

  #kindOf(moment: Moment): string {
    const { node, to, event, message, exact } = moment;
    const { kind, size: bytes = 0, diskSites = '0', isUnsynced, isResponse } = exact ?? {};
    if (event === 'sync') return `${kind} ${diskSites} ${this.#requests.get(node) === 'snapshot'}`;
    if (to === undefined) return event;
    if (['vote', 'append', 'snapshot'].includes(event)) {
      this.#requests.set(to, event);
      this.#unsynced.delete(to);
    }
    const size = Math.ceil(Math.log2(1 + bytes));
    const answered = this.#unanswered.get(`${to}>${node}`);
    this.#unanswered.delete(`${to}>${node}`);
    this.#unanswered.set(`${node}>${to}`, size);
    // Where messages can be read, the others are parts of them.
    if (message === undefined && this.leaders.length > 0) return `${size}`;
    if (message === undefined) return `${size} after ${answered} ${diskSites} ${isUnsynced}`;
    if (message.type === 'other') return `${size} ${isResponse} ${node === this.#appender}`;
    if (message.type === 'append') this.#appender = node;
    if (message.type === 'append' && event !== 'heartbeat')
      this.#appends.set(`${node}>${to}`, detailOf(message));
    const detail = event === 'append-reply' ? this.#appends.get(`${to}>${node}`) : detailOf(message);
    return `${event} ${detail} ${lacksSync(moment)}`;
  }
}

/** It changes nothing, however rare it is. */
function isIdle({ event, message }: Moment): boolean {
  return event.startsWith('pre-vote') || (message?.type === 'vote-reply' && message.granted === false);
}

function isRoutine({ event, to }: Moment): boolean {
  return to === undefined || event.startsWith('heartbeat');
}

function lacksSync(moment: Moment): boolean {
  const { event, to, exact } = moment;
  const isPromise = to !== undefined && promises.includes(event) && !isIdle(moment);
  return isPromise && exact !== undefined && (exact.diskSites === '0' || exact.isUnsynced);
}

function increment(counts: Map<string, number>, key: string): number {
  const count = (counts.get(key) ?? 0) + 1;
  counts.set(key, count);
  return count;
}

/** A message that cannot be read is taken for a promise if it answers one, or follows work on the disk. */
function purposeOf({ event, message, exact }: Moment): Purpose {
  if (event === 'sync') return 'sync';
  if (event !== 'message') return promises.includes(event) ? 'promise' : 'request';
  const followsDisk = message === undefined && exact !== undefined && exact.diskSites !== '0';
  return followsDisk || exact?.isResponse ? 'promise' : 'request';
}

function detailOf(message: RaftMessage): string {
  if (message.type === 'vote-reply') return `${message.granted}`;
  if (message.type !== 'append') return '';
  const { entries, term } = message;
  if (entries.some((entry) => entry.isConfiguration ?? entry.memberFields)) return 'members';
  return entries.some((entry) => entry.term < term) ? 'inherited' : '';
}
