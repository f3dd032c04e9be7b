// What a decoder finds in the bytes between two nodes.

import type { Json } from '../../checkers/json.ts';
import type { Unmarshaled } from './protocols/rafthttp/raftpb.ts';

/** Why bytes could not be read. It is saved and shown, so it must not quote them. */
export interface Obstacle {
  /** A noun phrase that completes "the nodes sent", such as "TLS records". */
  readonly seen: string;
  /** An imperative clause. Without one, the nodes have to write their messages to a file. */
  readonly remedy?: string;
}

/** One message. */
export interface Payload {
  /** Absent if it could not be read. */
  readonly json?: Json | undefined;
  /** Its bytes, decoded as etcd/raft's message. Only the run shows whether they are one. */
  readonly raftpb?: Unmarshaled | undefined;
  readonly obstacle?: Obstacle;
  /** Text that may name its type: the path of its HTTP request, its RPC method, or the word before it. */
  readonly label?: string | undefined;
  /** All else that came with it and may tell its receiver what it is, such as headers or a type byte. It is never saved. */
  readonly framing?: Json | undefined;
  /** In an HTTP response: the path of its request, which may have had no body. */
  readonly requestPath?: string;
  /** A request and its response have the same number within their connection. */
  readonly exchange?: { readonly number: number; readonly isResponse: boolean } | undefined;
}

export interface Found {
  readonly payload: Payload;
  /** How many bytes it takes to deliver it. */
  readonly end: number;
}

/** Ends the reading of a stream. All that follows in it counts as unread. */
export class UnreadableError extends Error {
  readonly obstacle: Obstacle;

  constructor(obstacle: Obstacle) {
    super(`cannot read ${obstacle.seen}`);
    this.obstacle = obstacle;
  }
}

/** The limits of every decoder. They also apply after decompression. */
export const maxMessageBytes = 16 * 1024 * 1024;
export const maxNesting = 64;

export const tooLarge: Obstacle = { seen: `a message of more than ${maxMessageBytes >> 20} MiB` };
export const tooDeep: Obstacle = { seen: `a message that is nested more than ${maxNesting} levels deep` };
