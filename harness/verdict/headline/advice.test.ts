import { describe, expect, it } from 'vitest';
import { budget, type CheckResult, compose, type GaveUp } from '../../../checkers/checker.ts';
import { coverage } from '../../../checkers/coverage/coverage.ts';
import { History } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { linearizable } from '../../../checkers/linearizability/linearizable.ts';
import { casRegister } from '../../../checkers/objects/register/cas-register-model.ts';
import { stats } from '../../../checkers/stats.ts';
import type { PlanSummary } from '../../facts/plan-summary.ts';
import { adviceFor } from './advice.ts';

const plan = { nodes: ['n1', 'n2', 'n3'], faults: [], seed: 1 } as unknown as PlanSummary;

/** Sequential operations of one process. */
function historyOf(...ended: [f: string, type: 'ok' | 'fail'][]): History {
  const ops = ended.flatMap(([f, type], i): Op[] => {
    const call = { process: 0, f, key: 'k', ...(f === 'write' ? { value: i } : {}) };
    return [
      { index: 2 * i, time: 2 * i, type: 'invoke', ...call },
      { index: 2 * i + 1, time: 2 * i + 1, type, ...call },
    ];
  });
  return History.of(ops);
}

async function checked(cause: GaveUp, allowance: string, algorithm?: string): Promise<CheckResult> {
  const checker = linearizable({ model: casRegister(), threads: 0, algorithm });
  const spent = {
    giveUp: () => (algorithm === undefined ? cause : undefined),
    allowance: () => allowance,
    wasHeapFull: () => allowance.includes('heap'),
  };
  return compose({ checker, stats: stats() }).check(historyOf(['write', 'ok']), spent);
}

describe('advice on an unknown verdict', () => {
  it.each([
    ['time', '1 s allowed', 'use a longer --time-budget', /: faultline check r --time-budget 4s$/],
    ['memory', '64 MB allowed', 'use a larger --memory-budget', /: faultline check r --memory-budget 256$/],
    [
      'memory',
      '64 MB of heap allowed by Node.js',
      'give Node.js more heap (NODE_OPTIONS=--max-old-space-size=MIB)',
      /: NODE_OPTIONS=--max-old-space-size=256 faultline check r$/,
    ],
  ] as const)('names the exhausted budget: %s, %s', async (cause, allowance, change, repeated) => {
    const result = await checked(cause, allowance);
    expect(result.validity).toBe('unknown');
    expect(adviceFor({ result, partial: false })).toEqual([change]);
    const repetition = { command: 'faultline check r', timeMs: 1000, memoryBytes: 64 * 2 ** 20 };
    expect(adviceFor({ result, partial: false, plan, repetition })).toEqual([
      expect.stringMatching(repeated),
      'make the run cheaper to check: --values unique, or a smaller --ops-per-key',
    ]);
  });

  it('names the algorithm that was selected by --algorithm', async () => {
    const result = await checked('time', '', 'unique-queue');
    expect(result.summary).toContain('there is no unique-queue algorithm');
    expect(adviceFor({ result, partial: false })).toEqual([
      'omit --algorithm, so that the checker can choose one',
    ]);
  });

  it('names what was missing in a short run, and suggests each change once', async () => {
    const band = { name: 'kill', from: ['kill'], to: ['start'], colour: '#E9A4A0' };
    const covered = await compose({
      stats: stats(),
      coverage: coverage({ required: ['read', 'cas'], faults: [band] }),
    }).check(historyOf(['write', 'ok']), budget({}));
    expect(covered.summary).toBe(
      'kill was never attempted in the main phase; no read succeeded; no cas succeeded',
    );
    expect(adviceFor({ result: covered, partial: false, plan })).toEqual([
      'use a longer --time-limit, or a shorter --nemesis-interval',
      'use a longer --time-limit, or a higher --rate',
    ]);
  });
});
