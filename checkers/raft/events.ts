// What the checker of Raft's rules reads: the messages of the paper's figures 2 and 13, as each node sent and received them.
// Section numbers (§) refer to Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm (Extended Version)".

/** An entry's place in a log. The term is 0 if the log is empty there, or if the message does not give it. */
export interface Position {
  readonly index: number;
  readonly term: number;
}

export interface RaftEntry {
  /** 0 if it was not read. */
  readonly term: number;
  /** Of its command, as far as that was decoded. Absent if the entry has no member that is known to hold one. */
  readonly hash?: string;
  /** Of the rest of its command. Different bytes may encode the same value. */
  readonly bytesHash?: string;
  /** It may change the members of the cluster. */
  readonly isConfiguration?: true;
  /** Only the whole run shows whether they mark such a change. */
  readonly memberFields?: readonly MemberField[];
}

/** A field of an entry whose name suggests the cluster's members, or that gives a type with such a name. */
export interface MemberField {
  /** A hash, since the name may be the store's data. */
  readonly name: string;
  /** Of its value. */
  readonly hash: string;
  /** The value is an array or an object. */
  readonly isList?: true;
}

/** How a message traveled. An asterisk stands for each part of a path that may be the store's data. */
export type Origin = {
  /** The path, the RPC method or the type of the message, or of the request that it answers. */
  readonly method: string;
  /** What the adapter's `raftMessage` gets with it. */
  readonly label: string;
  readonly isResponse?: true;
};

interface Addressed {
  /** A request and its reply have the same one. */
  readonly id?: string;
  /** Set if the nodes run several Raft groups. */
  readonly group?: string;
  /** Its JSON without the values, if a member that matters was not found. */
  readonly outline?: string;
  /** Set if it has an outline, and was read from the network. */
  readonly origin?: Origin;
}

export interface VoteRequest extends Addressed {
  readonly type: 'vote';
  readonly term: number;
  /** The candidate's last entry. */
  readonly last?: Position;
  /** It gives no last index. Either that is zero, or the store has another name for it. */
  readonly omitsIndex?: true;
  /** It names neither its type nor a candidate, like a refusal that gives the voter's log and omits `false`. */
  readonly isAnonymous?: true;
  /** Its store asks only the voters of the candidate's configuration, and never a learner. */
  readonly isForVoter?: true;
  /** All requests up to this one had one shape on the network. Never set in a node's own file, which may omit what tells them apart. */
  readonly hasSoleShape?: true;
  readonly isPreVote?: true;
}

export interface VoteReply extends Addressed {
  readonly type: 'vote-reply';
  readonly term?: number;
  /** Absent if the reply does not say, as when an encoder omits `false`. */
  readonly granted?: boolean;
  readonly isPreVote?: true;
}

export interface Append extends Addressed {
  readonly type: 'append';
  readonly term: number;
  /** Absent in a bare heartbeat, and in some stores if the entries begin the log. */
  readonly prev?: Position;
  /** It gives no previous index. Either that is zero, or the store has another name for it. */
  readonly omitsIndex?: true;
  readonly entries: readonly RaftEntry[];
  /** The term of some entry was not found. */
  readonly hasUnreadEntries?: true;
  /** It also carries a snapshot up to this index. */
  readonly snapshotIndex?: number;
  /** It has an unread part with room for a snapshot. */
  readonly mayHoldSnapshot?: true;
  readonly commit?: number;
}

/** It has none of an append's members, so any node may have sent it. */
export interface Heartbeat extends Addressed {
  readonly type: 'heartbeat';
  readonly term: number;
  readonly commit?: number;
}

export interface Snapshot extends Addressed {
  readonly type: 'snapshot';
  readonly term: number;
  readonly last: Position;
}

/** Many stores answer a snapshot with this message too. */
export interface AppendReply extends Addressed {
  readonly type: 'append-reply';
  /** 0 if it gives none. */
  readonly term: number;
  readonly success?: boolean;
  readonly matchIndex?: number;
  /** The previous index of its request, if it repeats that. */
  readonly prevIndex?: number;
  /** In a refusal that names no conflicting term: the index from which the follower asks for entries. */
  readonly missingIndex?: number;
  /** The end of the follower's log. */
  readonly lastIndex?: number;
  /** The follower's commit index. */
  readonly commit?: number;
}

