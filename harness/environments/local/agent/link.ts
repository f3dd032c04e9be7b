// The rule for the traffic from one node to another. All connections between the two share it, in
// both roles and on all ports, so that a rule change affects them all.

import type { NodeName } from '../../../core/environment.ts';
import { LinkUse } from '../../../core/link-use.ts';
import type { Random } from '../../../core/random.ts';
import type { ProxyRule } from '../agent-protocol.ts';
import { TokenBucket } from './token-bucket.ts';

export class Link {
  readonly from: NodeName;
  readonly to: NodeName;
  readonly use = new LinkUse();
  readonly #random: Random;
  readonly #listeners = new Set<() => void>();
  #rule: ProxyRule | undefined;
  #bucket: TokenBucket | undefined;

  constructor(from: NodeName, to: NodeName, random: Random) {
    this.from = from;
    this.to = to;
    this.#random = random;
  }

  get rule(): ProxyRule | undefined {
    return this.#rule;
  }

  set rule(rule: ProxyRule | undefined) {
    this.#rule = rule;
    this.use.setBlocked(rule?.kind === 'drop' || rule?.kind === 'reset', performance.now());
    this.#bucket =
      rule?.kind === 'limit' ? new TokenBucket(rule.bytesPerSecond, performance.now()) : undefined;
    for (const listener of this.#listeners) listener();
  }

  /** `listener` is called after each change of the rule. */
  listen(listener: () => void): void {
    this.#listeners.add(listener);
  }

  unlisten(listener: () => void): void {
    this.#listeners.delete(listener);
  }

  /** The delay for data that is sent now, in milliseconds. */
  delayMs(): number {
    if (this.#rule?.kind !== 'delay') return 0;
    const { delayMs, jitterMs = 0 } = this.#rule;
    return Math.max(0, delayMs + jitterMs * (2 * this.#random.next() - 1));
  }

  /** Takes up to `bytes` from the limit; returns how many may pass now. */
  take(bytes: number): number {
    return this.#bucket === undefined ? bytes : this.#bucket.take(bytes, performance.now());
  }

  /** Milliseconds until more bytes may pass. */
  waitMs(): number {
    return this.#bucket?.waitMs() ?? 0;
  }
}
