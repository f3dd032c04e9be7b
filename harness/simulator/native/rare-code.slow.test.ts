// The simulator holds threads in code that seldom runs, and nowhere else.

import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { canSimulate, compileTestBinary, type TestBinary } from './simulator.fixture.ts';

describe.runIf(canSimulate())('rare code', { timeout: 600_000 }, () => {
  let binary: TestBinary;
  beforeAll(async () => {
    binary = await compileTestBinary('rare-code');
  });
  afterAll(() => binary[Symbol.asyncDispose]());

  const inFunction = { node: 'n1', kind: 'symbols', name: 'takeSnapshot' };
  const atLine = { node: 'n1', kind: 'log', name: 'taking snapshot id' };

  async function run(...commands: string[]) {
    const { lines } = await binary.simulate(commands);
    return { delays: lines.slice(0, -1), holds: JSON.parse(lines.at(-1) ?? '') };
  }

  it('is caught once, at the place that was counted to', async () => {
    expect(await run('catch 1 n1', 'holds')).toEqual({ delays: ['snapshot took 10'], holds: [inFunction] });
    expect(await run('catch 2 n1', 'holds')).toEqual({ delays: ['snapshot took 10'], holds: [atLine] });
    expect(await run('catch 0', 'holds')).toEqual({ delays: [], holds: [] });
  });

  it('is delayed at some visits, while common code never is', async () => {
    const { delays, holds } = await run('slow n1 rare-code 30', 'holds n1');
    expect(delays.length).toBeGreaterThan(2);
    for (const line of delays) expect(line).toMatch(/^snapshot took [36]0$/);
    expect(holds).toContainEqual(inFunction);
    for (const hold of holds) expect([inFunction, atLine]).toContainEqual(hold);
  });

  it('is delayed in the same way when coverage is recorded', async () => {
    const hashOf = async (...flags: string[]) =>
      (await binary.simulate(['slow n1 rare-code 30'], 1, flags)).facts.hash;
    expect(await hashOf('--coverage')).toBe(await hashOf());
  });

  it('is recognized by its output in a stripped program', async () => {
    await execa('strip', [binary.path]);
    expect((await run('catch 1 n1', 'holds')).holds).toEqual([atLine]);
  });
});
