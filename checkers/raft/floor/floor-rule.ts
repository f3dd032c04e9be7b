// §5.1, §5.3 and §5.4.1: a node never falls below its floor. Whatever it says about its own term or log is compared with what it has
// promised, if it must have said it later: after a restart, in reply to a later request, or in a later term.

import {
  type AppendReply,
  endOf,
  entryText,
  isOlder,
  logEndText,
  type VoteReply,
  type VoteRequest,
} from '../events.ts';
import { type Finding, finding, type Knowledge } from '../rules/knowledge.ts';
import { grantedTerm, voteRequests } from '../rules/votes.ts';
import { is, type MessageStep, type Step } from '../steps.ts';
import type { Floors, LogFloor } from './floors.ts';
import { RefusalHabits } from './refusal-habits.ts';
import type { RefusalForm, Refusals } from './refusals.ts';
import { deedText, statedTerm } from './stated-terms.ts';

export class FloorRule {
  readonly #knowledge: Knowledge;
  readonly #floors: Floors;
  readonly #refusals: Refusals;
  /** By node, the last term in which it voted. */
  readonly #votedIn = new Map<string, number>();
  /** By node, the last step at which it accepted a request that ends before its floor. */
  readonly #shorterRequests = new Map<string, number>();
  /** By node, the commit index in its last acceptance. */
  readonly #commits = new Map<string, number | undefined>();
  readonly #habits = new RefusalHabits();
  /** The first explained refusal of each form, or the first of those that cannot have been held back. */
  readonly #suspects = new Map<RefusalForm, readonly [Finding, MessageStep]>();

  constructor(knowledge: Knowledge, floors: Floors, refusals: Refusals) {
    this.#knowledge = knowledge;
    this.#floors = floors;
    this.#refusals = refusals;
    if (!knowledge.dialect.isLastIndexComparable)
      knowledge.doubts.set('the logs of candidates', 'vote requests and appends count entries differently');
  }

  check(step: Step): Finding | undefined {
    if (step.kind !== 'send') return undefined;
    const ofTerm = this.#checkTerm(step);
    if (ofTerm !== undefined) return ofTerm;
    if (is(step, 'send', 'vote')) return this.#checkCandidate(step);
    if (is(step, 'send', 'vote-reply')) return this.#checkVoter(step);
    if (is(step, 'send', 'append-reply')) this.#checkFollower(step);
    return undefined;
  }

  /** The breaches that rest on a refusal. Only the whole run shows whether the store refuses in that way without a loss. */
  finish(): readonly (readonly [Finding, Step])[] {
    const { doubts } = this.#knowledge;
    const proven: (readonly [Finding, Step])[] = [];
    for (const [form, suspect] of this.#suspects) {
      const [{ rule, fact }, step] = suspect;
      if (this.#habits.proves(form) && !step.answer.mayBeHeldBack) proven.push(suspect);
      else if (this.#habits.proves(form))
        this.#knowledge.suspect(
          rule,
          `${fact}, unless that was its late reply to an earlier append; give each request an \`id\` that its reply repeats`,
        );
      else if (form === 'back-off' && !this.#habits.backsOff)
        this.#knowledge.suspect(
          rule,
          `${fact}, unless it only went back by a round number of entries, or by half; in \`raftMessage\`, leave out \`conflictIndex\` if it does that, and otherwise give the follower's \`lastLogIndex\``,
        );
      else doubts.set('some refused appends', 'a follower that has lost nothing may refuse in that way too');
    }
    return proven;
  }

  #checkTerm(step: MessageStep): Finding | undefined {
    const floor = this.#floors.termOf(step.node, step.answer.madeAfter);
    const term = statedTerm(step, this.#knowledge.dialect);
    if (floor === undefined || term === undefined) return undefined;
    const at = floor.step.number;
    const restart = this.#knowledge.restartAfter(step.node, at);
    const rule = restart === undefined ? 'term-decreased' : 'term-lost';
    this.#knowledge.count(rule);
    if (term >= floor.term) return undefined;
    const again = step.message.term === floor.term ? ' as if that term were new' : '';
    const { between, ...damage } = this.#knowledge.describeSince(step.node, at);
    const fact = `${step.node} ${deedText(floor.step, floor.term)}, ${between} ${deedText(step, term)}${again}`;
    return { ...finding(rule, fact, [at, restart]), ...damage };
  }

  #checkCandidate(step: MessageStep<VoteRequest>): Finding | undefined {
    const { dialect } = this.#knowledge;
    const { term, last, isPreVote } = step.message;
    const floor = this.#floors.logOf(step.node, statedTerm(step, dialect) ?? term);
    if (floor === undefined || last === undefined || !dialect.isLastIndexComparable) return undefined;
    const ownTerm = isPreVote || dialect.hasUnmarkedPreVotes ? term - 1 : term;
    if (ownTerm <= floor.term && this.#knowledge.restartAfter(step.node, floor.at) === undefined)
      return undefined;
    this.#knowledge.count('entries-forgotten');
    if (!isOlder(last, floor.entry)) return undefined;
    return this.#belowFloor(
      'entries-forgotten',
      step,
      floor,
      `${deedText(step, term)} with a log that ${logEndText(last)}`,
    );
  }

