import { describe, expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import { Stream } from '../../core/random.ts';
import { pipe } from '../../generator/generator.ts';
import { flipFlop, limit } from '../../generator/order.ts';
import { lines, type Reply, simulate } from '../../generator/simulate.ts';
import { repeat } from '../../generator/sources.ts';
import { delay } from '../../generator/timing.ts';
import type { Fault } from '../../nemesis/nemesis.ts';
import { ownTraits } from '../../nemesis/own-fault.ts';
import { runPhases } from './phases.ts';

const noHarm = { status: 'applied', evidence: {} } as const;

/** A fault that alternates between injecting and healing every 30 ms. */
const fault: Fault = {
  ...ownTraits,
  name: 'noise',
  about: 'a fault for tests',
  band: { name: 'noise', from: ['harm'], to: ['heal'], colour: '#000000' },
  nemesis: { fs: ['harm', 'heal'], invoke: async () => noHarm, restore: async () => noHarm },
  generator: pipe(flipFlop(repeat({ f: 'harm' }), repeat({ f: 'heal' })), delay(30)),
  recovery: pipe(repeat({ f: 'heal' }), limit(1)),
};

function run(faults: readonly Fault[]): Op[] {
  const reply = (): Reply => ({ afterNanos: 100_000, outcome: { type: 'ok' } });
  const plan = runPhases({
    nodes: ['n1'],
    workload: {
      name: 'ping',
      generator: repeat({ f: 'ping' }),
      finalGenerator: pipe(repeat({ f: 'last' }), limit(3)),
      checker: { name: 'none', check: async () => ({ validity: 'unknown', summary: '' }) },
      required: [],
      model: 'none',
    },
    faults,
    rate: 1000,
    timeLimitMs: 100,
    warmUpMs: 20,
    calmMs: 40,
    finalMs: 1000,
    stream: Stream.of(1),
  });
  return simulate(plan, { threads: 2, reply });
}

describe('the phases of a run', () => {
  it('are warm-up, faults, heal, leader election, recovery and final reads, at exact times', () => {
    const script = lines(run([fault]).filter((op) => op.process === 'nemesis' && op.type === 'invoke'));
    expect(script).toEqual([
      '0 nemesis invoke phase ="warm-up"',
      '20100000 nemesis invoke phase ="main"',
      '20200000 nemesis invoke harm',
      '50200000 nemesis invoke heal',
      '80200000 nemesis invoke harm',
      '100200000 nemesis invoke phase ="recovery"',
      '100300000 nemesis invoke heal',
      '100400000 nemesis invoke await-leader',
      expect.stringMatching(/^14\d{7} nemesis invoke phase ="final"$/),
    ]);
  });

  it('have client operations during the faults, heal and recovery, and only final reads after that', () => {
    const ops = run([fault]).filter((op) => op.type === 'invoke');
    const final = ops.findIndex((op) => op.f === 'phase' && op.value === 'final');
    expect(ops.slice(final + 1).map((op) => op.f)).toEqual(['last', 'last', 'last']);
    const pings = ops.filter((op) => op.f === 'ping').map((op) => op.time / 1e6);
    expect(pings[0]).toBeLessThan(5);
    expect(pings.at(-1)).toBeGreaterThan(130);
  });
});