/** Anything else between two nodes. It may have been a vote, an acknowledgment or a snapshot in a form that was not recognized. */
export interface OtherMessage extends Addressed {
  readonly type: 'other';
  /** It may even have been an append. */
  readonly mayHoldEntries?: true;
  /** It is known to be no vote, append or reply. */
  readonly isUnrelated?: true;
  /** It is no snapshot either. */
  readonly isTrivial?: true;
  readonly term?: number;
}

export type RaftRequest = VoteRequest | Append | Heartbeat | Snapshot;
export type RaftMessage = RaftRequest | VoteReply | AppendReply | OtherMessage;

export interface Transfer<Message extends RaftMessage = RaftMessage> {
  readonly kind: 'send' | 'receive';
  /** Nanoseconds since the start of the history; negative while the cluster starts. */
  readonly time: number;
  readonly node: string;
  readonly peer: string;
  readonly message: Message;
  /** The number of the connection that carried it. */
  readonly channel?: number;
  /** For `receive`: the index of its `send` among the events, if that is known. */
  readonly sentAs?: number;
}

/** The node's process is started, for the first time or again. */
export interface Start {
  readonly kind: 'start';
  readonly time: number;
  readonly node: string;
}

export type RaftEvent = Transfer | Start;

export interface RaftRecording {
  /**
   * `network`: everything between the nodes, in the order in which it happened. `files`: what the nodes wrote down themselves, so
   * messages may be missing, and only the events of one node are known to be in order.
   */
  readonly source: 'network' | 'files';
  /** They can be read several times. */
  readonly events: Iterable<RaftEvent>;
  /** The run had more messages than are recorded. */
  readonly isCutOff?: true;
  /** Why, as a clause. Default: `reachedLimit`. */
  readonly cutOffReason?: string;
}

export const reachedLimit = 'the recording had reached its limit';

export function isRequest(message: RaftMessage): message is RaftRequest {
  const { type } = message;
  return type === 'append' || type === 'heartbeat' || type === 'vote' || type === 'snapshot';
}

export function isUnread(message: RaftMessage): message is OtherMessage & { readonly isUnrelated?: never } {
  return message.type === 'other' && !message.isUnrelated;
}

/** A reply answers a request of its own family. */
export type Family = 'vote' | 'log';

export function familyOf({ type }: RaftMessage): Family {
  return type === 'vote' || type === 'vote-reply' ? 'vote' : 'log';
}

/** Empty if the messages name no group. Undefined for a start and an unread message, which belong to all groups. */
export function groupOf(event: RaftEvent): string | undefined {
  return event.kind === 'start' || event.message.type === 'other' ? undefined : (event.message.group ?? '');
}

export function hasEntries(message: RaftMessage): boolean {
  return message.type === 'append' && message.entries.length > 0;
}

/** The index up to which a request calls entries committed. */
export function committedIndex(message: Append | Heartbeat | Snapshot): number | undefined {
  return message.type === 'snapshot' ? message.last.index : message.commit;
}

/** The last entry that an append or a snapshot names. Undefined for any other message. */
export function endOf(message: RaftMessage): Position | undefined {
  if (message.type === 'snapshot') return message.last;
  if (message.type !== 'append') return undefined;
  const { prev, entries } = message;
  const last = entries.at(-1);
  return prev === undefined || last === undefined
    ? prev
    : { index: prev.index + entries.length, term: last.term };
}

/** §5.4.1: whether a log that ends with `a` is less up to date than one that ends with `b`. */
export function isOlder(a: Position, b: Position): boolean {
  return a.term < b.term || (a.term === b.term && a.index < b.index);
}

export function entryText({ index, term }: Position): string {
  return term === 0 ? `entry ${index}` : `entry ${index} of term ${term}`;
}

/** Such as `ends with entry 7 of term 2`. A candidate has stated both numbers, so a term of 0 is not a missing one. */
export function logEndText({ index, term }: Position): string {
  return term === 0 && index <= 0 ? 'is empty' : `ends with entry ${index} of term ${term}`;
}
