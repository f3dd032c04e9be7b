import { expect, it } from 'vitest';
import type { Counterexample } from '../../../../checkers/counterexample.ts';
import { History, type NewOp } from '../../../../checkers/history/history.ts';
import { runOf } from '../../../../reports/testdata/synthetic-run.ts';
import type { Activity, Call, Program } from '../inspection/journal.ts';
import { falseClaims } from './check-claims.fixture.ts';
import { stepsOf } from './steps.ts';
import { Tracker, type Trail } from './trail.ts';

const path = '/run/nodes/db/data/log';

/** Builds a journal of the node `db`, whose times are also the events' IDs. */
const event = (time: number, kind: string, more: object = {}) =>
  ({ kind, time, id: time, node: 'db', process: 1, task: 1, ...more }) as Activity;

function transfer(
  sentAt: number,
  readAt: number,
  connection: number,
  bytes: string,
  isRequest: boolean,
): Activity[] {
  const common = { connection, bytes, size: bytes.length };
  const [client, server] = [
    { ...common, node: 'controller', side: 0, peer: 'db' },
    { ...common, side: 1, peer: 'controller' },
  ];
  return [
    event(sentAt, 'send', isRequest ? client : server),
    event(readAt, 'receive', isRequest ? server : client),
  ];
}

const write = (time: number, bytes: string, offset: number, more: object = {}) =>
  event(time, 'write', { path, bytes, offset, size: bytes.length, result: bytes.length, ...more });

const power = (time: number, sizeBefore: number, sizeAfter: number) =>
  event(time, 'power', {
    losses: `${JSON.stringify({ kind: 'content', path, sizeBefore, sizeAfter, ranges: [[sizeAfter, sizeBefore]] })}\n`,
  });

const killed = event(70, 'end', { signal: 9 });

const claimsOf = ({ moments }: Trail) => moments.map(({ text, call }) => ({ text, time: call.time }));

/** Two concurrent writes, of which the one of 7 is lost, and a later read. */
function follow(between: readonly Activity[], connectionOfOther = 2) {
  const call = (process: number, f: string, value: number, type: 'invoke' | 'ok', time: number): NewOp => ({
    process,
    node: 'db',
    f,
    key: 'k',
    value,
    type,
    time,
  });
  const history = History.of([
    call(0, 'write', 7, 'invoke', 10),
    call(1, 'write', 77, 'invoke', 11),
    call(0, 'write', 7, 'ok', 60),
    call(1, 'write', 77, 'ok', 61),
    call(0, 'read', 1, 'invoke', 100),
    call(0, 'read', 1, 'ok', 130),
  ]);
  const activity = [
    ...transfer(10, 20, 1, 'put k 7', true),
    ...transfer(11, 21, connectionOfOther, 'put k 77', true),
    ...between,
    ...transfer(50, 60, 1, 'ok', false),
    ...transfer(51, 61, connectionOfOther, 'ok', false),
    ...transfer(100, 110, 3, 'get k', true),
    ...transfer(120, 130, 3, '1', false),
  ].sort((a, b) => a.time - b.time);
  const operations = [history.operation(0), history.operation(4)];
  const counterexample = {
    shape: 'lost-write',
    key: 'k',
    sentence: '',
    observed: [],
    because: [],
    operations,
    culprit: 4,
  } as unknown as Counterexample;
  const run = runOf(history, { plan: { nodes: ['db'] } });
  const trail = new Tracker(run, { activity, programs: [] }).trailOf({
    sentence: '',
    counterexample,
    atMs: 1,
  });
  const steps = trail.operations.slice(0, 1).flatMap((lost) => stepsOf(lost, trail.traffic, trail.until));
  expect(falseClaims(claimsOf(trail), activity)).toEqual([]);
  return {
    trail,
    moments: trail.moments.map(({ text }) => text.replace(/ \(k: .*?\)/, '')),
    steps: steps.map(({ step }) => `${step.isUncertain ? '? ' : ''}${step.text}`),
  };
}

it('names the bytes of the lost write, and not those of a concurrent one', () => {
  const { moments, steps } = follow([write(30, 'k=77;', 0), write(31, 'k=7;', 5), power(70, 9, 0)]);
  expect(moments).toEqual([
    'A power loss dropped bytes 5–8 of data/log, which db had written for operation 1 and not synced',
    'db acknowledged operation 1 before data/log was synced',
    'db answered operation 3',
  ]);
  expect(steps).toEqual([
    'put k 7',
    'write bytes 5–8 of data/log: k=7;',
    'ok',
    'power loss drops bytes 5–8 of data/log',
  ]);
});

