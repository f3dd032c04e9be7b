// Names Raft's messages as triggers do. A reply does not say what it answers, so its name depends on the messages before it.

import type { MessageEvent } from '../../../checkers/faults/trigger.ts';
import { RecentMap } from '../../../checkers/raft/collections.ts';
import type { Append, AppendReply, Heartbeat, Snapshot, Transfer } from '../../../checkers/raft/events.ts';
import type { NodeName } from '../../core/environment.ts';

type Reply = 'append-reply' | 'heartbeat-reply' | 'snapshot-reply';

/** The requests before these many have been lost. */
const maxOpenRequests = 1_000;

export class MessageEvents {
  /** By node, the last term in which it has sent an append. */
  readonly #ledTerms = new Map<NodeName, number>();
  /** By link and ID, what a reply to that request is. */
  readonly #owed = new RecentMap<string, Reply>(maxOpenRequests);
  /** By link, the last request that carried entries or a snapshot, until it is acknowledged. */
  readonly #unacknowledged = new Map<string, { readonly reply: Reply; readonly index: number }>();

  /** Must get every message that is sent, in order. */
  name({ node, peer, message }: Transfer): MessageEvent {
    switch (message.type) {
      case 'other':
        return 'message';
      case 'vote':
      case 'vote-reply':
        return message.isPreVote ? `pre-${message.type}` : message.type;
      case 'append-reply':
        return this.#nameReply(`${peer}>${node}`, message);
      case 'append':
      case 'heartbeat':
      case 'snapshot':
        return this.#nameRequest(node, `${node}>${peer}`, message);
    }
  }

  #nameRequest(node: NodeName, link: string, request: Append | Heartbeat | Snapshot): MessageEvent {
    const [event, index] = contentOf(request);
    const reply = `${event}-reply` as const;
    if (request.id !== undefined) this.#owed.set(`${link} ${request.id}`, reply);
    if (event !== 'heartbeat') this.#unacknowledged.set(link, { reply, index });
    if (request.type !== 'append' || this.#ledTerms.get(node) === request.term) return event;
    this.#ledTerms.set(node, request.term);
    return 'election';
  }

  #nameReply(link: string, { id, success, matchIndex = Infinity }: AppendReply): MessageEvent {
    if (success === false) return 'append-refusal';
    const owed = id === undefined ? undefined : this.#owed.get(`${link} ${id}`);
    if (owed !== undefined) return owed;
    const { reply = 'heartbeat-reply', index = 0 } = this.#unacknowledged.get(link) ?? {};
    if (matchIndex >= index) this.#unacknowledged.delete(link);
    return reply;
  }
}

/** What it carries, and up to which index. */
function contentOf(
  request: Append | Heartbeat | Snapshot,
): readonly ['append' | 'heartbeat' | 'snapshot', number] {
  if (request.type === 'snapshot') return ['snapshot', request.last.index];
  if (request.type === 'heartbeat') return ['heartbeat', 0];
  const { snapshotIndex, prev, entries } = request;
  if (snapshotIndex !== undefined) return ['snapshot', snapshotIndex];
  return entries.length === 0 ? ['heartbeat', 0] : ['append', (prev?.index ?? 0) + entries.length];
}
