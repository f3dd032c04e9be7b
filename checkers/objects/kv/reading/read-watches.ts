// Joins the calls of each watch into one stream. A `watch` opens the stream of its process, and each `poll` of that process continues it.

import { canonicalJson } from '../../../json.ts';
import type { ReceivedEvent, Request, Revision, WatchResponse } from '../kv-calls.ts';
import type { KvWatch, WatchEvent, WatchMessage } from '../specification/kv-history.ts';

interface OpenStretch {
  start: number;
  openedAt?: number | undefined;
  readonly messages: WatchMessage[];
}

interface OpenWatch extends KvWatch {
  from: number | undefined;
  lastPoll: number | undefined;
  startedBy?: NonNullable<KvWatch['startedBy']>;
  readonly stretches: OpenStretch[];
}

export interface WatchCall {
  readonly id: number;
  readonly completedAt: number;
  readonly process: number;
  readonly f: string;
  readonly prefix: string;
  readonly request: Request;
  /** Undefined if the call did not succeed. */
  readonly responses: readonly WatchResponse[] | undefined;
}

export class WatchReader {
  readonly watches: OpenWatch[] = [];
  readonly #byProcess = new Map<number, OpenWatch>();
  readonly #byName = new Map<string, OpenWatch>();
  readonly #numberOf: (revision: Revision) => number;
  readonly #isReadyAtOnce: boolean;

  /** `isReadyAtOnce`: whether the store has registered a watch by the completion of its `watch` call. */
  constructor(numberOf: (revision: Revision) => number, isReadyAtOnce: boolean) {
    this.#numberOf = numberOf;
    this.#isReadyAtOnce = isReadyAtOnce;
  }

  add(call: WatchCall): void {
    const { id, completedAt, process, f, request, responses } = call;
    const name = request.id === undefined ? undefined : `${process} ${canonicalJson(request.id)}`;
    const last = this.#byProcess.get(process);
    let watch = f === 'poll' ? (this.#byName.get(name ?? '') ?? last) : undefined;
    if (f === 'watch' && last !== undefined) {
      last.lastPoll = undefined;
      this.#byProcess.delete(process);
    }
    if (responses === undefined) return watch && interrupt(watch);
    watch ??= this.#open(call, name);
    watch.lastPoll = id;
    for (const { started, events, progress, compacted } of responses) {
      const stretch = watch.stretches.at(-1) as OpenStretch;
      if (compacted !== undefined) interrupt(watch);
      else if (started !== undefined) {
        const isFirst =
          watch.from === undefined &&
          watch.stretches.length === 1 &&
          stretch.messages.every((message) => message.events.length === 0);
        if (!isFirst) continue;
        watch.from = stretch.start = this.#numberOf(started) + 1;
        stretch.openedAt = undefined;
        watch.startedBy = { id, completedAt };
      } else {
        const message = {
          id,
          completedAt,
          events: events?.map(this.#eventOf) ?? [],
          progress: progress === undefined ? undefined : this.#numberOf(progress),
        };
        if (stretch.start === Infinity) {
          const first = message.events[0]?.revision ?? (message.progress ?? Infinity) + 1;
          stretch.start = Math.max(first, watch.from ?? first);
        }
        stretch.messages.push(message);
      }
    }
  }

  #open({ id, completedAt, f, process, prefix, request }: WatchCall, name: string | undefined): OpenWatch {
    const from = request.revision === undefined ? undefined : this.#numberOf(request.revision);
    const openedAt = from === undefined && f === 'watch' && this.#isReadyAtOnce ? completedAt : undefined;
    const stretches = [{ start: from ?? Infinity, openedAt, messages: [] }];
    const watch = { id, prefix, from, lastPoll: id, stretches };
    this.watches.push(watch);
    this.#byProcess.set(process, watch);
    if (name !== undefined) this.#byName.set(name, watch);
    return watch;
  }

  /** Shares the event unless its revision needs another number. */
  readonly #eventOf = (event: ReceivedEvent): WatchEvent => {
    const revision = this.#numberOf(event.revision);
    return revision === event.revision ? (event as WatchEvent) : { ...event, revision };
  };
}

function interrupt(watch: OpenWatch): void {
  watch.lastPoll = undefined;
  watch.stretches.push({ start: Infinity, messages: [] });
}