it.each([
  ['after the write', 35, 0, 'db acknowledged operation 1'],
  ['before the write', 25, 0, 'db acknowledged operation 1 before data/log was synced'],
  ['that fails', 35, -5, 'db acknowledged operation 1 although that sync had failed'],
])('assesses a sync by another thread %s', (_, start, result, expected) => {
  const sync = { path, task: 2 };
  const { moments } = follow([
    write(30, 'k=7;', 0),
    event(start, 'sync', sync),
    event(40, 'synced', { ...sync, result }),
    power(70, 4, 4),
  ]);
  expect(moments).toContain(expected);
  expect(moments.some((text) => text.includes('failed with EIO'))).toBe(result < 0);
});

it.each([
  ['a missing sync', 'a kill', [write(30, 'k=7;', 0), killed]],
  ['a missing sync', 'no fault', [write(30, 'k=7;', 0)]],
  ['a missing write', 'no fault', [write(5, 'k=1;', 0)]],
])('does not blame %s after %s, which cannot expose it', (_, __, between) => {
  expect(follow(between).moments).toEqual(['db acknowledged operation 1', 'db answered operation 3']);
});

it('a short write that the next one completes has not failed', () => {
  const short = write(30, 'k=7;', 0, { result: 0 });
  expect(follow([short]).moments[0]).toMatch(/wrote only 0 of 4 bytes$/);
  expect(follow([short, write(31, 'k=7;', 0)]).moments.join()).not.toContain('wrote only');
});

it('marks whatever suggests a cause as a guess, since a correct system may do the same', () => {
  const guessesIn = (between: readonly Activity[]) =>
    follow(between).trail.moments.map(({ text, isGuess = false }) => [
      text.replace(/ \(k: .*?\)/, ''),
      isGuess,
    ]);
  expect(guessesIn([write(5, 'k=1;', 0), killed])).toEqual([
    ['db acknowledged operation 1 without writing or syncing a file', true],
    ['db answered operation 3', false],
  ]);
  expect(guessesIn([write(30, 'k=7;', 0), power(70, 4, 0)]).map(([, isGuess]) => isGuess)).toEqual([
    true,
    true,
    false,
  ]);
});

it('does not expect a write of a node that never writes data, such as a proxy', () => {
  expect(follow([]).moments[0]).toBe('db acknowledged operation 1');
});

it('marks steps as uncertain if only their timing fits, or if the connection is shared', () => {
  expect(follow([write(30, '\u0001\u0002', 0, { task: 2 })]).steps).toContain(
    '? write bytes 0–1 of data/log: 2 bytes',
  );
  expect(follow([], 1).steps).toEqual(['? put k 7', '? ok']);
});

it('follows a retry after the client has given up, and doubts what another call may have sent', () => {
  const call = (process: number, f: string, type: NewOp['type'], time: number): NewOp => ({
    process,
    node: 'db',
    f,
    key: 'k',
    ...(f === 'write' && { value: 7 }),
    type,
    time,
  });
  const history = History.of([
    call(0, 'write', 'invoke', 10),
    call(0, 'write', 'info', 40),
    call(1, 'read', 'invoke', 50),
    call(1, 'read', 'ok', 130),
  ]);
  const send = (time: number, peer: string, bytes: string, task: number) =>
    event(time, 'send', { connection: time, side: 0, peer, bytes, size: bytes.length, task });
  const activity = [
    ...transfer(10, 20, 1, 'put k 7', true),
    send(21, 'ledger', 'insert k 7', 1),
    send(45, 'ledger', 'insert k 7 again', 2),
    ...transfer(50, 55, 3, 'get k', true),
    send(60, 'cache', 'lookup k 7', 3),
    ...transfer(120, 130, 3, '1', false),
  ];
  const operations = [history.operation(0), history.operation(2)];
  const counterexample = {
    key: 'k',
    sentence: '',
    observed: [],
    because: [],
    operations,
    culprit: 2,
  } as unknown as Counterexample;
  const trail = new Tracker(runOf(history, { plan: { nodes: ['db', 'ledger', 'cache'] } }), {
    activity,
    programs: [],
  }).trailOf({ sentence: '', counterexample, atMs: 1 });
  const steps = trail.operations.slice(0, 1).flatMap((write) => stepsOf(write, trail.traffic, trail.until));
  expect(steps.map(({ step }) => `${step.isUncertain ? '? ' : ''}${step.text}`)).toEqual([
    'put k 7',
    'insert k 7',
    'insert k 7 again',
    '? lookup k 7',
  ]);
});

