import { describe, expect, it } from 'vitest';
import { pipe } from '../../generator/generator.ts';
import { phases } from '../../generator/order.ts';
import { during } from '../../generator/parallel.ts';
import { simulate } from '../../generator/simulate.ts';
import { repeat } from '../../generator/sources.ts';
import { onClients, onNemesis } from '../../generator/threads.ts';
import { delay, sleep } from '../../generator/timing.ts';
import { clientsWaitForResume, resumingLate } from './wait-for-resume.ts';

/** The calls of clients on n0, n1 and n2. Nodes are paused from 100 ms; the call that resumes them lasts from 200 to 300 ms. */
function callsWith(paused: readonly string[]) {
  const nodes = Object.fromEntries(paused.map((name) => [name, { now: 'paused' }]));
  const script = phases(
    sleep(100),
    repeat({ f: 'pause' }, 1),
    sleep(100),
    repeat({ f: 'resume' }, 1),
    sleep(100),
  );
  const traffic = pipe(
    repeat({ f: 'read' }),
    delay(7),
    onClients,
    clientsWaitForResume((thread) => `n${thread}`),
  );
  const ops = simulate(during(pipe(script, onNemesis), traffic), {
    threads: 3,
    reply: ({ f }) => ({
      afterNanos: f === 'resume' ? 100e6 : 10,
      outcome: { type: 'ok', ...(f === 'pause' && { value: { status: 'applied', evidence: { nodes } } }) },
    }),
  });
  const reads = ops.filter(({ type, f }) => type === 'invoke' && f === 'read');
  return (from: number, to: number) => {
    const within = reads.filter(({ time }) => time > from * 1e6 && time < to * 1e6);
    return [...new Set(within.map(({ process }) => `n${process}`))].toSorted();
  };
}

describe('clients that wait for a paused node', () => {
  it('are silent during the pause, first before its end, and like all others after it', () => {
    const between = callsWith(['n1']);
    expect(between(0, 100)).toEqual(['n0', 'n1', 'n2']);
    expect(between(101, 200)).toEqual(['n0', 'n2']);
    expect(between(201, 300)).toEqual(['n1']);
    expect(between(301, 400)).toEqual(['n0', 'n1', 'n2']);
  });

  it('continue after all nodes were paused', () => {
    const between = callsWith(['n0', 'n1', 'n2']);
    expect(between(101, 200)).toEqual([]);
    expect(between(301, 400)).toEqual(['n0', 'n1', 'n2']);
  });

  it('get a head start before a resume, but not before other faults', async () => {
    const steps: string[] = [];
    const outcome = { status: 'applied', evidence: {} } as const;
    const nemesis = resumingLate(
      { invoke: async ({ f }) => (steps.push(f), outcome) },
      { now: () => 0, sleep: async () => void steps.push('sleep') },
    );
    for (const f of ['pause', 'resume']) await nemesis.invoke({ f }, new AbortController().signal);
    expect(steps).toEqual(['pause', 'sleep', 'resume']);
  });
});
