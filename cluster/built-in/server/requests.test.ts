import { describe, expect, test } from 'vitest';
import { type Reply, stamped } from './request.ts';
import { RequestsWorld } from './requests.fixture.ts';

const write = { op: 'write', key: 'a', value: 1 } as const;
const read = { op: 'read', key: 'a' } as const;

function code(reply: Reply | undefined): string {
  return reply?.kind === 'error' ? reply.code : (reply?.kind ?? 'none');
}

describe('requests of clients', () => {
  test("are proposed by the leader and answered with the state machine's result", async () => {
    const world = new RequestsWorld();
    world.follow('n1');
    const reply = world.requests.ask({ op: 'cas', key: 'a', from: 1, to: 2 });
    expect(world.inputs).toEqual([
      { kind: 'propose', ticket: 1, data: '{"from":1,"key":"a","op":"cas","to":2}' },
    ]);
    world.requests.onAnswer({ kind: 'committed', ticket: 1, index: 1 }, { kind: 'mismatch', found: {} });
    expect(await reply).toEqual({ kind: 'mismatch', found: {} });
  });

  test('wait for a leader and are then forwarded', async () => {
    const world = new RequestsWorld();
    const reply = world.requests.ask(write);
    world.pass(299);
    world.follow('n2');
    expect(world.sent.map(({ to }) => to)).toEqual(['n2']);
    world.requests.onForwarded('n2', world.forwardId, { kind: 'written' });
    expect(await reply).toEqual({ kind: 'written' });
  });

  test('fail definitely if there is no leader, or it cannot be reached or has changed', async () => {
    const world = new RequestsWorld();
    const unled = world.requests.ask(write);
    world.pass(300);
    expect(code(await unled)).toBe('no-leader');
    world.follow('n1');
    const late = world.requests.ask(write);
    world.requests.onAnswer({ kind: 'rejected', ticket: 2, leader: null }, undefined);
    expect(code(await late)).toBe('not-leader');
    world.follow('n2');
    world.isConnected = false;
    expect(code(await world.requests.ask(write))).toBe('not-forwarded');
  });

  test('are indefinite if a deposed leader abandons them', async () => {
    const world = new RequestsWorld();
    world.follow('n1');
    const reply = world.requests.ask(write);
    world.requests.onAnswer({ kind: 'abandoned', ticket: 1 }, undefined);
    expect(code(await reply)).toBe('abandoned');
  });

  test('are indefinite if they were forwarded to a leader that was replaced', async () => {
    const world = new RequestsWorld();
    world.follow('n2');
    const reply = world.requests.ask(write);
    world.follow(null);
    world.follow('n3');
    expect(code(await reply)).toBe('forward-lost');
    expect(world.sent.length).toBe(1);
  });

  test('are indefinite after a timeout, in Raft or at the leader', async () => {
    const world = new RequestsWorld();
    world.follow('n1');
    const inRaft = world.requests.ask(write);
    world.follow('n2');
    const onTheWay = world.requests.ask(write);
    world.pass(2_000);
    expect([code(await inRaft), code(await onTheWay)]).toEqual(['timeout', 'timeout']);
  });

  test('ignore replies that are late, of another node or of an earlier start', async () => {
    const world = new RequestsWorld();
    world.follow('n2');
    const first = world.requests.ask(write);
    const firstId = world.forwardId;
    world.pass(2_000);
    expect(code(await first)).toBe('timeout');
    const second = world.requests.ask({ op: 'cas', key: 'a', from: 1, to: 2 });
    world.requests.onForwarded('n2', firstId, { kind: 'written' });
    world.requests.onForwarded('n3', world.forwardId, { kind: 'mismatch', found: { value: 'of n3' } });
    world.requests.onForwarded('n2', world.forwardId.replace(/^.*-/, 'earlier-'), {
      kind: 'mismatch',
      found: {},
    });
    world.requests.onForwarded('n2', world.forwardId, { kind: 'swapped' });
    expect(await second).toEqual({ kind: 'swapped' });
  });

  test('are refused definitely above 1024 at once', async () => {
    const world = new RequestsWorld();
    const replies = Array.from({ length: 1_025 }, () => world.requests.ask(write));
    expect(code(await replies.at(-1))).toBe('overloaded');
    world.pass(300);
    const codes = (await Promise.all(replies)).map(code);
    expect(codes.filter((each) => each === 'no-leader').length).toBe(1_024);
  });

  test('are all answered when the node stops, definitely only if they had not started', async () => {
    const world = new RequestsWorld();
    const waiting = world.requests.ask(write);
    world.role = 'leader';
    world.leader = 'n1';
    const begun = world.requests.ask(write);
    world.requests.stop();
    expect([code(await waiting), code(await begun)]).toEqual(['shutting-down', 'stopped']);
    expect(code(await world.requests.ask(write))).toBe('shutting-down');
  });
});