  /** A vote says that the voter's log is no newer than the candidate's. */
  #checkVoter(step: MessageStep<VoteReply>): Finding | undefined {
    const { dialect } = this.#knowledge;
    const term = grantedTerm(step, dialect);
    // A node may repeat its vote without looking at the log again.
    if (term === undefined || this.#votedIn.get(step.node) === term) return undefined;
    this.#votedIn.set(step.node, term);
    const floor = this.#floors.logOf(step.node, term);
    const ends = voteRequests(step).flatMap(({ message }) => message.last ?? []);
    const [last] = ends;
    if (floor === undefined || floor.term >= term || last === undefined || !dialect.isLastIndexComparable)
      return undefined;
    this.#knowledge.count('vote-for-older-log');
    if (!ends.every((end) => isOlder(end, floor.entry))) return undefined;
    return this.#belowFloor(
      'vote-for-older-log',
      step,
      floor,
      `${deedText(step, term)}, whose log ${logEndText(last)}`,
    );
  }

  #checkFollower(step: MessageStep<AppendReply>): void {
    const { node, message, answer } = step;
    const floor = this.#floors.logOf(node, message.term);
    if (floor === undefined || message.term < floor.term) return;
    const restart = this.#knowledge.restartAfter(node, floor.at);
    if (message.success === false) {
      // A commit index does not decrease without a restart, so such a reply was made earlier. A zero may be unset.
      const isLate = (message.commit || Infinity) < (this.#commits.get(node) ?? -Infinity);
      if (restart !== undefined || (answer.madeAfter > floor.at && !isLate))
        this.#checkRefusal(step, floor, restart);
      return;
    }
    this.#commits.set(node, message.commit);
    const ends = answer.requests.flatMap((request) => endOf(request.message) ?? []);
    if (ends.some(({ index, term }) => term > 0 && index < floor.entry.index))
      this.#shorterRequests.set(node, step.number);
    const keepsFloor = ({ message: request }: MessageStep): boolean =>
      request.type === 'append' && (request.prev?.index ?? -1) >= floor.entry.index;
    if (restart !== undefined && answer.acknowledged !== undefined && answer.requests.some(keepsFloor))
      this.#knowledge.count('entries-forgotten');
  }

  #checkRefusal(step: MessageStep<AppendReply>, floor: LogFloor, restart: number | undefined): void {
    const refusal = this.#refusals.read(step, floor);
    if (refusal === undefined) return;
    const { form, missingIndex } = refusal;
    const shorter = this.#shorterRequests.get(step.node) ?? -1;
    const isExplained = restart !== undefined || shorter > floor.at;
    // An unread exchange may have been a shorter append, so the refusal then shows no habit.
    const { send, receive } = this.#knowledge.unread.lastOf(step.node).of(step.peer);
    if (isExplained || form !== 'denial' || Math.max(send, receive) < floor.at)
      this.#habits.add(form, isExplained);
    if (missingIndex > floor.entry.index) return this.#knowledge.count('entries-forgotten');
    const [, first] = this.#suspects.get(form) ?? [];
    const isBetter = first === undefined || (first.answer.mayBeHeldBack && !step.answer.mayBeHeldBack);
    if (!isExplained || !isBetter) return;
    const said = `told ${step.peer} that it had no entry ${missingIndex}`;
    const what = restart === undefined ? `accepted a shorter log, and ${said}` : said;
    const found = this.#belowFloor('entries-forgotten', step, floor, what);
    const causes = restart === undefined ? [...found.causes, shorter] : found.causes;
    this.#suspects.set(form, [{ ...found, causes, stated: { lastIndex: missingIndex - 1 } }, step]);
  }

  #belowFloor(rule: Finding['rule'], { node }: Step, { entry, at }: LogFloor, what: string): Finding {
    const restart = this.#knowledge.restartAfter(node, at);
    const { between, ...damage } = this.#knowledge.describeSince(node, at);
    const fact = `${node} had stored ${entryText(entry)}, ${between} ${what}`;
    return { ...finding(rule, fact, [at, restart], entry.index), ...damage };
  }
}
