import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import type { RaftMessage } from '../../../../checkers/raft/events.ts';
import { type Connection, line, post, readTraffic } from './traffic.fixture.ts';

type Recorded = Record<'etcd' | 'hashicorp', { from: number; encodings: Record<string, string> }[]>;
type Transport = (from: number, bytes: string) => Connection;

const file = readFileSync(new URL('testdata/libraries/recorded.json.gz', import.meta.url));
const recorded = JSON.parse(gunzipSync(file).toString()) as Recorded;

function sentBy(library: keyof Recorded, encoding: string, transport: Transport): Connection[] {
  return recorded[library].map(({ from, encodings }) => transport(from, atob(encodings[encoding] as string)));
}

function configurationFlags(sent: readonly RaftMessage[]): boolean[] {
  return sent
    .flatMap((message) => (message.type === 'append' ? message.entries : []))
    .map((entry) => entry.isConfiguration === true);
}

const stream: Transport = (from, bytes) => [from, bytes];
const posted: Transport = (from, bytes) => post(from, '/raft', bytes, { success: true });
const withoutZeros: Transport = (from, bytes) =>
  line(
    from,
    JSON.parse(bytes, (_, value) => (value && value !== '0' ? value : undefined)),
  );

test.each<[string, string, Transport]>([
  ['json', 'in a stream', stream],
  ['json', 'over HTTP', posted],
  ['json', 'in batches', (from, bytes) => posted(from, `{"group":7,"messages":[${bytes}]}`)],
  ['named', 'over HTTP', posted],
  ['named', 'without zeros', withoutZeros],
  ['numbered', 'without zeros', withoutZeros],
  ['gob', 'in a stream', stream],
  ['marshaled', 'over HTTP', posted],
  ['marshaled', 'in an envelope', (from, bytes) => post(from, '/step', { data: btoa(bytes) })],
])('reads etcd/raft: %s, %s', (encoding, _, transport) => {
  const { sent, findings } = readTraffic(sentBy('etcd', encoding, transport));
  expect(findings).toMatchObject({ unread: 0, unreadKinds: [], breaches: [] });
  expect(sent.slice(0, 8)).toMatchObject([
    { type: 'vote', isPreVote: true },
    { type: 'vote-reply', isPreVote: true },
    { type: 'vote', term: 2, last: { index: 5, term: 1 } },
    { type: 'vote-reply', term: 2, granted: true },
    { type: 'append', prev: { index: 5, term: 1 }, commit: 5 },
    { type: 'append-reply', success: false },
    { type: 'snapshot', last: { index: 5, term: 1 } },
    { type: 'append-reply', success: true, matchIndex: 5 },
  ]);
  expect(sent.filter((message) => 'isPreVote' in message)).toHaveLength(2);
  expect(configurationFlags(sent)).toEqual([false, false, false, true, true]);
});

test("a response may carry etcd/raft's reply", () => {
  const vote = { type: 'MsgVote', from: 1, to: 2, term: 1 };
  const { sent } = readTraffic([post(1, '/step', vote, { type: 'MsgVoteResp', from: 2, to: 1, term: 1 })]);
  expect(sent).toMatchObject([{ type: 'vote' }, { type: 'vote-reply', granted: true }]);
});

test.each([
  [{ type: 1, logTerm: 1, index: 1 }, 6],
  [{ type: 'MsgVote', candidateId: 1 }, 'MsgVoteResp'],
])("a store that begins with %j does not get etcd/raft's meanings", (first, type) => {
  const { sent } = readTraffic([
    line(1, { ...first, from: 1, to: 2, term: 1 }),
    line(2, { type, from: 2, to: 1, term: 1 }),
  ]);
  expect(sent.map((message) => 'granted' in message)).toEqual([false, false]);
});

test.each<[string, Transport]>([
  ['json', stream],
  ['json', withoutZeros],
  ['gob', stream],
])('reads hashicorp/raft: %s (%#)', (encoding, transport) => {
  const { sent, findings } = readTraffic(sentBy('hashicorp', encoding, transport));
  expect(findings).toMatchObject({ unread: 0, unreadKinds: [], breaches: [] });
  expect(sent).toMatchObject([
    { type: 'vote', last: { index: 5, term: 1 } },
    { type: 'vote-reply', granted: true },
    { type: 'snapshot', last: { index: 5, term: 1 } },
    { type: 'append-reply', success: true },
    { type: 'append', prev: { index: 5, term: 1 }, commit: 5 },
    { type: 'append-reply', success: true, lastIndex: 5 },
  ]);
  expect(configurationFlags(sent)).toEqual([false, false, false, true, true, true]);
});

const header = { rpc_header: { protocol_version: 3 }, term: 2 };

test.each([
  ['/RequestPreVote', header],
  ['/rpc', { ProtocolVersion: 3, ID: 'bjE=', Addr: 'bjE=', Term: 2 }],
])("marks hashicorp/raft's pre-votes on %s", (path, common) => {
  const call = post(1, path, { ...common, LastLogIndex: 1, LastLogTerm: 1 }, { ...common, Granted: true });
  expect(readTraffic([call]).sent).toMatchObject([{ isPreVote: true }, { isPreVote: true, granted: true }]);
});

test("reads protobuf's names for hashicorp/raft's entries, and compares their bytes", () => {
  const append = (data: string): Connection => {
    const entries = ['LOG_COMMAND', 'LOG_CONFIGURATION'].map((type) => ({ term: 2, type, data }));
    return line(1, { ...header, prev_log_entry: 1, prev_log_term: 1, entries });
  };
  const { sent, findings } = readTraffic(['CAEQAg==', 'EAIIAQ=='].map(append));
  expect(configurationFlags(sent)).toEqual([false, true, false, true]);
  expect(findings.breaches).toMatchObject([{ rule: 'diverged' }]);
});
