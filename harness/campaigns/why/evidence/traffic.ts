// Matches the sends in a journal with the receives that read their bytes. Pure.

import { firstIndex } from '../../../../checkers/first-index.ts';
import { pushTo } from '../../../../checkers/push-to.ts';
import type { Activity, Transfer } from '../inspection/journal.ts';

export class Traffic {
  readonly activity: readonly Activity[];
  readonly #sends = new Map<Transfer, Transfer[]>();
  readonly #firstReceive = new Map<Transfer, Transfer>();

  constructor(activity: readonly Activity[]) {
    this.activity = activity;
    const unread = new Map<string, { send: Transfer; left: number }[]>();
    for (const event of activity) {
      if (event.kind === 'send') pushTo(unread, channelOf(event), { send: event, left: event.size });
      if (event.kind !== 'receive') continue;
      const queue = unread.get(channelOf(event)) ?? [];
      for (let left = event.size, [next] = queue; left > 0 && next !== undefined; [next] = queue) {
        const taken = Math.min(left, next.left);
        pushTo(this.#sends, event, next.send);
        if (!this.#firstReceive.has(next.send)) this.#firstReceive.set(next.send, event);
        left -= taken;
        next.left -= taken;
        if (next.left === 0) queue.shift();
      }
    }
  }

  sendsOf(receive: Transfer): readonly Transfer[] {
    return this.#sends.get(receive) ?? [];
  }

  /** The receive that read the send's first byte; undefined if it was never read. */
  receiveOf(send: Transfer): Transfer | undefined {
    return this.#firstReceive.get(send);
  }

  /** The events from `from` to `to`, inclusive. */
  between(from: number, to: number): readonly Activity[] {
    return this.activity.slice(this.#countBefore(from), this.#countBefore(to + 1));
  }

  #countBefore(time: number): number {
    return firstIndex(this.activity.length, (i) => (this.activity[i] as Activity).time >= time);
  }
}

/** One direction of a connection. A datagram is identified by its content. */
function channelOf({ kind, connection, side = 0, bytes }: Transfer): string {
  return connection === undefined
    ? `datagram ${bytes}`
    : `${connection} ${kind === 'send' ? side : 1 - side}`;
}
