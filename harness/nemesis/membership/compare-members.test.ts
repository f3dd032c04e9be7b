import { expect, it } from 'vitest';
import { budget } from '../../../checkers/checker.ts';
import { History } from '../../../checkers/history/history.ts';
import type { Membership } from '../../core/system.ts';
import { invariantChecker } from '../../verdict/checks/status/invariant-checker.ts';
import type { Details } from '../outcomes.ts';
import { makeFault } from '../registry.ts';
import { type ContextOverrides, FakeCluster, never } from '../testdata/fake-cluster.ts';

const all = ['n1', 'n2', 'n3'];

/** `seen` has the lists of the nodes that differ from the others. */
function comparedCluster(overrides: ContextOverrides = {}) {
  const cluster = new FakeCluster(3);
  const seen: Record<string, () => string[]> = {};
  const administration: Membership = {
    voters: async () => all,
    membersSeenBy: async ({ name }) => seen[name]?.() ?? all.toReversed(),
    async remove() {},
    async join() {},
  };
  const system = { ...cluster.system(), administration };
  const context = cluster.context({ settings: { recoveryTimeoutMs: 20_000 }, ...overrides, system });
  const { nemesis } = makeFault('membership', context);
  const compare = async () => (await nemesis.invoke({ f: 'grow' }, never)).evidence;
  return { cluster, context, seen, compare };
}

function check(evidence: Details, allow: string[] = []) {
  const history = History.of([
    { process: 'nemesis', f: 'grow', time: 0, type: 'invoke' },
    { process: 'nemesis', f: 'grow', time: 1, type: 'info', value: { status: 'skipped', evidence } },
  ]);
  return invariantChecker(undefined, allow).check(history, budget({}));
}

it('reports a node that keeps another list than the others, once', async () => {
  const { seen, compare } = comparedCluster();
  expect(await check(await compare())).toEqual({
    validity: 'valid',
    evidence: { count: 1, unit: 'samples' },
    summary: '1 comparison of the members: the same members on all nodes',
  });
  seen['n3'] = () => ['n3'];
  const evidence = await compare();
  expect(await check(evidence)).toMatchObject({
    validity: 'invalid',
    summary:
      'nodes still disagreed on the members after 20 s without a fault: n3 lists [n3]; n1 and n2 list [n1, n2, n3] (members-diverged)',
  });
  expect(await check(evidence, ['members-diverged'])).toMatchObject({
    validity: 'valid',
    caveat: 'broken but allowed: members-diverged',
  });
  expect(await compare()).toEqual({});
});

it('waits for a node that lags', async () => {
  const { cluster, seen, compare } = comparedCluster();
  await compare();
  const caughtUpAt = cluster.timer.now() + 15e9;
  seen['n3'] = () => (cluster.timer.now() < caughtUpAt ? [] : all);
  expect(await compare()).toEqual({ membersAgree: true });
});

it('draws no conclusion from lists that have never agreed', async () => {
  const { seen, compare } = comparedCluster();
  for (const name of all) seen[name] = () => all.filter((other) => other !== name);
  expect(await compare()).toEqual({});
});

it.each([
  ['clock', {}],
  ['my-fault', {}],
  ['transfer', { disagreement: expect.anything() }],
])('while the fault %s is active, records %o', async (fault, expected) => {
  const { seen, compare } = comparedCluster({ run: { activeFaults: () => [fault] } });
  await compare();
  seen['n3'] = () => [];
  expect(await compare()).toEqual(expected);
});

it('does not compare while a member is down', async () => {
  const { context, seen, compare } = comparedCluster();
  await compare();
  seen['n3'] = () => [];
  await makeFault('kill', context).nemesis.invoke({ f: 'kill', value: ['n1'] }, never);
  expect(await compare()).toEqual({});
});

it.each([
  ['dead', {}],
  ['running', { disagreement: expect.anything() }],
] as const)('if a member that does not answer is %s without a fault, records %o', async (state, expected) => {
  const { cluster, seen, compare } = comparedCluster();
  await compare();
  seen['n3'] = () => ['n1', 'n3'];
  seen['n1'] = () => {
    throw new Error('connection refused');
  };
  cluster.node('n1').program = state;
  expect(await compare()).toEqual(expected);
});

it('does not compare while links are cut, and does once they are healed', async () => {
  const { context, seen, compare } = comparedCluster();
  await compare();
  seen['n3'] = () => [];
  const { nemesis } = makeFault('partition', context);
  await nemesis.invoke({ f: 'start-partition', value: { n1: ['n3'], n3: ['n1'] } }, never);
  expect(await compare()).toEqual({});
  await nemesis.invoke({ f: 'stop-partition' }, never);
  expect(await compare()).toHaveProperty('disagreement');
});
