import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { isQuick } from '../../../checkers/sample-size.fixture.ts';
import { runTest } from '../../controller/run-test.ts';
import { readSavedRun } from '../../run-directory/read-run.ts';
import { planTest } from '../plan-test.ts';
import { requireLevel } from './require-level.ts';

it.skipIf(isQuick)(
  'checks the workload by the guarantee, also when its run directory is read again',
  async () => {
    const out = await mkdtemp(join(tmpdir(), 'faultline-level-'));
    try {
      const plan = planTest({
        workload: 'set',
        consistency: 'causal',
        environment: 'sim',
        nemesis: ['none'],
        timeLimitMs: 1000,
        seed: 1,
        out,
      });
      const { run, directory } = await runTest(plan);
      const { plan: saved } = await readSavedRun(directory.path ?? '');
      expect(run.verdict.sentence).toContain('provides causal consistency');
      expect(saved.checker).toEqual({ checker: 'consistency', model: 'set', level: 'causal' });
    } finally {
      await rm(out, { recursive: true });
    }
  },
);

it.each([
  [
    { checker: 'linearizable', model: 'queue' },
    'causal',
    'is only for transactions and the models register, ',
  ],
  [{ checker: 'counter' }, 'causal', 'is only for transactions and the models'],
  [{ checker: 'set', model: 'set' }, 'serializable', 'serializable is for transactions; allowed for a set: '],
  [{ checker: 'transactions' }, 'monotonic-reads', 'monotonic-reads is for registers, sets and lists; '],
] as const)('refuses %j with %s', (spec, level, message) => {
  expect(() => requireLevel(spec, level)).toThrow(message);
});

it.each(['register', 'set', 'kv'])('linearizable is the default for %s', (workload) => {
  const checkerWith = (more: object) =>
    planTest({ workload, system: 'etcd', environment: 'docker', ...more }).summary.checker;
  expect(checkerWith({ consistency: 'linearizable' })).toEqual(checkerWith({}));
});

it('linearizable replaces the weaker model of a saved run', () => {
  const weaker = { checker: 'consistency', model: 'set', level: 'causal' } as const;
  expect(requireLevel(weaker, 'linearizable')).toEqual({ checker: 'linearizable', model: 'set' });
});
