import { describe, expect, it } from 'vitest';
import type { Call, Op } from '../../../checkers/history/operation.ts';
import { RefusedCalls } from './refused-calls.ts';

const write: Call = { f: 'txn', value: [['append', 1, 1]] };
const read: Call = { f: 'txn', value: [['r', 1, null]] };
const nodeOf = (thread: number): string => `n${thread + 1}`;

/** Thread 0 has the primary, and thread 1 a standby. */
function run(phase = 'main') {
  const calls = new RefusedCalls(nodeOf);
  const observe = (op: Omit<Op, 'index' | 'time'>): void => calls.observe({ index: 0, time: 0, ...op });
  const nemesis = (call: Call): void => observe({ ...call, type: 'invoke', process: 'nemesis' });
  nemesis({ f: 'phase', value: phase });
  /** Returns how many of the calls were made. Without a `code`, they succeed. */
  function offer(count: number, thread: number, call: Call, code?: string): number {
    let made = 0;
    for (let i = 0; i < count; i++) {
      if (calls.isLeftOut({ time: 0, thread, call })) continue;
      made++;
      const op = { f: call.f, process: thread, node: nodeOf(thread) };
      observe({ ...op, ...call, type: 'invoke' });
      observe(code === undefined ? { ...op, type: 'ok' } : { ...op, type: 'fail', error: { code } });
    }
    return made;
  }
  return { offer, nemesis };
}

describe('a node that refuses what another accepts', () => {
  it.each(['refused', 'no-client'])('gets a sixth of those calls after three times %s', (code) => {
    const { offer } = run();
    offer(1, 0, write);
    expect(offer(3, 1, write, code)).toBe(3);
    expect(offer(600, 1, write, code)).toBe(100);
    expect(offer(10, 0, write)).toBe(10);
  });

  it('still gets all calls of another kind', () => {
    const { offer } = run();
    offer(1, 0, write);
    offer(1, 0, read);
    offer(10, 1, write, 'refused');
    expect(offer(10, 1, read)).toBe(10);
  });

  it('gets all calls again once it accepts one, and after a fault', () => {
    const { offer, nemesis } = run();
    offer(1, 0, write);
    offer(3, 1, write, 'refused');
    nemesis({ f: 'kill' });
    expect(offer(3, 1, write, 'refused')).toBe(3);
    expect(offer(6, 1, write)).toBe(1);
    expect(offer(10, 1, write)).toBe(10);
  });
});

describe('no call is left out', () => {
  it('while no node accepts it', () => {
    const { offer } = run();
    offer(1, 0, write);
    offer(1, 0, write, 'no-client');
    expect(offer(20, 1, write, 'refused')).toBe(20);
  });

  it('for failures that are answers', () => {
    const { offer } = run();
    offer(1, 0, write);
    expect(offer(20, 1, write, 'cas-mismatch')).toBe(20);
  });

  it.each(['warm-up', 'recovery', 'final'])('in the phase %s', (phase) => {
    const { offer } = run(phase);
    offer(1, 0, write);
    expect(offer(20, 1, write, 'refused')).toBe(20);
  });
});
