// The moments for which a fault can wait: a reply that is on its way, and the end of a node's timeout.

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { canSimulate, compileTestBinary, type TestBinary } from './simulator.fixture.ts';

describe.skipIf(!canSimulate())('the simulator', () => {
  let program: TestBinary;
  beforeAll(async () => {
    program = await compileTestBinary('fault-moments');
  });
  afterAll(() => program[Symbol.asyncDispose]());

  it.each([1, 2, 3])('catches a reply, but not a greeting, in time for a reset (seed %i)', async (seed) => {
    expect((await program.simulate(['n1>n2'], seed)).lines.slice(1)).toEqual(['served', 'no answer']);
  });

  it('catches no request, and no reply on another link', async () => {
    expect((await program.simulate(['n2>n1'])).lines.slice(1)).toEqual(['served', 'answered']);
  });

  it('reports the time that is left of a sleep', async () => {
    expect(Number((await program.simulate(['n1>n2'])).lines[0])).toBeCloseTo(500, -1);
  });
});
