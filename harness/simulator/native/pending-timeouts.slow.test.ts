import { expect, it } from 'vitest';
import { canSimulate, compileTestBinary } from './simulator.fixture.ts';

it.skipIf(!canSimulate())("the simulator reports the time that is left of a node's sleep", async () => {
  await using program = await compileTestBinary('pending-timeouts');
  expect(Number((await program.simulate([])).lines[0])).toBeCloseTo(500, -1);
});