it('makes only true claims, for every order of two writes, a sync and the reply', () => {
  const times = [5, 24, 32, 40, 54];
  const orders = times.flatMap((a) => times.flatMap((b) => times.map((c) => [a, b + 1, c + 2] as const)));
  const claims = orders.flatMap(([own, other, sync]) =>
    [0, -5].flatMap(
      (result) =>
        follow([
          write(own, 'k=7;', 0),
          write(other, 'k=77;', 4),
          event(sync, 'sync', { path, task: 2 }),
          event(sync + 1, 'synced', { path, task: 2, result }),
          power(70, 9, sync > own && result === 0 ? 4 : 0),
        ]).moments,
    ),
  );
  expect(new Set(claims.map((text) => text.replace(/\d+/g, ''))).size).toBeGreaterThan(7);
});

it('the claim checker rejects claims from another journal', () => {
  const { trail } = follow([write(30, 'k=7;', 0), power(70, 4, 0)]);
  const synced = [
    ...trail.traffic.activity,
    event(35, 'sync', { path }),
    event(36, 'synced', { path, result: 0 }),
  ];
  expect(falseClaims(claimsOf(trail), synced)).toHaveLength(2);
});

it('draws no conclusion from a message that was sent twice', () => {
  const send = (time: number, kind: string, side: number) =>
    event(time, kind, { connection: time - side, side, peer: 'db', bytes: 'put k 7', size: 7 });
  const twice = [send(30, 'send', 0), send(31, 'receive', 1), send(40, 'send', 0), send(41, 'receive', 1)];
  expect(follow(twice).moments).toEqual(['db acknowledged operation 1', 'db answered operation 3']);
});

it("finds the store's crash after an earlier one, and among a start script's failures", () => {
  const fails = (time: number, program: number) => [
    event(time, 'crash', { process: time, program, signal: 0 }),
    event(time + 1, 'end', { process: time, signal: 0, code: 1 }),
  ];
  const programs = ['/srv/store', '/bin/grep', '/bin/sh'].map(
    (file, number) => ({ path: file, number }) as Program,
  );
  const activity = [...fails(10, 0), ...fails(30, 1), ...fails(40, 0), ...fails(50, 2)];
  const detail = { node: 'db', code: 1, signal: null, time: 20 };
  const trail = new Tracker(runOf(History.of([])), { activity, programs }).trailOf({
    shape: 'crashes',
    sentence: '',
    detail,
  });
  expect(claimsOf(trail)).toEqual([{ text: 'db exits with an error', time: 40 }]);
});

it.each([
  ['on a connection of its own', 2],
  ["on the read's connection", 1],
])("does not take a concurrent read's request for that of a write %s", (_, connection) => {
  const [read, written] = [
    { process: 0, node: 'db', f: 'read', key: 'k3' },
    { process: 1, node: 'db', f: 'write', key: 'k3', value: 1 },
  ];
  const history = History.of([
    { ...read, type: 'invoke', time: 10 },
    { ...written, type: 'invoke', time: 10 },
    { ...read, type: 'ok', time: 40 },
    { ...written, type: 'ok', time: 80 },
  ]);
  const activity = [
    ...transfer(10, 20, 1, 'GET /k3 HTTP/1.1\r\nhost: 10.0.0.1\r\n\r\n', true),
    ...transfer(30, 40, 1, 'null', false),
    ...transfer(50, 60, connection, 'PUT /k3?1 HTTP/1.1\r\nhost: 10.0.0.1\r\n\r\n', true),
    ...transfer(70, 80, connection, 'done', false),
  ];
  const tracker = new Tracker(runOf(history, { plan: { nodes: ['db'] } }), { activity, programs: [] });
  const requestsOf = (number: number) =>
    tracker.followNumbered(number)?.exchange.requests.map(({ bytes }) => bytes.slice(0, 3));
  expect([requestsOf(1), requestsOf(2)]).toEqual([['GET'], ['PUT']]);
  // The read had its reply before the write was sent.
  expect(tracker.followNumbered(2)?.exchange.isShared).toBe(false);
});

it('is not certain that a read wrote a record that has only its key in common with it', () => {
  const read = { process: 0, node: 'db', f: 'read', key: 'k3' };
  const history = History.of([
    { ...read, type: 'invoke', time: 10 },
    { ...read, type: 'ok', time: 40 },
  ]);
  const record = write(25, 'k3=9;', 0, { task: 2 }) as Call;
  const activity = [...transfer(10, 20, 1, 'get k3', true), record, ...transfer(30, 40, 1, 'null', false)];
  const tracker = new Tracker(runOf(history, { plan: { nodes: ['db'] } }), { activity, programs: [] });
  expect(tracker.followNumbered(1)?.calls.get(record)).toBe('uncertain');
});
