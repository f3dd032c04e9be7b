// JSON, or a message of etcd/raft, in HTTP/1 bodies. After an upgrade or a CONNECT, the connection is read as whatever follows.

import type { Input, Reading } from '../input.ts';
import { maxMessageBytes, type Obstacle } from '../payload.ts';
import type { Protocol } from '../protocol.ts';
import { httpDecoder, type MessageReader } from './http/messages.ts';
import { JsonScanner, maxFramingBytes, notJson } from './json/json-scanner.ts';
import { mayBeginRaftpb, unmarshal } from './rafthttp/raftpb.ts';

const requestLine = /^[A-Z]{3,7} \S+ HTTP\/1\.[01]/;
/** A brace is excluded, since `VOTE {…}` may be a whole message. */
const partOfRequestLine = /^[A-Z]{1,7}(?: [^\s{]*(?: [HTP/1.]{0,7})?)?$/;

const compression: Obstacle = {
  seen: 'compressed HTTP bodies',
  remedy: 'turn off compression between the nodes',
};

export const http: Protocol = {
  name: 'HTTP',
  carries: 'json',
  recognizes(first, side) {
    const text = first.toString('latin1');
    if (side === 'callee') return false;
    return partOfRequestLine.test(text) ? undefined : requestLine.test(text);
  },
  decoder: (_, tunnel) => httpDecoder(readJsonBody, tunnel),
};

const readJsonBody: MessageReader = function* (input, { request, status, headers }, passBody) {
  const exchange = { number: request.number, isResponse: status !== undefined };
  const path = exchange.isResponse ? '' : request.path;
  const context = exchange.isResponse ? { exchange, requestPath: request.path } : { exchange };
  const isCompressed = /gzip|deflate|br|zstd|snappy/i.test(headers.get('content-encoding') ?? '');
  let hasPayload = false;

  function* readObjects(body: Input): Reading {
    const length = Number(headers.get('content-length'));
    const mayBeRaftpb = length <= maxMessageBytes && mayBeginRaftpb(yield* body.peek(1));
    const raftpb = mayBeRaftpb ? unmarshal((yield* body.peek(length)).subarray(0, length)) : undefined;
    if (raftpb !== undefined) {
      yield* body.pass(length);
      hasPayload = true;
      return body.emit({ raftpb, label: path, exchange });
    }
    const scanner = new JsonScanner(path);
    for (;;) {
      const bytes = yield* body.takeSome();
      const found = isCompressed ? [{ payload: { obstacle: compression }, end: 1 }] : scanner.push(bytes);
      for (const { payload, end } of found) body.emit(Object.assign(payload, context), bytes.length - end);
      hasPayload ||= found.length > 0;
    }
  }

  const size = yield* passBody(readObjects);
  if (!hasPayload && size > maxFramingBytes) input.emit({ obstacle: notJson, exchange });
};
