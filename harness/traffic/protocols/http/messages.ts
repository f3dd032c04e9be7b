// Splits a connection into HTTP/1 requests and responses (RFC 9112). Bodies are read as they arrive, since some never end. Pure.

import { Input, type Reading } from '../../input.ts';
import { maxMessageBytes, tooLarge, UnreadableError } from '../../payload.ts';
import type { Decoder } from '../../protocol.ts';
import { readWebSocket } from './websocket.ts';

/** By their names in lower case. */
type Headers = ReadonlyMap<string, string>;

interface Request {
  /** Counts the requests of the connection. */
  readonly number: number;
  readonly method: string;
  readonly path: string;
}

export interface HttpMessage {
  readonly request: Request;
  /** Absent in a request. */
  readonly status?: number;
  readonly headers: Headers;
}

/** Reads one message. `passBody` must be called once, with the decoder of the body, and returns the body's size. */
export type MessageReader = (
  input: Input,
  message: HttpMessage,
  passBody: (decode: (body: Input) => Reading) => Reading<number>,
) => Reading;

const maxPipelinedRequests = 10_000;

export function httpDecoder(readMessage: MessageReader, tunnel: () => Decoder): Decoder {
  const unanswered: Request[] = [];
  /** Set once the connection has switched to another protocol. */
  let next: Decoder | undefined;

  function withBody(input: Input, message: HttpMessage): Reading {
    return readMessage(input, message, (decode) => passBody(input, message, new Input(decode, input)));
  }

  function* readRequests(input: Input): Reading {
    for (let number = 0; ; number++) {
      // A caller sends nothing more until it knows whether its upgrade was accepted.
      yield* input.peek(1);
      if (next !== undefined) return yield* next(input, 'caller');
      const [, method = '', path = ''] = yield* startLine(input, /^([A-Z]+) (\S+) HTTP\/1\.[01]$/);
      const request = { number, method, path };
      if (unanswered.push(request) > maxPipelinedRequests) throw new Error('too many requests');
      const headers = yield* readHeaders(input);
      input.framing = { method, path, headers: Object.fromEntries(headers) };
      if (method === 'CONNECT') next = tunnel();
      else yield* withBody(input, { request, headers });
    }
  }

  function* readResponses(input: Input): Reading {
    for (;;) {
      const status = Number((yield* startLine(input, /^HTTP\/1\.[01] (\d{3})/))[1]);
      const headers = yield* readHeaders(input);
      if (status === 101) {
        next = /websocket/i.test(headers.get('upgrade') ?? '') ? readWebSocket : tunnel();
        return yield* next(input, 'callee');
      }
      if (status < 200) continue;
      const request = unanswered.shift();
      // A server may say why it closes an idle connection.
      if (request === undefined) yield* passBody(input, { status, headers });
      else if (request.method === 'CONNECT' && next !== undefined && status < 300)
        return yield* next(input, 'callee');
      else if (request.method !== 'HEAD' && status !== 204 && status !== 304)
        yield* withBody(input, { request, status, headers });
    }
  }

  return (input, side) => (side === 'caller' ? readRequests(input) : readResponses(input));
}

function* startLine(input: Input, pattern: RegExp): Reading<RegExpExecArray> {
  // Empty lines may follow a body.
  let line = '';
  while (line === '') line = yield* input.takeLine();
  const parts = pattern.exec(line);
  if (parts === null) throw new Error('not a start line');
  return parts;
}

function* readHeaders(input: Input): Reading<Headers> {
  const headers = new Map<string, string>();
  let size = 0;
  for (let line = yield* input.takeLine(); line !== ''; line = yield* input.takeLine()) {
    size += line.length;
    if (size > maxMessageBytes) throw new UnreadableError(tooLarge);
    const colon = line.indexOf(':');
    headers.set(line.slice(0, colon).toLowerCase(), line.slice(colon + 1).trim());
  }
  return headers;
}

function* passBody(
  input: Input,
  { status, headers }: Omit<HttpMessage, 'request'>,
  body?: Input,
): Reading<number> {
  if (/chunked/i.test(headers.get('transfer-encoding') ?? '')) return yield* passChunks(input, body);
  // A response without a length lasts until the connection closes.
  const size = Number(headers.get('content-length') ?? (status === undefined ? 0 : Infinity));
  if (!(size >= 0)) throw new Error('not a length');
  yield* input.pass(size, body);
  return size;
}

function* passChunks(input: Input, body: Input | undefined): Reading<number> {
  let total = 0;
  for (;;) {
    const size = Number.parseInt(yield* input.takeLine(), 16);
    if (!(size >= 0)) throw new Error('not the size of a chunk');
    if (size === 0) break;
    total += size;
    yield* input.pass(size, body);
    if ((yield* input.takeLine()) !== '') throw new Error('a chunk is longer than its size');
  }
  yield* readHeaders(input);
  return total;
}
