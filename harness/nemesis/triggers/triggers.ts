// Lets faults, storms and scripts wait for an event of a node. The simulator stands still at each. In real time, a reply shows in the
// history, and a message once it has been read.

import { isMessageEvent, type Trigger } from '../../../checkers/faults/trigger.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { defined } from '../../core/defined.ts';
import type { NodeName } from '../../core/environment.ts';
import type { ExactMoment, MomentKind, MomentWatch } from '../../core/moment-watch.ts';
import type { Timer } from '../../core/time/clock.ts';
import type { RaftMessages } from '../raft-messages.ts';
import { MessageEvents } from './message-events.ts';
import { type Awaited, isAwaited, type Moment, momentKindOf } from './moment.ts';

/** Where the simulator does not announce messages, they are seen this much later at most. */
export const pollIntervalMs = 4;

export interface TriggerSources {
  readonly moments: MomentWatch | undefined;
  readonly raft: Pick<RaftMessages, 'findSource' | 'takeSent'>;
  readonly timer: Timer;
}

export interface Listener {
  readonly nodes: readonly NodeName[];
  readonly kinds: readonly MomentKind[];
  /** It may also get moments that only another listener has asked for. */
  readonly onMoment: (moment: Moment) => void;
}

export interface Wait {
  readonly timeoutMs?: number | undefined;
  readonly signal: AbortSignal;
  readonly isWanted?: (moment: Moment) => boolean;
}

export class Triggers {
  readonly #sources: TriggerSources;
  readonly #listeners = new Set<Listener>();
  readonly #pauses = new Set<readonly NodeName[]>();
  readonly #names = new MessageEvents();
  /** By process, the node of its open call. */
  readonly #openCalls = new Map<Op['process'], NodeName | undefined>();
  #polling: AbortController | undefined;
  #caught: ExactMoment | undefined;

  constructor(sources: TriggerSources) {
    this.#sources = sources;
  }

  /** Why this run cannot act at such a trigger, as a clause; undefined if it can. */
  whyImpossible({ when, event }: Pick<Trigger, 'when' | 'event'>): string | undefined {
    const { moments, raft } = this.#sources;
    const source = raft.findSource();
    const needsSource = isMessageEvent(event) && (event !== 'message' || moments === undefined);
    if (event === 'message' && needsSource && source === undefined)
      return "to see any store's messages, Faultline must intercept them, which needs --env sim and a store's own binaries (--system)";
    if (needsSource && source === undefined)
      return "Raft's messages cannot be read in this run; that needs `raft: true`, and an environment that shows them";
    const isExact = moments !== undefined && !(needsSource && source === 'files');
    if (isExact || (when === 'after' && event !== 'sync')) return undefined;
    return `to ${event === 'sync' ? 'see a sync' : 'act before a message leaves'}, Faultline must intercept it, which needs --env sim and a store's own binaries (--system)`;
  }

