// What it takes to add a protocol to the table in `protocols/table.ts`.

import type { Input, Reading } from './input.ts';

/** The caller has opened the connection. */
export type Side = 'caller' | 'callee';

/** Reads one connection. It is called once for each side, and the two calls may share state. */
export type Decoder = (input: Input, side: Side) => Reading;

/** The same object for all connections to the nodes of one role, so it can be the key of a cache. */
export interface Project {
  /** Where the project's `.proto` files are looked for. */
  readonly directories: readonly string[];
  /** The absolute paths of the `.proto` files that the adapter names instead. */
  readonly protoFiles?: readonly string[] | undefined;
}

export interface Protocol {
  /** For messages, as in "damaged gRPC". */
  readonly name: string;
  /** `raft`: it is the transport of a Raft library, so no other protocol between the same nodes carries Raft. */
  readonly carries?: 'json' | 'raft';
  /**
   * Whether a side of this protocol begins with these bytes; undefined if it takes more to tell. It must say no as soon as it can,
   * since the messages of all later protocols wait for that. A protocol whose caller speaks first says no for the callee.
   */
  recognizes(first: Buffer, side: Side): boolean | undefined;
  /** `tunnel` makes a decoder for whatever protocol follows, as after HTTP's `CONNECT`. */
  decoder(project: Project, tunnel: () => Decoder): Decoder;
}

/** For `recognizes`: whether the bytes begin with this Latin-1 text, or undefined if they are only a part of it. */
export function beginsWith(first: Buffer, text: string): boolean | undefined {
  if (!text.startsWith(first.toString('latin1', 0, text.length))) return false;
  return first.length >= text.length ? true : undefined;
}
