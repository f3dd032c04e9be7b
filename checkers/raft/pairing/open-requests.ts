// The requests that may still get a reply, and that neither an ID nor a connection tells apart. A reply that says which one it answers
// closes that one. The others are counted: once there are as many replies as requests, all are answered, in whatever order.

import { type MessageStep, maxOvertaking } from '../steps.ts';

interface OpenRequest {
  readonly step: MessageStep;
  /** False if it may need no reply: it is unread, or an unread or merged reply may have answered it. */
  isOwed: boolean;
  /** How many replies have gone by since then without needing it. */
  age: number;
}

/** More requests are only counted, so that time and memory stay linear. */
const maxListed = 256;

export class OpenRequests {
  #requests: OpenRequest[] = [];
  /** Each answers one of the requests before it. */
  #replies: MessageStep[] = [];
  /** The replies that may have answered a heartbeat which is no longer listed. */
  #ofHeartbeats: WeakSet<MessageStep> | undefined;
  #unlisted = 0;
  /** The terms of the requests that were taken for answered only because they are old. */
  #overtakenTerms: Set<number | undefined> | undefined;

  /** Whether no reply can still come. */
  get isSettled(): boolean {
    return this.#requests.length === 0 && this.#overtakenTerms === undefined;
  }

  get requests(): readonly MessageStep[] {
    return this.#requests.map(({ step }) => step);
  }

  /** The earlier replies that answer some of `requests`. */
  get replies(): readonly MessageStep[] {
    return this.#replies.filter((reply) => !this.#ofHeartbeats?.has(reply));
  }

  /** Whether `requests` has all that the next reply may answer. */
  get isComplete(): boolean {
    return this.#unlisted === 0;
  }

  hasOvertaken(term: number | undefined): boolean {
    return this.#overtakenTerms?.has(term) === true;
  }

  add(step: MessageStep, isOwed: boolean): void {
    this.#requests.push({ step, isOwed, age: 0 });
    if (this.#requests.length <= maxListed) return;
    const oldest = this.#requests.shift();
    if (oldest?.isOwed && this.#replies.shift() === undefined) this.#unlisted++;
  }

  /** Notes an unread message that may have been a reply. */
  excuseOne(): void {
    const request = this.#requests.filter(({ isOwed }) => isOwed)[this.#replies.length];
    if (request !== undefined) request.isOwed = false;
  }

  /** `isCovered` selects the requests that the same reply may stand for. */
  close(request: MessageStep | undefined, isCovered: (request: MessageStep) => boolean): void {
    this.#requests = this.#requests.filter(({ step }) => step !== request);
    for (const open of this.#requests) if (isCovered(open.step)) open.isOwed = false;
    if (request !== undefined) this.#unlisted = 0;
    this.#expire();
    this.#settle();
  }

  /** Notes a reply that may answer any of the requests. */
  count(reply: MessageStep): void {
    if (this.#unlisted > 0) {
      this.#unlisted--;
      return;
    }
    this.#replies.push(reply);
    if (this.#replies.length >= this.#requests.filter(({ isOwed }) => isOwed).length) this.#expire();
    this.#settle();
    if (this.#replies.length <= 2 * maxOvertaking) return;
    this.#replies.shift();
    this.#noteOvertaken(this.#requests.shift());
  }

  #noteOvertaken(request: OpenRequest | undefined): void {
    this.#overtakenTerms ??= new Set();
    this.#overtakenTerms.add(request?.step.message.term);
  }

  #expire(): void {
    for (const open of this.#requests) {
      if (open.isOwed || ++open.age <= maxOvertaking) continue;
      this.#noteOvertaken(open);
      const reply = this.replies.find(
        ({ number, message }) => number > open.step.number && 'success' in message && message.success,
      );
      if (reply === undefined || open.step.message.type !== 'heartbeat') continue;
      this.#ofHeartbeats ??= new WeakSet();
      this.#ofHeartbeats.add(reply);
    }
    this.#requests = this.#requests.filter(({ age }) => age <= maxOvertaking);
  }

  /** Removes the first requests if they had as many replies before the next one arrived. */
  #settle(): void {
    let answered = 0;
    let unsettled: MessageStep[] = [];
    for (const reply of this.#replies) {
      unsettled.push(reply);
      const arrivedBefore = (index: number): boolean =>
        (this.#requests[index]?.step.number ?? Infinity) < reply.number;
      if (arrivedBefore(answered + unsettled.length)) continue;
      while (arrivedBefore(answered)) answered++;
      unsettled = [];
    }
    this.#requests.splice(0, answered);
    this.#replies = unsettled;
  }
}
