// Worker threads only run compiled code, so these tests run the compiled checker in a separate process, if it exists.

import { describe, expect, it } from 'vitest';
import { hardKeys, inProcess, isCompiled } from './compiled-check.fixture.ts';

/** Concurrent pushes and pops without a legal order. The search has to try all orders. */
const greedy = `
  const ops = [];
  for (let i = 0; i < 40; i++) ops.push({ process: i, f: 'push', value: i % 20, type: 'invoke', time: ops.length });
  for (let i = 0; i < 40; i++) ops.push({ process: i, f: 'push', value: i % 20, type: 'ok', time: ops.length });
  for (let i = 0; i < 30; i++) ops.push({ process: i, f: 'pop', type: 'invoke', time: ops.length });
  for (let i = 0; i < 30; i++) ops.push({ process: i, f: 'pop', type: 'ok', value: i === 29 ? 77 : i % 20, time: ops.length });
  const history = History.of(ops);
  const model = modelNamed('stack').make();
`;

describe.skipIf(!isCompiled)('worker threads', () => {
  it('give the same verdicts as the calling thread', { timeout: 300_000 }, async () => {
    const told = (await inProcess(`${hardKeys}
      const model = modelNamed('stack').make();
      const results = [];
      for (const threads of [0, 2]) {
        const orders = [];
        const { validity, details } = await check(history, model, budget({}),
          { threads, algorithm: 'search', orders: (key, order) => orders.push([key, [...order]]) });
        results.push({ validity, threads: details.threads, orders: orders.sort(), states: details.statesSearched });
      }
      tell(results);`)) as { threads: number }[];
    const [alone, together] = told;
    expect(alone?.threads).toBe(0);
    expect(together).toMatchObject({ validity: 'valid', threads: 2 });
    expect({ ...together, threads: 0 }).toEqual(alone);
  });

  it('stop after an interruption, and let the process end', async () => {
    const told = await inProcess(`${greedy}
      let interrupted = false;
      setTimeout(() => { interrupted = true; }, 1500);
      const { validity, summary, details } = await check(history, model, budget({ interrupted: () => interrupted }));
      tell({ validity, summary, threads: details.threads });`);
    expect(told).toEqual({
      validity: 'unknown',
      summary: expect.stringContaining('the search was interrupted; an order exists'),
      threads: 1,
    });
  });

  it.each([0, 2])('report exhausted memory of the budget as a verdict (%i threads)', async (threads) => {
    const told = await inProcess(
      `${greedy}
      const { validity, summary } = await check(history, model, budget({ memoryBytes: 32 * 2 ** 20 }), { threads: ${threads} });
      tell({ validity, summary });`,
      '--max-old-space-size=256',
    );
    expect(told).toEqual({
      validity: 'unknown',
      summary: expect.stringContaining('the search ran out of memory (32 MB allowed); an order exists'),
    });
  });

  it.each([0, 2])('report a nearly full heap as a verdict (%i threads)', async (threads) => {
    const told = (await inProcess(
      `${greedy}
      const { validity, summary } = await check(history, model, budget({}), { threads: ${threads} });
      tell({ validity, summary });`,
      '--max-old-space-size=128',
    )) as { validity: string; summary: string };
    expect(told.validity).toBe('unknown');
    expect(told.summary).toMatch(
      /ran out of memory \(\d+ MB of heap allowed by Node\.js\); an order exists/u,
    );
  });
});
