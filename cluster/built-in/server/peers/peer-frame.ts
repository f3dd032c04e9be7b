// The frames between nodes. Only the first one of a connection is validated: the others have passed a checksum and come from
// a node of the same version.

import * as v from 'valibot';
import type { Address } from '../../../../harness/core/environment.ts';
import type { Message } from '../../raft/messages.ts';
import type { Reply, Request } from '../request.ts';
import { FrameError } from './frames.ts';

/** Must increase when nodes of the previous version would misunderstand a frame. Nodes of other versions are refused. */
export const protocolVersion = 9;

export type PeerFrame =
  | Hello
  /**
   * Refuses the node with this incarnation: the sender has seen another one under its name, or this one with more data,
   * which was added with number `join`.
   */
  | { readonly kind: 'turned-away'; readonly incarnation: string; readonly join: number }
  /** The node with this incarnation was added with number `join`. It must repeat its hello with that number. */
  | { readonly kind: 'joined'; readonly incarnation: string; readonly join: number }
  /** Asks about a node that has dialed the sender, whose log may lack its addition. Earlier versions ignore this. */
  | { readonly kind: 'locate'; readonly node: string }
  /** The answer to `locate`, if the node is a member in the sender's log. */
  | { readonly kind: 'located'; readonly node: string; readonly address: Address }
  | { readonly kind: 'raft'; readonly message: Message }
  /** Any request but a read. The sender never reuses an `id`, not even after a restart. */
  | { readonly kind: 'forward'; readonly id: string; readonly request: Request }
  | { readonly kind: 'forwarded'; readonly id: string; readonly reply: Reply };

const requestKinds: ReadonlySet<Message['kind']> = new Set([
  'request-vote',
  'pre-vote',
  'append',
  'install',
  'ask-read',
]);

/** Whether the receiver answers this frame. */
export function isRequest(frame: PeerFrame): boolean {
  return frame.kind === 'forward' || (frame.kind === 'raft' && requestKinds.has(frame.message.kind));
}

/** Whether this frame answers another. */
export function isResponse(frame: PeerFrame): boolean {
  if (frame.kind !== 'raft') return frame.kind === 'forwarded';
  return !requestKinds.has(frame.message.kind) && frame.message.kind !== 'timeout-now';
}

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const hello = v.strictObject({
  kind: v.literal('hello'),
  version: v.literal(protocolVersion),
  /** Excludes nodes of other clusters. */
  cluster: v.string(),
  from: v.string(),
  to: v.string(),
  /** Excludes nodes that have lost their data. */
  life: v.strictObject({ incarnation: v.pipe(v.string(), v.regex(/^[0-9a-f]{16}$/)), join: count }),
});

/** The first frame of every connection. */
export type Hello = Readonly<v.InferOutput<typeof hello>>;

/** Throws FrameError. The version is checked first, because another one may have another format. */
export function helloOf(payload: unknown): Hello {
  const { kind, version = 1 } = Object(payload) as { readonly kind?: unknown; readonly version?: unknown };
  if (kind !== 'hello') throw new FrameError('no hello');
  if (version !== protocolVersion) {
    const found = JSON.stringify(version).slice(0, 40);
    throw new FrameError(`a hello with protocol version ${found}, ours is ${protocolVersion}`);
  }
  const parsed = v.safeParse(hello, payload);
  if (!parsed.success) throw new FrameError('a hello that is not valid');
  return parsed.output;
}
