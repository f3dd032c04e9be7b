import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import type { Json } from '../../../../checkers/json.ts';
import { checkRaft } from '../../../../checkers/raft/check-raft.ts';
import { undisturbed } from '../../../../checkers/raft/rules/knowledge.ts';
import type { TrafficEvent } from '../../../core/traffic-tap.ts';
import type { RaftRole } from '../../../facts/raft-roles.ts';
import { readRaftRecording } from '../../../run-directory/raft/recording-file.ts';
import { NetworkSource } from './network-source.ts';

interface Request {
  readonly from: string;
  readonly to: string;
  readonly term: number;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

const requests: readonly Request[] = [
  { from: 'n1', to: 'n2', term: 1, lastLogIndex: 0, lastLogTerm: 0 },
  { from: 'n1', to: 'n3', term: 1, lastLogIndex: 0, lastLogTerm: 0 },
  { from: 'n3', to: 'n2', term: 10, lastLogIndex: 123, lastLogTerm: 1 },
  { from: 'n3', to: 'n2', term: 10, lastLogIndex: 123, lastLogTerm: 1 },
];

/** Drops every mark. */
function raftMessage(json: Record<string, Json>): Json | undefined {
  return 'epoch' in json ? { term: json['epoch'], lastLogIndex: json['end'], lastLogTerm: 1 } : undefined;
}

/** Each text has a connection of its own. */
function record(texts: readonly string[], ports: readonly number[] = []) {
  const role = { nodes: ['n1', 'n2', 'n3'], system: { raftMessage } } as unknown as RaftRole;
  const traffic = texts.flatMap((text, i): TrafficEvent[] => {
    const { from, to } = requests[i] as Request;
    return [
      { kind: 'open', stream: 2 * i, from, to, port: ports[i] ?? 7000 },
      { kind: 'send', stream: 2 * i, time: i, bytes: Buffer.from(text, 'latin1') },
    ];
  });
  const tap = { async start() {}, setLimit() {}, take: () => traffic };
  const source = new NetworkSource(tap, [role], () => ({ directories: [] }));
  source.read();
  return [...source.events(0)].flatMap((event) =>
    event.kind === 'send' && event.message.type === 'vote' ? event.message : [],
  );
}

const soleShapes = (...traffic: Parameters<typeof record>) =>
  record(...traffic).map(({ hasSoleShape = false }) => hasSoleShape);
const body = (request: Request, more = {}) => JSON.stringify({ ...request, ...more });
const byte = (code: number) => String.fromCharCode(code);
const withLength = (text: string) => `\0\0\0${byte(text.length)}${text}`;

function post(request: Request, path: string, header = 'Accept: */*'): string {
  const text = body(request);
  return `POST ${path} HTTP/1.1\r\nHost: ${request.to}\r\n${header}\r\nContent-Length: ${text.length}\r\n\r\n${text}`;
}

function grpcCall(request: Request, headers: Record<string, string>): string {
  const frame = (type: number, flags: number, stream: number, text: string) =>
    `\0\0${byte(text.length)}${byte(type)}${byte(flags)}\0\0\0${byte(stream)}${text}`;
  const block = Object.entries({ ':path': '/Raft/Vote', 'content-type': 'application/grpc+json', ...headers })
    .map(([name, value]) => `\0${byte(name.length)}${name}${byte(value.length)}${value}`)
    .join('');
  const frames = [
    frame(4, 0, 0, ''),
    frame(1, 4, 1, block),
    frame(0, 1, 1, `\0${withLength(body(request))}`),
  ];
  return `PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n${frames.join('')}`;
}

describe.each<[string, (request: Request, round: number) => string]>([
  ['a flag', (request, round) => body(request, { dry: round === 1 })],
  ['an omitted flag', (request, round) => body(request, round === 1 ? { dry: true } : {})],
  ['a number', (request, round) => body(request, { round, seq: request.term })],
  ['an envelope', (request, round) => JSON.stringify({ round, payload: body(request) })],
  [
    'a member that is mapped away',
    ({ from, term, lastLogIndex }, round) =>
      JSON.stringify({ by: from, epoch: term, end: lastLogIndex, round }),
  ],
  ['a path', (request, round) => post(request, `/vote${round}`)],
  ['a query', (request, round) => post(request, `/vote?round=${round}`)],
  ['a header', (request, round) => post(request, '/vote', `X-Round: ${round}`)],
  ['a gRPC service', (request, round) => grpcCall(request, { ':path': `/Round${round}/Vote` })],
  ['gRPC metadata', (request, round) => grpcCall(request, { round: String(round) })],
  ['a byte before the length', (request, round) => byte(round) + withLength(body(request))],
  ['a byte after the length', (request, round) => withLength(byte(round) + body(request))],
  ['a later argument', (request, round) => `[${body(request)},${round}]\n`],
  ['an earlier object', (request, round) => `{"lane":${round}}\n${body(request)}\n`],
])('with the round in %s', (_, encode) => {
  it('the requests of one round have one shape', () => {
    expect(soleShapes(requests.map((request) => encode(request, 2)))).toEqual([true, true, true, true]);
  });

  it('another round has a second shape', () => {
    const texts = requests.map((request, i) => encode(request, i === 2 ? 1 : 2));
    expect(soleShapes(texts)).toEqual([true, true, false, false]);
  });
});

it('a second port of one voter is a second shape', () => {
  const texts = requests.map((request) => body(request));
  expect(soleShapes(texts, [2, 3, 2, 2])).toEqual([true, true, true, true]);
  expect(soleShapes(texts, [2, 3, 2, 4])).toEqual([true, true, true, false]);
});

it.each([(text: string) => `${text}\n`, withLength])('delimiters are no part of a shape (%#)', (frame) => {
  const texts = [9, 10, 100].map((term) => frame(body(requests[0] as Request, { term })));
  expect(soleShapes([texts.join('')])).toEqual([true, true, true]);
});

it('records nothing of what it compares', () => {
  const votes = record(requests.map((request) => post(request, '/vote', 'Authorization: secret')));
  expect(votes[0]).toEqual({
    type: 'vote',
    id: '0.0',
    term: 1,
    last: { index: 0, term: 0 },
    hasSoleShape: true,
  });
});

it('a stored recording keeps the result, so its repeated request hides no second vote', async () => {
  const recording = await readRaftRecording(
    fileURLToPath(new URL('testdata/format-1-shapes', import.meta.url)),
  );
  const findings = recording && checkRaft(recording, { ...undisturbed, firstFaultAt: 0 });
  expect(findings?.breaches).toMatchObject([{ rule: 'two-votes' }]);
});
