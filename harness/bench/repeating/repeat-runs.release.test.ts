// The short version of `npm run bench:repeating`.

import { expect, it } from 'vitest';
import { isInstalled } from '../../cli/end-to-end/compiled-tool.fixture.ts';
import { canSimulate } from '../../simulator/native/simulator.fixture.ts';
import { repeatRuns } from './repeat-runs.ts';

const canRun = canSimulate() && ['go', 'cc', 'python3'].every(isInstalled);

it.skipIf(!canRun)('stores that compute for a second repeat their runs', { timeout: 600_000 }, async () => {
  const compared: string[] = [];
  const problems = await repeatRuns({
    languages: ['node', 'python', 'go', 'c'],
    modes: ['computes'],
    runs: 4,
    inContainer: false,
    onRun: (store) => compared.push(store),
  });
  expect(problems).toEqual([]);
  expect(compared).toEqual(['node-computes', 'python-computes', 'go-computes', 'c-computes']);
});
