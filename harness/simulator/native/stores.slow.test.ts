// Small stores in C, each in a correct and a broken form, under the simulator's disk faults.

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { canSimulate, compileTestBinary, type TestBinary } from './simulator.fixture.ts';
import { patterns } from './store-patterns.fixture.ts';

const isLong = process.env['FAULTLINE_LONG'] === '1';

describe.skipIf(!canSimulate())('25 power losses in a row', () => {
  let program: TestBinary;
  beforeAll(async () => {
    program = await compileTestBinary('stores');
  });
  afterAll(() => program[Symbol.asyncDispose]());

  it.each(patterns)('take nothing from the correct store: %s', async (pattern) => {
    for (let seed = 1; seed <= (isLong ? 50 : 1); seed++)
      expect((await program.simulate(['crash', pattern, 'right'], seed)).lines, `seed ${seed}`).toEqual([
        'intact',
      ]);
  });

  it.each(patterns)('take acknowledged data from the broken store: %s', async (pattern) => {
    let lines: readonly string[] = [];
    for (let seed = 1; seed <= 5 && lines[0] !== 'lost'; seed++)
      ({ lines } = await program.simulate(['crash', pattern, 'wrong'], seed));
    expect(lines).toEqual(['lost']);
  });
});
