// Tells from Raft's messages which node leads: only a leader sends appends.

import type { RaftEvent, RaftMessage } from '../../../../checkers/raft/events.ts';
import type { NodeName } from '../../../core/environment.ts';
import type { LeaderClaim } from '../../../core/system.ts';
import { nanosPerSecond } from '../../../core/time/clock.ts';

/** Several heartbeats of a slow store. */
const maxSilenceNanos = 3 * nanosPerSecond;

export class AppendEvidence {
  /** For each node that may still lead: its term, and when it last acted as the leader. */
  readonly #latest = new Map<NodeName, { readonly term: number; time: number }>();
  /** The groups in which each node has sent appends. */
  readonly #groups = new Map<NodeName, Set<string | undefined>>();

  /** Must receive each node's starts and sent messages, in order. */
  observe(event: RaftEvent, time = event.time): void {
    if (event.kind === 'start') this.#latest.delete(event.node);
    else if (event.kind === 'send') this.#onSend(event.node, event.message, time);
  }

  /** Those of the recent leaders that have the highest term. Undefined unless these nodes have sent appends, all in one group. */
  leadersAmong(nodes: readonly NodeName[], now: number): readonly LeaderClaim[] | undefined {
    const groups = new Set(nodes.flatMap((node) => [...(this.#groups.get(node) ?? [])]));
    if (groups.size !== 1) return undefined;
    const recent = nodes.flatMap((node) => {
      const latest = this.#latest.get(node);
      return latest !== undefined && now - latest.time <= maxSilenceNanos ? { node, term: latest.term } : [];
    });
    const highestTerm = Math.max(...recent.map(({ term }) => term));
    return recent.filter(({ term }) => term === highestTerm);
  }

  #onSend(node: NodeName, message: RaftMessage, time: number): void {
    const { type, term, group } = message;
    const latest = this.#latest.get(node);
    if (term === undefined || type === 'other' || 'isPreVote' in message || term < (latest?.term ?? 0))
      return;
    if (term !== latest?.term) this.#latest.delete(node);
    // An idle leader may send nothing but heartbeats.
    else if (type === 'heartbeat' || type === 'append') latest.time = time;
    if (message.type !== 'append' || message.omitsIndex) return;
    this.#latest.set(node, { term, time });
    this.#groups.set(node, (this.#groups.get(node) ?? new Set<string | undefined>()).add(group));
  }
}
