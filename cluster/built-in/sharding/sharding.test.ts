// Adds to counters while their shards move between groups, and while nodes fail in the middle of a move.

import { describe, expect, test } from 'vitest';
import { VirtualTime } from '../../../harness/controller/interpreter/virtual-time.fixture.ts';
import { Stream } from '../../../harness/core/random.ts';
import { nanosPerMs } from '../../../harness/core/time/clock.ts';
import { type Reply, type Request, resultReply } from '../server/request.ts';
import { executeAll } from '../state-machine/operation.ts';
import { RegisterMap } from '../state-machine/register.ts';
import { sessionsPerShard } from './session-request.ts';
import { ShardRouter } from './shard-router.ts';
import { correctShardingRules } from './sharding-rules.ts';
import { recordKey, shardCount, shardOf } from './shards.ts';

const keys = ['a', 'b', 'c', 'd', 'e', 'f'];

function simulated(seed: number, rules = correctShardingRules) {
  const time = new VirtualTime();
  const random = Stream.of(seed).source();
  const clock = {
    now: () => time.now() / nanosPerMs,
    timer: (ms: number, action: () => void) => ({ cancel: time.after(ms, action) }),
  };
  const states = Array.from({ length: 3 }, () => new RegisterMap());
  /** `answers`: after so many, the node fails. */
  const node = (answers = Number.POSITIVE_INFINITY) => {
    let left = answers;
    const groups = states.map((state) => ({
      ask: async (request: Request): Promise<Reply> => {
        await time.sleep(random.integer(20));
        left -= 1;
        if (left < 0) return new Promise(() => {});
        const reply = answer(state, request);
        await time.sleep(random.integer(20));
        return reply;
      },
      register: () => state,
    }));
    return new ShardRouter(groups, clock, rules);
  };
  return { time, random, node, states };
}

function answer(state: RegisterMap, request: Request): Reply {
  if (request.op === 'txn' || request.op === 'add') return resultReply(state.apply(request));
  if (request.op !== 'read') throw new Error(`unexpected: ${request.op}`);
  if ('key' in request) return { kind: 'found', found: state.read(request.key) };
  return resultReply(executeAll(request.txn, (key) => state.content(key), 0)[0]);
}

/** For each key: confirmed additions that the counter does not have. */
async function lostAdds(seed: number, rules = correctShardingRules, inSessions = false): Promise<number[]> {
  const { time, random, node } = simulated(seed, rules);
  const nodes = [node(), node(), node()];
  const confirmed = new Map<string, number>();
  const client = async (router: ShardRouter) => {
    const opened = await router.openSession();
    const session = opened.kind === 'session-opened' ? opened.session : 0;
    for (let sequence = 1; sequence <= 40; sequence++) {
      const key = random.pick(keys);
      const command = { op: 'add', key, amount: 1 } as const;
      const add = (to: ShardRouter) =>
        inSessions ? to.askOnce({ session, sequence, command }) : to.ask(command);
      const reply = await add(router);
      if (reply.kind === 'added') confirmed.set(key, (confirmed.get(key) ?? 0) + 1);
      else expect(reply).toMatchObject({ kind: 'error', code: 'shard-moving' });
      // As if the reply had been lost: the client asks another node.
      if (!inSessions || reply.kind !== 'added') continue;
      await time.sleep(random.integer(200));
      const again = await add(random.pick(nodes));
      if (rules === correctShardingRules && again.kind !== 'error') expect(again).toEqual(reply);
    }
  };
  const mover = async () => {
    for (let i = 0; i < 12; i++) {
      const router = node(random.integer(8));
      const shard = shardOf(random.pick(keys));
      await Promise.race([router.move(shard, random.integer(3)), time.sleep(300)]);
    }
  };
  await time.run(Promise.all([...nodes.map(client), mover(), mover()]));
  return time.run(
    Promise.all(
      keys.map(async (key) => {
        const reply = await node().ask({ op: 'read', key });
        if (reply.kind !== 'found') throw new Error(`${key} cannot be read: ${reply.kind}`);
        return (confirmed.get(key) ?? 0) - Number(reply.found.value ?? 0);
      }),
    ),
  );
}

describe('shards that move under load', () => {
  test.each([1, 2, 3, 4, 5, 6, 7, 8])('lose nothing, seed %i', async (seed) => {
    expect(await lostAdds(seed)).toEqual(keys.map(() => 0));
  });

  test('lose operations if a group still serves what has left', async () => {
    const unguarded = { ...correctShardingRules, conditions: () => [] };
    const lost = await Promise.all([1, 2, 3].map((seed) => lostAdds(seed, unguarded)));
    expect(lost.flat().some((count) => count > 0)).toBe(true);
  });

  test.each([1, 2, 3, 4, 5, 6, 7, 8])('do not repeat the commands of sessions, seed %i', async (seed) => {
    expect(await lostAdds(seed, correctShardingRules, true)).toEqual(keys.map(() => 0));
  });

  test.each([
    ['move along', correctShardingRules, 1],
    ['stay behind', { ...correctShardingRules, movesSessions: () => false }, 2],
  ])('a repeated command after a move, if sessions %s', async (_, rules, value) => {
    const { time, node } = simulated(1, rules);
    const [first, second] = [node(), node()];
    const add = (router: ShardRouter) =>
      router.askOnce({ session: 1, sequence: 1, command: { op: 'add', key: 'a', amount: 1 } });
    const work = async () => {
      expect(await add(first)).toEqual({ kind: 'added', value: 1 });
      expect(await second.move(shardOf('a'), (shardOf('a') + 1) % 3)).toBeUndefined();
      expect(await add(second)).toEqual({ kind: 'added', value });
    };
    await time.run(work());
  });

  test('forget the oldest sessions, and refuse their commands', async () => {
    const { time, node } = simulated(1);
    const router = node();
    const add = (session: number) =>
      router.askOnce({ session, sequence: 1, command: { op: 'add', key: 'a', amount: 1 } });
    const work = async () => {
      for (let session = 1; session <= sessionsPerShard + 1; session++)
        expect(await add(session)).toEqual({ kind: 'added', value: session });
      expect(await add(2)).toEqual({ kind: 'added', value: 2 });
      expect(await add(1)).toMatchObject({ kind: 'error', code: 'unknown-session' });
    };
    await time.run(work());
  });

  test.each(Array.from({ length: 20 }, (_, i) => i + 1))(
    'have arrived when a move is confirmed, seed %i',
    async (seed) => {
      const { time, node, states } = simulated(seed);
      const key = 'a';
      const shard = shardOf(key);
      const first = shard % 3;
      const [second, third] = [(first + 1) % 3, (first + 2) % 3];
      const arrived = (group: number) => states[group]?.read(recordKey(shard)).value;
      const router = node();
      const work = async () => {
        // This node fails after the shard has left, so the next one that needs it completes the move.
        void node(2).move(shard, second);
        await time.sleep(100);
        const added = router.ask({ op: 'add', key, amount: 1 });
        while (arrived(second) !== 1) await time.sleep(1);
        expect(await router.move(shard, third)).toBeUndefined();
        expect(arrived(third)).toBe(2);
        expect(await added).toMatchObject({ kind: 'added' });
      };
      await time.run(work());
    },
  );

  test('spread over all groups', () => {
    const { node } = simulated(1);
    expect(node().groupsByShard).toHaveLength(shardCount);
    expect(new Set(node().groupsByShard)).toEqual(new Set([0, 1, 2]));
  });
});
