// Checks watches against the guarantees that etcd documents for them: ordered, unique, reliable, atomic, resumable and bookmarkable.
// Each violation has one kind, so that allowing it leaves the others checked.

import { firstIndex } from '../../../first-index.ts';
import type { KvWatch, WatchEvent } from '../specification/kv-history.ts';
import type { KnownChange } from './change-log.ts';
import type { Findings } from './findings.ts';
import { type Delivery, type WatchFault, watchFinding } from './watch-findings.ts';

export class CheckedWatch {
  readonly watch: KvWatch;
  readonly deliveries: Delivery[] = [];
  readonly #written: readonly KnownChange[];
  readonly #allow: readonly string[];
  readonly #found: Findings;
  /** By revision: its first event. */
  readonly #firstAt = new Map<number, Delivery>();
  /** By revision and key: the first delivery of each further event. Only a batch has those. */
  readonly #further = new Map<string, Delivery>();
  #lastEvent: Delivery | undefined;
  #progress: Delivery | undefined;
  /** One violation often causes others, so only the first one of a watch is reported. */
  #hasFailed = false;

  /** `written`: the known changes under the watch's prefix. */
  constructor(watch: KvWatch, written: readonly KnownChange[], allow: readonly string[], found: Findings) {
    this.watch = watch;
    this.#written = written;
    this.#allow = allow;
    this.#found = found;
  }

