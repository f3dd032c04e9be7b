// The explanations of simulated runs with injected bugs state only facts. Unlike generated histories, these have the real nemesis.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { checkExplanations } from '../../reports/fact-check/check-explanation.fixture.ts';
import { withNodeEvidence } from '../check/with-node-evidence.ts';
import { runTest } from '../controller/run-test.ts';
import { planTest } from './plan-test.ts';

const seeds = process.env['FAULTLINE_LONG'] === '1' ? 10 : 1;

it.each([
  ['register', 'stale-read', 'partition'],
  ['register', 'local-read', 'partition:each-leader,pause,clock'],
  ['register', 'no-sync', 'power:all'],
  ['set', 'early-ack', 'partition,kill'],
  ['append', 'stale-snapshot', 'partition,kill'],
])(
  '%s with the bug %s under %s',
  async (workload, mutant, faults) => {
    const out = await mkdtemp(join(tmpdir(), 'faultline-facts-'));
    onTestFinished(() => rm(out, { recursive: true, force: true }));
    let violations = 0;
    for (let seed = 1; seed <= seeds; seed++) {
      const config = {
        workload,
        mutant,
        nemesis: faults.split(','),
        seed,
        rate: 50,
        timeLimitMs: 20_000,
        out,
      };
      const { run, directory } = await runTest(planTest({ ...config, environment: 'sim' }));
      const { problems, explanations } = checkExplanations(await withNodeEvidence(run, directory.path));
      expect(problems, `seed ${seed}`).toEqual([]);
      violations += explanations.length;
    }
    expect(violations).toBeGreaterThan(0);
  },
  600_000,
);
