import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { canSimulate, compileTestBinary, type TestBinary } from './simulator.fixture.ts';

describe.skipIf(!canSimulate())('processes of container images', () => {
  let program: TestBinary;
  beforeAll(async () => {
    program = await compileTestBinary('containers');
  });
  afterAll(() => program[Symbol.asyncDispose]());

  it('call exec while a signal is pending, and keep their signal mask', async () => {
    expect((await program.simulate(['exec'])).lines).toEqual(['blocked 0']);
  });

  it("resolve names with Docker's DNS server", async () => {
    const { lines } = await program.simulate(['resolve', 'web', 'web-2', 'FIRST', 'api.internal', 'api']);
    expect(lines).toEqual([
      'web A: 10.0.0.1 10.0.0.2',
      'web-2 A: 10.0.0.2',
      'FIRST A: 10.0.0.1',
      'api.internal A: 10.0.0.2',
      'api A: no such name',
      'web AAAA: no record',
    ]);
  });
});
