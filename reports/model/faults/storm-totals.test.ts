// A storm's strikes are faults, and the storm itself is not.

import { assert, expect, it } from 'vitest';
import { budget } from '../../../checkers/checker.ts';
import { coverage } from '../../../checkers/coverage/coverage.ts';
import { extentOf, extentText } from '../../../checkers/coverage/extent.ts';
import { validClaim } from '../../../harness/verdict/headline/valid-claim.ts';
import { RunView } from '../../html/run-view.ts';
import { banner } from '../../html/sections/banner.ts';
import { kill, scriptedRun } from '../../testdata/scripted-run.ts';
import { causeSentence } from '../cause/cause-sentence.ts';
import { describeFaultsBetween } from './faults-at-answer.ts';

const builtIn = { conditions: { electionMs: 500, clients: 'steady' } };
const staleRead = ['n1 write x 1', 'n1 write x 2', 'n2 read x 1'];

it.each([
  ['the built-in storm', builtIn, 1, /under 1 kill$/],
  ["an adapter's fault named storm", { targets: ['n1'] }, 2, /under 1 kill and 1 storm fault$/],
])('counts the faults of a run with a kill and %s', async (_, evidence, count, claim) => {
  const run = await scriptedRun([{ f: 'start-storm', evidence }, kill('n3'), ...staleRead]);
  const { plan, history, result } = run;
  const covered = await coverage(plan).check(history, budget({}));
  expect(validClaim(plan, { ...result, parts: { coverage: covered } })).toMatch(claim);
  expect(extentText(extentOf(run))).toContain(`, ${count} fault`);
  expect(banner(new RunView(run)).markup.replaceAll(/<[^>]*>/g, '')).toContain(`Faults applied${count} `);
  expect(describeFaultsBetween(history, plan, { from: 3e9, to: 4e9 })).toHaveLength(count);
});

it.each([
  [[], /^begin a storm, /],
  [[kill('n3')], /^kill n3, /],
])('names a storm as a step only if it has not struck', async (strikes, steps) => {
  const run = await scriptedRun([{ f: 'start-storm', evidence: builtIn }, ...strikes, ...staleRead]);
  const [found] = run.result.counterexamples ?? [];
  assert(found);
  expect(causeSentence(run, found)).toMatch(steps);
});
