// A link from one machine to another, with its per-message delay and active rule. Random choices are keyed by the message's
// sequence number on this link.

import type { Link, LinkRule } from '../../../../../harness/core/environment.ts';
import { LinkUse } from '../../../../../harness/core/link-use.ts';
import { type Decider, type Decisions, decidersOf } from '../decisions.ts';
import { heavyTailed, type NetworkProfile } from '../profile.ts';
import { type Frame, isRaftFrame } from './frames.ts';
import type { End } from './virtual-stream.ts';

/** What happens to a single frame. With `lateUs`, it also arrives out of order, after this time. */
interface FrameFate {
  readonly isInOrder: boolean;
  readonly lateUs?: number;
}

/** Maximum number of losses in a row. After them, the packet arrives. */
const maxLosses = 6;

/** A machine or the clients, at one end of a link. */
export interface Station {
  readonly name: string;
  readonly isOff: boolean;
}

interface VirtualLinkOptions {
  readonly from: Station;
  readonly to: Station;
  readonly index: number;
  readonly profile: NetworkProfile;
  readonly decisions: Decisions;
}

export class VirtualLink implements Link {
  readonly from: string;
  readonly to: string;
  /** Number of the link in its world. */
  readonly index: number;
  /** Number of frames sent so far. */
  frames = 0;
  rule: LinkRule | undefined;
  /** Uses simulated milliseconds. */
  readonly use = new LinkUse();
  /** The ends that have data in flight on this link. */
  readonly senders = new Set<Pick<End<unknown>, 'release' | 'deliverBy'>>();
  readonly #target: Station;
  readonly #profile: NetworkProfile;
  readonly #decider: (what: string) => Decider;
  #messages = 0;
  #heals = 0;
  /** Time until which the queue of a slow link is busy. */
  #busyUntilUs = 0;
  /** Time until which a packet that a rule has lost is delayed. */
  #lostUntilUs = 0;

  constructor({ from, to, index, profile, decisions }: VirtualLinkOptions) {
    this.from = from.name;
    this.to = to.name;
    this.#target = to;
    this.index = index;
    this.#profile = profile;
    this.#decider = decidersOf(decisions, `${from.name}→${to.name}`);
  }

  /** Whether messages that would arrive now silently fail to do so. */
  get isCut(): boolean {
    return this.#target.isOff || this.rule?.kind === 'drop';
  }

  /** Delay of the next message of this size, in microseconds. `undefined`: its connection is reset. */
  delayUs(nowUs: number, bytes: number): number | undefined {
    const n = this.#messages;
    this.#messages += 1;
    const { lossProbability, resetProbability, minUs, spreadUs, tailUs } = this.#profile;
    if (this.#happens('reset', n, resetProbability)) return undefined;
    const us = this.#decider('delay').amount(n, (draw) => minUs + heavyTailed(draw, spreadUs, tailUs));
    return us + this.#retransmissionUs('loss', n, lossProbability) + this.#ruleDelayUs(nowUs, n, bytes);
  }

  /** What happens to this frame individually. TCP itself never loses, repeats or reorders one, and only Raft's frames are affected. */
  fate(frame: Frame): FrameFate {
    const { rule } = this;
    const { dropProbability, reorderProbability, oddDelayUs } = this.#profile;
    const duplicateProbability = rule?.kind === 'duplicate' ? rule.share : this.#profile.duplicateProbability;
    const isTypical =
      dropProbability + reorderProbability + duplicateProbability === 0 && rule?.kind !== 'reorder';
    if (isTypical || !isRaftFrame(frame)) return { isInOrder: true };
    const { n } = frame;
    const lateUs = (): number =>
      this.#decider('odd-us').amount(n, (draw) => Math.floor(draw * oddDelayUs) + 1);
    if (this.#happens('drop', n, dropProbability)) return { isInOrder: false };
    if (rule?.kind === 'reorder' && !this.#happens('overtakes', n, rule.share))
      return { isInOrder: false, lateUs: Math.round(rule.delayMs * 1000) };
    if (this.#happens('reorder', n, reorderProbability)) return { isInOrder: false, lateUs: lateUs() };
    return this.#happens('duplicate', n, duplicateProbability)
      ? { isInOrder: true, lateUs: lateUs() }
      : { isInOrder: true };
  }

  /**
   * Replaces the rule. Data that the previous rule delayed, in a slow link's queue or through
   * losses, is retransmitted soon.
   */
  replaceRule(rule: LinkRule | undefined, nowUs: number): void {
    this.rule = rule;
    this.use.setBlocked(rule?.kind === 'drop' || rule?.kind === 'reset', nowUs / 1_000);
    if (rule?.kind === 'limit') return;
    const queueUs = Math.max(this.#busyUntilUs, this.#lostUntilUs) - nowUs;
    this.#busyUntilUs = 0;
    this.#lostUntilUs = 0;
    if (queueUs <= 0) return;
    const resendAtUs = nowUs + this.retransmitUs(queueUs);
    for (const sender of this.senders) sender.deliverBy(resendAtUs);
  }

  /** Time until traffic that was held for `heldUs` is sent again, in microseconds. */
  retransmitUs(heldUs: number): number {
    const max = Math.min(heldUs, this.#profile.maxRetransmitUs);
    return this.#decider('retransmit').amount(this.#heals++, (draw) => Math.floor(draw * max));
  }

  #retransmissionUs(what: string, n: number, probability: number): number {
    let us = 0;
    for (let i = 0; i < maxLosses && this.#happens(what, n * maxLosses + i, probability); i++)
      us += this.#profile.retransmitUs * 2 ** i;
    return us;
  }

  #ruleDelayUs(nowUs: number, n: number, bytes: number): number {
    const { rule } = this;
    if (rule?.kind === 'delay') {
      const { delayMs, jitterMs = 0 } = rule;
      const ms = delayMs + this.#decider('jitter').amount(n, (draw) => (2 * draw - 1) * jitterMs);
      return Math.max(0, Math.round(ms * 1000));
    }
    if (rule?.kind === 'limit') {
      const sendUs = Math.ceil((bytes * 1_000_000) / rule.bytesPerSecond);
      this.#busyUntilUs = Math.max(this.#busyUntilUs, nowUs) + sendUs;
      return this.#busyUntilUs - nowUs;
    }
    if (rule?.kind !== 'loss') return 0;
    const us = this.#retransmissionUs('ruled-loss', n, rule.share);
    if (us > 0) this.#lostUntilUs = Math.max(this.#lostUntilUs, nowUs + us);
    return us;
  }

  #happens(what: string, n: number, probability: number): boolean {
    return probability > 0 && this.#decider(what).happens(n, probability);
  }
}