  /** `invocationOf`: when the write of a change began; -1 if its write is not known. */
  check(invocationOf: (change: KnownChange) => number): void {
    const faults: WatchFault[] = [];
    const ends = this.watch.stretches.map(({ start: first, openedAt, messages }) => {
      const owed =
        openedAt === undefined ? undefined : this.#written.find((each) => invocationOf(each) > openedAt);
      const start = Math.min(first, owed?.revision ?? Infinity);
      for (const message of messages) {
        for (const event of message.events)
          this.#onEvent({ message, revision: event.revision, event }, event, faults);
        if (message.progress !== undefined)
          this.#onProgress({ message, revision: message.progress, event: undefined }, faults);
      }
      return [start, this.#lastEvent?.revision ?? -Infinity, this.#progress?.revision ?? -Infinity] as const;
    });
    for (const [start, reached, reported] of ends) this.#findUndelivered(start, reached, reported, faults);
    for (const fault of faults.sort((a, b) => a.at - b.at)) this.report(fault);
  }

  /** Reports the first change after the last event, if `isOverdue` says that the watch had time enough to deliver it. */
  checkCaughtUp(isOverdue: (change: KnownChange, poll: number) => boolean): void {
    const { lastPoll, stretches } = this.watch;
    const next = Math.max(stretches.at(-1)?.start ?? Infinity, (this.#lastEvent?.revision ?? -Infinity) + 1);
    const change = this.#written[this.#indexOf(next)];
    if (lastPoll === undefined || change === undefined || this.#lastEvent?.message.id === lastPoll) return;
    if (!isOverdue(change, lastPoll)) return;
    const clause = `never delivered ${this.#found.change(change)}`;
    const missing = { change, near: change.revision };
    this.report({ kind: 'unseen', clause, at: this.deliveries.length, missing, others: [change.by] });
  }

  report(fault: WatchFault): void {
    if (this.#hasFailed) return;
    this.#hasFailed = !this.#allow.includes(fault.kind);
    this.#found.add(fault.kind, () =>
      watchFinding(this.watch, this.deliveries, this.#written, fault, this.#found),
    );
  }

  #onEvent(delivery: Delivery, event: WatchEvent, faults: WatchFault[]): void {
    const { revision, message } = delivery;
    const at = this.deliveries.push(delivery) - 1;
    const found = this.#found;
    const add = (kind: WatchFault['kind'], how: string, other?: Delivery): void =>
      void faults.push({
        kind,
        clause: `delivered ${found.change(event)}${how}`,
        at,
        others: [other?.message.id],
      });
    if (!event.key.startsWith(this.watch.prefix)) return add('unexpected', '');
    if (revision < (this.watch.from ?? revision)) add('early', '');
    const [last, progress] = [this.#lastEvent, this.#progress];
    const earlier = this.#deliveryOf(revision, event.key);
    // A watch that goes back repeats events: that is a matter of order unless one of the two is allowed.
    const isAllowedRepeat =
      earlier !== undefined && (this.#allow.includes('duplicated') || this.#allow.includes('unordered'));
    if (last !== undefined && revision < last.revision && !isAllowedRepeat)
      add('unordered', ` after revision ${found.revision(last.revision)}`, last);
    if (earlier !== undefined) return add('duplicated', ' twice', earlier);
    const first = this.#firstAt.get(revision) ?? delivery;
    if (first.message !== message) add('split', ' in a later response than the rest of that revision', first);
    if (progress !== undefined && revision <= progress.revision)
      add(
        'overtaken',
        ` after it had reported progress to revision ${found.revision(progress.revision)}`,
        progress,
      );
    if (first === delivery) this.#firstAt.set(revision, delivery);
    else this.#further.set(`${revision} ${event.key}`, delivery);
    if (revision > (last?.revision ?? -Infinity)) this.#lastEvent = delivery;
  }

  #deliveryOf(revision: number, key: string): Delivery | undefined {
    const first = this.#firstAt.get(revision);
    return first === undefined || first.event?.key === key ? first : this.#further.get(`${revision} ${key}`);
  }

  #onProgress(delivery: Delivery, faults: WatchFault[]): void {
    const { revision } = delivery;
    const at = this.deliveries.push(delivery) - 1;
    const ahead = [this.#lastEvent, this.#progress].find(
      (each) => each !== undefined && each.revision > revision,
    );
    if (ahead !== undefined) {
      const what = `${ahead.event === undefined ? 'progress to' : 'an event at'} revision ${this.#found.revision(ahead.revision)}`;
      const clause = `reported progress to revision ${this.#found.revision(revision)} after ${what}`;
      faults.push({ kind: 'unordered', clause, at, others: [ahead.message.id] });
    }
    if (revision > (this.#progress?.revision ?? -Infinity)) this.#progress = delivery;
  }

  /** `reached`: the revision of the last event. `reported`: the revision of the last progress notification. */
  #findUndelivered(start: number, reached: number, reported: number, faults: WatchFault[]): void {
    const found = this.#found;
    let at = 0;
    for (
      let i = this.#indexOf(start);
      (this.#written[i]?.revision ?? Infinity) <= Math.max(reached, reported);
      i++
    ) {
      const change = this.#written[i] as KnownChange;
      const { revision, key, by } = change;
      if (this.#deliveryOf(revision, key) !== undefined) continue;
      const isPassed = (each: Delivery): boolean =>
        revision < reached ? each.event !== undefined && each.revision > revision : each.revision >= revision;
      while (!isPassed(this.deliveries[at] as Delivery) && at < this.deliveries.length - 1) at++;
      const fault = { at, missing: { change, near: revision }, others: [by] };
      const add = (kind: WatchFault['kind'], clause: string): void =>
        // A watch that may lose events may also lose a part of a revision, or the last one before a notification.
        void faults.push({ ...fault, kind: this.#allow.includes('missed') ? 'missed' : kind, clause });
      const missed = found.change(change);
      if (revision < reached)
        add(
          'missed',
          `skipped ${missed} and delivered revision ${found.revision(this.deliveries[at]?.revision ?? reached)}`,
        );
      else {
        if (revision === reached)
          add('split', `delivered a part of revision ${found.revision(revision)} without ${missed}`);
        if (revision <= reported) {
          const index = this.deliveries.findIndex(
            (each, n) => n >= at && each.event === undefined && each.revision >= revision,
          );
          fault.at = index === -1 ? at : index;
          const progress = found.revision(this.deliveries[index]?.revision ?? reported);
          add('overtaken', `reported progress to revision ${progress} before it had delivered ${missed}`);
        }
      }
    }
  }

  #indexOf(revision: number): number {
    return firstIndex(this.#written.length, (i) => (this.#written[i] as KnownChange).revision >= revision);
  }
}
