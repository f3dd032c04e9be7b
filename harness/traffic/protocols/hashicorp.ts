// hashicorp/raft's NetworkTransport. A request is a type byte and a MessagePack map. Replies come in the same order, each as an error
// text and a map. The result has the paper's names.

import { fromHashicorp } from '../../../checkers/raft/reading/libraries/hashicorp.ts';
import { Members } from '../../../checkers/raft/reading/members.ts';
import type { Input, Reading } from '../input.ts';
import { beginsWith, type Protocol } from '../protocol.ts';
import { readValue } from './hashicorp/message-pack.ts';
import { replyLabel } from './rpc-values.ts';

/** By their type bytes. */
const calls = ['AppendEntries', 'RequestVote', 'InstallSnapshot', 'TimeoutNow', 'RequestPreVote'] as const;
type Call = (typeof calls)[number];

/** The members that the transport itself has to read. */
interface Fields {
  readonly Entries?:
    | readonly { readonly Term: number; readonly Type: number; readonly Data: Uint8Array | null }[]
    | null;
  readonly Size: number;
}

/** Which member comes first depends on the call, the version and the codec. */
const firstKeys = ['Addr', 'Candidate', 'Configuration', 'Entries', 'ProtocolVersion'].map(
  (name) => String.fromCharCode(0xa0 + name.length) + name,
);
const maxPipelinedRequests = 10_000;

export const hashicorp: Protocol = {
  name: 'hashicorp/raft messages',
  carries: 'raft',
  recognizes(first, side) {
    if (side === 'callee') return false;
    const request = first.subarray(prefixSize(first));
    const [type = 0, map] = request;
    if (type >= calls.length || (map !== undefined && !isMap(map))) return false;
    const answers = firstKeys.map((key) => beginsWith(request.subarray(2), key));
    return answers.includes(undefined) ? undefined : answers.includes(true);
  },
  decoder() {
    const unanswered: Call[] = [];
    return (input, side) =>
      side === 'caller' ? readRequests(input, unanswered) : readReplies(input, unanswered);
  },
};

function isMap(byte = 0): boolean {
  return byte >> 4 === 8;
}

/** Consul, Nomad and rqlite share a port among protocols, and name each with one byte. */
function prefixSize(first: Buffer): number {
  return isMap(first[1]) ? 0 : 1;
}

function* readRequests(input: Input, unanswered: Call[]): Reading {
  yield* input.pass(prefixSize(yield* input.peek(2)));
  for (let number = 0; ; number++) {
    const call = calls[(yield* input.take(1)).readUInt8()];
    if (call === undefined || unanswered.push(call) > maxPipelinedRequests) throw new Error('not a request');
    const fields = (yield* readValue(input)) as Fields;
    if (call === 'TimeoutNow') continue;
    const exchange = { number, isResponse: false };
    input.emit({ json: fromHashicorp(membersOf(fields), { call, isReply: false }), label: call, exchange });
    if (call === 'InstallSnapshot') yield* input.pass(fields.Size);
  }
}

function* readReplies(input: Input, unanswered: Call[]): Reading {
  for (let number = 0; ; number++) {
    const error = yield* readValue(input);
    const call = unanswered.shift();
    if (call === undefined || !(error instanceof Uint8Array)) throw new Error('not a reply');
    const fields = (yield* readValue(input)) as Fields;
    // The caller ignores a reply that comes with an error.
    if (call === 'TimeoutNow' || error.length > 0) continue;
    const exchange = { number, isResponse: true };
    input.emit({
      json: fromHashicorp(membersOf(fields), { call, isReply: true }),
      label: replyLabel(call),
      exchange,
    });
  }
}

function membersOf(fields: Fields): Members {
  const entries = (fields.Entries ?? []).map(({ Term, Type, Data }) => ({
    Term,
    Type,
    Data: Data instanceof Uint8Array ? Buffer.from(Data).toString('base64') : '',
  }));
  return new Members('').with(Object.assign(fields as object, { Entries: entries }));
}