describe('requests of other nodes', () => {
  test('are accepted by the leader and answered to the sender', () => {
    const world = new RequestsWorld();
    world.follow('n1');
    world.register.apply({ ...write, value: 7 });
    world.requests.onForward('n2', 'x-1', read);
    world.requests.onAnswer({ kind: 'readable', ticket: 1, index: 0 }, undefined);
    expect(world.sent).toEqual([
      { to: 'n2', frame: { kind: 'forwarded', id: 'x-1', reply: { kind: 'found', found: { value: 7 } } } },
    ]);
  });

  test('are never forwarded again, but refused by a node that does not lead', () => {
    const world = new RequestsWorld();
    world.follow('n3');
    world.requests.onForward('n2', 'x-1', write);
    expect(world.inputs).toEqual([]);
    expect(world.sent.map(({ to }) => to)).toEqual(['n2']);
    expect(world.sent[0]?.frame).toMatchObject({ kind: 'forwarded', reply: { code: 'not-leader' } });
  });
});

describe('a read', () => {
  test('is never answered from a state before its read index', () => {
    const world = new RequestsWorld();
    world.follow('n1');
    void world.requests.ask(read);
    expect(() => world.requests.onAnswer({ kind: 'readable', ticket: 1, index: 1 }, undefined)).toThrow(
      'a read is readable at 1, applied up to 0',
    );
  });

  test('is answered by the node itself once its state is fresh enough', async () => {
    const world = new RequestsWorld();
    world.follow('n2');
    world.register.apply(write);
    const reply = world.requests.ask(read);
    expect([world.inputs, world.sent]).toEqual([[{ kind: 'read', ticket: 1 }], []]);
    world.requests.onAnswer({ kind: 'readable', ticket: 1, index: 0 }, undefined);
    expect(await reply).toEqual({ kind: 'found', found: { value: 1 } });
  });

  test('is answered at once only if it may be stale', async () => {
    const world = new RequestsWorld();
    world.follow('n2');
    world.register.apply(write);
    expect(await world.requests.ask({ ...read, consistency: 'stale' })).toEqual({
      kind: 'found',
      found: { value: 1 },
    });
    void world.requests.ask({ ...read, consistency: 'lease' });
    expect(world.inputs).toEqual([{ kind: 'read', ticket: 2, consistency: 'lease' }]);
  });
});

describe('a command in a session', () => {
  const once = { op: 'once', session: 1, sequence: 2, command: write } as const;

  test('gets its timestamp from the leader', () => {
    const world = new RequestsWorld();
    world.follow('n2');
    void world.requests.ask(once);
    expect(world.sent[0]?.frame).toMatchObject({ request: once });
    world.pass(70);
    world.follow('n1');
    world.requests.onForward('n2', 'x-1', once);
    expect(world.inputs).toEqual([
      {
        kind: 'propose',
        ticket: 2,
        data: '{"atMs":70,"command":{"key":"a","op":"write","value":1},"keep":1024,"op":"once","sequence":2,"session":1}',
      },
    ]);
  });

  test('gets its limits from the leader', () => {
    const append = { op: 'append', key: 'a', value: 1 } as const;
    const limit = 1024 * 1024;
    expect(stamped(append, 7)).toEqual({ ...append, limit });
    expect(stamped({ ...once, command: append }, 7)).toEqual({
      ...once,
      atMs: 7,
      keep: 1024,
      command: { ...append, limit },
    });
  });

  test('fails definitely if the session is unknown', async () => {
    const world = new RequestsWorld();
    world.follow('n1');
    const reply = world.requests.ask(once);
    world.requests.onAnswer(
      { kind: 'committed', ticket: 1, index: 1 },
      { kind: 'unknown-session', session: 1 },
    );
    expect(code(await reply)).toBe('unknown-session');
  });
});

describe('changes of the membership', () => {
  test('are requested as the resulting membership', async () => {
    const world = new RequestsWorld();
    world.follow('n1');
    void world.requests.ask({ op: 'add-node', node: 'n4', address: 'h:4' });
    void world.requests.ask({ op: 'remove-node', node: 'n2' });
    expect(world.inputs).toEqual([
      {
        kind: 'change-membership',
        ticket: 1,
        voters: ['n1', 'n2', 'n3'],
        learners: ['n4'],
        addresses: { n2: 'h:2', n4: 'h:4' },
        joins: { n4: 1 },
        asOf: 0,
      },
      { kind: 'change-membership', ticket: 2, voters: ['n1', 'n3'], learners: [], addresses: {}, asOf: 0 },
    ]);
    expect(code(await world.requests.ask({ op: 'promote-node', node: 'n9' }))).toBe('unknown-node');
    const refused = world.requests.ask({ op: 'set-voters', voters: ['n1'] });
    world.requests.onAnswer({ kind: 'rejected', ticket: 4, leader: 'n1', why: 'change-pending' }, undefined);
    expect(code(await refused)).toBe('change-pending');
  });
});

describe('a stopping node', () => {
  test('refuses new requests and waits for pending ones for a limited time', async () => {
    const world = new RequestsWorld();
    world.follow('n1');
    const begun = world.requests.ask(write);
    const drained = world.requests.drain(500);
    expect(code(await world.requests.ask(write))).toBe('shutting-down');
    world.requests.onAnswer({ kind: 'committed', ticket: 1, index: 1 }, { kind: 'written' });
    expect(await begun).toEqual({ kind: 'written' });
    await drained;
    const stuck = new RequestsWorld();
    stuck.follow('n1');
    void stuck.requests.ask(write);
    const impatient = stuck.requests.drain(500);
    stuck.pass(500);
    await impatient;
  });
});
