// Campaigns in an environment that refuses some faults once it is up.

import { expect, it, vi } from 'vitest';
import { fuzzPlan } from '../fuzz-plan.ts';
import { drawTest } from './draw-test.ts';
import type { OpeningSearch } from './opening/aims.ts';
import { laterTests } from './opening/opening-tests.ts';
import type { StoreTest } from './replan-test.ts';
import { faultOf, type SearchOptions } from './search-space.ts';
import { runStoreTrial, type TrialExecutor } from './store-trial.ts';
import { StoreTrials } from './store-trials.ts';

vi.mock('./store-trial.ts', () => ({ runStoreTrial: vi.fn() }));

const search: OpeningSearch = {
  campaignSeed: 1,
  fixed: { environment: 'docker' },
  workloads: [{ name: 'register' }, { name: 'set' }],
  faults: ['partition', 'pause', 'kill', 'delay', 'slow-disk', 'duplicate', 'membership'],
  timing: { startMs: 1_000, latencyMs: 5, failoverMs: 2_000, recoveryMs: 500 },
  storm: { syncsLater: false },
  declaresRaft: true,
  nodeNames: ['n1', 'n2', 'n3'],
  roles: [],
};

/** Like a campaign, it plans the tests before it runs the first. */
async function runWithout(
  impossible: readonly string[],
  tests: readonly StoreTest[],
  flags: Pick<SearchOptions, 'nemesis'> = {},
  searched = search,
) {
  const refused: string[] = [];
  vi.mocked(runStoreTrial).mockImplementation(async ({ seed, workload, nemesis = [] }) => {
    const faults = nemesis.map(faultOf);
    const line = { seed, workload, faults, digest: '', simulatedMs: 0, events: 0, isUnknown: false };
    const trial = { line, async [Symbol.asyncDispose]() {} };
    const impossibleFault = faults.find((fault) => impossible.includes(fault));
    if (impossibleFault === undefined) return trial;
    refused.push(impossibleFault);
    return {
      ...trial,
      line: { ...line, finding: { kind: 'harness', summary: 'refused' } },
      problem: { stage: 'faults', message: 'refused', impossibleFault },
    };
  });
  const options = { system: 'etcd', environment: 'docker', ...flags };
  const executor = {} as TrialExecutor;
  const trials = new StoreTrials(searched, {
    system: 'etcd',
    options,
    plan: fuzzPlan(options),
    expected: [],
    executor,
  });
  const lines = [];
  for (const trial of tests.map((test) => trials.planned(test)))
    if (trial.isNeeded?.() !== false)
      lines.push((await trial.run({ signal: new AbortController().signal })).line);
  const undecided = lines.filter(({ isUnknown, finding }) => isUnknown || finding !== undefined);
  return { lines, undecided, refused, omitted: trials.omissions.map(({ name }) => name) };
}

it('storms strike with the other faults, and each impossible one is tried once', async () => {
  const impossible = ['pause', 'kill'];
  const tests = laterTests(search);
  const { lines, ...rest } = await runWithout(impossible, tests);
  expect(rest).toEqual({ undecided: [], refused: impossible, omitted: impossible });
  expect(lines.map(({ opening }) => opening)).toEqual(tests.map(({ parts }) => parts));
  expect(lines[0]).toMatchObject({
    opening: ['storms'],
    faults: ['storm', 'partition'],
  });
});

it('each seed gets a verdict, with its own workload', async () => {
  const tests = Array.from({ length: 30 }, (_, seed) => ({ config: drawTest(search, seed) }));
  const { lines, undecided, refused } = await runWithout(['delay', 'duplicate'], tests);
  expect(undecided).toEqual([]);
  expect(refused.toSorted()).toEqual(['delay', 'duplicate']);
  expect(lines).toMatchObject(tests.map(({ config: { seed, workload } }) => ({ seed, workload })));
});

it.each([1, 3])('the opening loses only the parts that need the fault (stretch %i)', async (stretch) => {
  const all = { ...search, stretch };
  const impossible = ['partition', 'pause'];
  const possible = { ...all, faults: all.faults.filter((fault) => !impossible.includes(fault)) };
  const { lines, undecided } = await runWithout(impossible, laterTests(all), {}, all);
  expect(undecided).toEqual([]);
  // A shared trial keeps its place even if it has lost its first part.
  expect(lines.map(({ opening }) => String(opening)).sort()).toEqual(
    laterTests(possible)
      .map(({ parts }) => String(parts))
      .sort(),
  );
});

it('a fault that the user named is not dropped, but one that a named storm brought along is', async () => {
  const storms = laterTests(search).slice(0, 1);
  expect(await runWithout(['pause'], storms, { nemesis: ['storm', 'pause'] })).toMatchObject({
    undecided: [{ finding: { kind: 'harness' } }],
    refused: ['pause'],
    omitted: [],
  });
  expect(await runWithout(['pause'], storms, { nemesis: ['storm'] })).toMatchObject({
    undecided: [],
    omitted: ['pause'],
  });
});
