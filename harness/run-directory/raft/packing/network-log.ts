// The events that a tap has shown. A kernel keeps sending what a killed process has written, even after the node's next start. Such
// a message belongs to the old process, so its `send` is read before that start. It had been written by then. Pure.

import type { RaftEvent, Start, Transfer } from '../../../../checkers/raft/events.ts';
import { EventLog } from './event-log.ts';
import { mergeLogs } from './merge-logs.ts';

export class NetworkLog {
  /** In the order in which they were seen. */
  readonly seen = new EventLog();
  /** By node, the indexes of its `start` events. */
  readonly #starts = new Map<string, readonly number[]>();
  /** By the index of a `send`, the index of the `start` that it belongs before. */
  readonly #lateSends = new Map<number, number>();

  addStart(start: Start): void {
    this.#starts.set(start.node, [...(this.#starts.get(start.node) ?? []), this.seen.add(start)]);
  }

  /** `incarnation` is how often the node had started when it wrote the message. Returns a function that adds its arrival. */
  addSend(send: Transfer, incarnation: number): (time: number) => void {
    const index = this.seen.add(send);
    const nextStart = this.#starts.get(send.node)?.[incarnation];
    if (nextStart !== undefined) this.#lateSends.set(index, nextStart);
    return (time) => this.seen.addArrival(time, index);
  }

  withoutMessages(): NetworkLog {
    const log = new NetworkLog();
    const starts = [...this.#starts.values()].flat().sort((a, b) => a - b);
    for (const index of starts) log.addStart(this.seen.at(index) as Start);
    return log;
  }

  /** The events so far, with times counted from `origin`. They can be read several times. */
  events(origin: number): Iterable<RaftEvent> {
    const [log, late] = [this.seen, this.#lateSends];
    if (late.size === 0) return mergeLogs([log], origin);
    const rankOf = (index: number): number => {
      const start = late.get(index);
      return start === undefined ? index : start - 0.5;
    };
    const order = Array.from({ length: log.length }, (_, index) => index).sort(
      (a, b) => rankOf(a) - rankOf(b),
    );
    const places = new Uint32Array(order.length);
    for (const [place, index] of order.entries()) places[index] = place;
    return {
      *[Symbol.iterator]() {
        for (const index of order) {
          const [event, start] = [log.at(index, origin), late.get(index)];
          if (start !== undefined) yield Object.assign(event, { time: log.at(start, origin).time });
          else if (event.kind !== 'receive' || event.sentAs === undefined) yield event;
          else yield Object.assign(event, { sentAs: places[event.sentAs] as number });
        }
      },
    };
  }
}
