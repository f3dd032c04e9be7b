import { setImmediate } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import type { StoreNode } from '../adapter.ts';
import { type Poll, PollConnections } from './poll-connections.ts';

const never = new AbortController().signal;
const useConnection: Poll<unknown> = (node) => node.connection?.();

/** Connections are numbered from 1. */
function setUp() {
  const open = new Set<number>();
  let count = 0;
  const polls = new PollConnections<number>({
    connect() {
      open.add(++count);
      return count;
    },
    disconnect: (connection) => void open.delete(connection),
  });
  const poll = (ask = useConnection, { name = 'n1', incarnation = 1, signal = never } = {}) =>
    polls.poll({ name } as StoreNode, incarnation, signal, ask);
  const stillOpen = (): Promise<number[]> => setImmediate().then(() => [...open]);
  return { polls, poll, stillOpen };
}

describe('the connection of a poll', () => {
  it('is kept for the next poll of its node, until the node restarts', async () => {
    const { poll, stillOpen } = setUp();
    expect([await poll(), await poll(), await poll(useConnection, { name: 'n2' })]).toEqual([1, 1, 2]);
    expect(await poll(useConnection, { incarnation: 2 })).toBe(3);
    expect(await stillOpen()).toEqual([2, 3]);
  });

  it('is opened only on request', async () => {
    const { poll, stillOpen } = setUp();
    await poll(() => true);
    expect(await stillOpen()).toEqual([]);
  });

  it('is replaced if it broke while idle, and closed after an error', async () => {
    const { poll, stillOpen } = setUp();
    const failingUpTo =
      (last: number): Poll<unknown> =>
      async (node) => {
        const connection = (await node.connection?.()) ?? 0;
        if (connection <= last) throw new Error(`${connection} is broken`);
        return connection;
      };
    await poll();
    expect(await poll(failingUpTo(1))).toBe(2);
    await expect(poll(failingUpTo(9))).rejects.toThrow('3 is broken');
    expect(await stillOpen()).toEqual([]);
  });

  it('is closed at a timeout, so that a late answer reaches no other poll', async () => {
    const { poll, stillOpen } = setUp();
    const late = new AbortController();
    void poll((node) => node.connection?.().then(() => new Promise(() => {})), { signal: late.signal });
    expect(await stillOpen()).toEqual([1]);
    late.abort();
    expect(await poll()).toBe(2);
    expect(await stillOpen()).toEqual([2]);
  });

  it('is not shared by polls that overlap, and does not outlive the run', async () => {
    const { polls, poll, stillOpen } = setUp();
    expect(await Promise.all([poll(), poll()])).toEqual([1, 2]);
    expect(await stillOpen()).toHaveLength(1);
    polls.close();
    await poll();
    expect(await stillOpen()).toEqual([]);
  });
});