  /** Must get every event of the history. */
  observe({ process, type, node }: Op): void {
    if (process === 'nemesis') return;
    if (type === 'invoke') return void this.#openCalls.set(process, node);
    this.#openCalls.delete(process);
    if (type === 'ok' && node !== undefined && this.#sources.moments === undefined)
      this.#announce([{ node, event: 'reply' }]);
  }

  /** The simulator cannot tell a reply to a client from one to Faultline's own requests for a node's status. */
  pausePolls(nodes: readonly NodeName[]): Disposable {
    this.#pauses.add(nodes);
    return { [Symbol.dispose]: () => void this.#pauses.delete(nodes) };
  }

  mayPoll(node: NodeName): boolean {
    return !this.#pauses.values().some((nodes) => nodes.includes(node));
  }

  listen(listener: Listener): Disposable {
    // Earlier messages are not for this listener.
    const earlier = listener.kinds.includes('message') ? this.#takeMessages() : [];
    if (this.#isPolling) this.#announce(earlier);
    this.#listeners.add(listener);
    this.#updateWatch();
    return {
      [Symbol.dispose]: () => {
        if (this.#listeners.delete(listener)) this.#updateWatch();
      },
    };
  }

  /** Resolves at the moment, to the trigger that names it, or to undefined after the timeout. The caller must strike at once. */
  async wait(awaited: Awaited, { timeoutMs, signal, isWanted }: Wait): Promise<Trigger | undefined> {
    const found = Promise.withResolvers<Moment | undefined>();
    using _ = this.listen({
      nodes: awaited.nodes,
      kinds: [momentKindOf(awaited)],
      onMoment(moment) {
        if (isAwaited(awaited, moment) && isWanted?.(moment) !== false) found.resolve(moment);
      },
    });
    const moment = await this.within(found.promise, { timeoutMs, signal });
    return moment && this.strikeAt(moment, awaited.when);
  }

  /** Resolves to undefined after the timeout, or once the signal is aborted. */
  async within<Result>(awaited: Promise<Result>, { timeoutMs, signal }: Wait): Promise<Result | undefined> {
    const [end, expired] = [new AbortController(), Promise.withResolvers<undefined>()];
    const expire = (): void => expired.resolve(undefined);
    signal.addEventListener('abort', expire, { signal: end.signal });
    if (signal.aborted) expire();
    if (timeoutMs !== undefined) void this.#sources.timer.sleep(timeoutMs, end.signal).then(expire);
    return Promise.race([awaited, expired.promise]).finally(() => end.abort('done'));
  }

  /** Makes the faults that follow at once strike on this side of the moment. */
  strikeAt({ node, event, to, exact }: Moment, when: Trigger['when']): Trigger {
    this.#caught = exact;
    if (exact !== undefined && event !== 'sync')
      this.#sources.moments?.decide(exact, when === 'after' ? 'through' : 'unsent');
    return { when, node, event, ...defined({ to }) };
  }

  /** Holds the message of the last `strikeAt`. Returns its release, or undefined if it is too late. */
  holdCaught(): (() => void) | undefined {
    return this.#caught && this.#sources.moments?.hold(this.#caught);
  }

  get #isPolling(): boolean {
    return this.#polling?.signal.aborted === false;
  }

  #updateWatch(): void {
    const { moments, raft } = this.#sources;
    const listeners = [...this.#listeners];
    const nodes = new Set(listeners.flatMap((each) => each.nodes));
    const kinds = listeners.flatMap((each) => each.kinds);
    moments?.watch([...nodes], kinds, (exact) => this.#announce(this.#describe(exact)));
    const source = kinds.includes('message') ? raft.findSource() : undefined;
    if (source === 'files' || (source === 'network' && moments === undefined)) void this.#poll();
    else this.#polling?.abort('done');
  }

  async #poll(): Promise<void> {
    if (this.#isPolling) return;
    const { signal } = (this.#polling = new AbortController());
    while (!signal.aborted) {
      await this.#sources.timer.sleep(pollIntervalMs, signal);
      if (!signal.aborted) this.#announce(this.#takeMessages());
    }
  }

  #takeMessages(): readonly Moment[] {
    return this.#sources.raft.takeSent().map((sent) => {
      const { node, peer: to, message } = sent;
      return { node, to, event: this.#names.name(sent), message };
    });
  }

  /** One write may hold several of Raft's messages, or only the start of one. */
  #describe(moments: readonly ExactMoment[]): readonly Moment[] {
    const sent =
      !this.#isPolling && moments.some(({ kind }) => kind === 'message') ? this.#takeMessages() : [];
    return moments.flatMap((exact): readonly Moment[] => {
      const { kind, node, peer: to } = exact;
      if (kind === 'reply')
        return this.#openCalls.values().some((each) => each === node) ? [{ node, event: kind, exact }] : [];
      if (to === undefined) return [{ node, event: 'sync', exact }];
      const read = sent.filter((each) => each.node === node && each.to === to);
      return read.length === 0
        ? [{ node, to, event: 'message', exact }]
        : read.map((each) => ({ ...each, exact }));
    });
  }

  #announce(moments: readonly Moment[]): void {
    for (const moment of moments) for (const listener of this.#listeners) listener.onMoment(moment);
  }
}
