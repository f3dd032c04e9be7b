// Keeps a resumed gate from passing on a test that had other additions than it would get now.

import { countsAgainstStore } from '../../../checkers/checklist.ts';
import { defined } from '../../core/defined.ts';
import { configFromArgv } from '../../plan/flags/config-command.ts';
import { planConfig } from '../../plan/plan-config.ts';
import type { Gate, TestCase } from './gate.ts';

/** Drops the results of such tests, but never one that counts against the store. Returns the same gate if there are none. Throws UsageError. */
export async function withCurrentAdditions(gate: Gate): Promise<Gate> {
  const cells: TestCase[] = [];
  for (const test of gate.cells) cells.push(await replanned(test));
  const changed = cells.filter((test, i) => test !== gate.cells[i]).map(({ name }) => name);
  if (changed.length === 0) return gate;
  const results = Object.entries(gate.results).filter(
    ([name, { attempts }]) =>
      !changed.includes(name) ||
      attempts.some(
        ({ conclusion, checklist }) => conclusion === 'violation' || countsAgainstStore(checklist),
      ),
  );
  const { campaign, ...others } = gate;
  const found = countsAgainstStore(campaign?.verdict.checklist) ? campaign : undefined;
  return { ...others, ...defined({ campaign: found }), cells, results: Object.fromEntries(results) };
}

async function replanned(test: TestCase): Promise<TestCase> {
  if (test.finding !== undefined) return test;
  const { additions } = (await planConfig(configFromArgv(test.words))).plan.summary;
  return additions.join() === test.additions?.join() ? test : { ...test, additions };
}
