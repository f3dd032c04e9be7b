// The model's messages, with every fact that some spelling reveals.

import type { Entry, Position } from './log.ts';

export interface VoteRequest {
  readonly type: 'vote';
  readonly term: number;
  readonly last: Position;
  readonly isPreVote: boolean;
  readonly votersOnly: boolean;
}

export interface VoteReply {
  readonly type: 'vote-reply';
  readonly term: number;
  readonly request: VoteRequest;
  readonly granted: boolean;
  /** The voter's last entry. */
  readonly last: Position;
}

export interface Append {
  readonly type: 'append';
  readonly term: number;
  readonly prev: Position;
  readonly entries: readonly Entry[];
  readonly commit: number;
}

export interface Heartbeat {
  readonly type: 'heartbeat';
  readonly term: number;
  readonly commit: number;
}

export interface Snapshot {
  readonly type: 'snapshot';
  readonly term: number;
  readonly leader: string;
  readonly last: Position;
  readonly contents: readonly Entry[];
  readonly chunk: 'only' | 'first' | 'last';
}

/** Asks a follower to send its snapshot to another one. */
export interface Delegation {
  readonly type: 'delegation';
  readonly term: number;
  readonly target: string;
}

export type LeaderRequest = Append | Heartbeat | Snapshot;

export interface Outcome {
  readonly success: boolean;
  readonly matchIndex?: number;
  /** The index at which the leader should continue. */
  readonly conflictIndex?: number;
  /** Set if the follower has an entry of another term at the refused position. */
  readonly conflictTerm?: number;
}

export interface FollowerReply extends Outcome {
  readonly type: 'follower-reply';
  readonly term: number;
  readonly request: LeaderRequest;
  /** The follower's last index before it handled the request. */
  readonly lastIndex: number;
  readonly commit: number;
}

export type Message = VoteRequest | VoteReply | LeaderRequest | FollowerReply | Delegation;

export interface Packet<Content extends Message = Message> {
  readonly from: string;
  readonly to: string;
  /** Unique to a request and its replies. */
  readonly call: number;
  readonly message: Content;
}

export type TraceEvent =
  | { readonly kind: 'start'; readonly tick: number; readonly node: string }
  | {
      readonly kind: 'send' | 'receive';
      readonly tick: number;
      readonly node: string;
      readonly packet: Packet;
    };
