import { expect, it } from 'vitest';
import { History } from '../../../../checkers/history/history.ts';
import { kill, onNode, type Step, scriptedRun, start } from '../../../../reports/testdata/scripted-run.ts';
import { faultBands } from '../../../nemesis/registry.ts';
import { scriptsOfRun } from './run-scripts.ts';
import { canPrint, scenarioSource } from './scenario-source.ts';

const checker = { checker: 'linearizable', model: 'cas-register' } as const;

const isolate = (node: string): Step => {
  const others = ['n1', 'n2', 'n3'].filter((other) => other !== node);
  const grudge = { [node]: others, ...Object.fromEntries(others.map((other) => [other, [node]])) };
  return { f: 'start-partition', evidence: { grudge } };
};

/** The bodies of the run's scenarios. Its steps are a second apart, and `leaders` has the second at which each node was elected. */
async function scenariosOf(
  steps: readonly Step[],
  leaders: readonly [string, number][] = [],
  nodesAvailableWithMajority = ['n1', 'n2', 'n3'],
) {
  const run = await scriptedRun(steps);
  const claims = leaders.map(([node, seconds], term) => ({ time: seconds * 1e9, wallMs: 0, node, term }));
  const scripts = scriptsOfRun({
    ...run,
    plan: { ...run.plan, checker, nodesAvailableWithMajority },
    watched: { leaders: claims, logs: [] },
  });
  return scripts.map((script) =>
    scenarioSource(script)
      .split('\n')
      .slice(1, -2)
      .map((line) => line.trim()),
  );
}

it.each([
  ['n1', 'n2'],
  ['n3', 'n1'],
])('names the nodes by role if %s leads and then %s', async (old, next) => {
  const [calls] = await scenariosOf(
    [`${old} write x 1`, isolate(old), `${next} write x 2`, `${old} read x 1`],
    [
      [old, 0],
      [next, 1.5],
    ],
  );
  expect(calls).toEqual([
    'const key = "kept";',
    'const leader1 = await leader();',
    'await write(nodes, key, 1);',
    'await cut(leader1);',
    'await leader();',
    'await write(nodes.filter((node) => node !== leader1), key, 2);',
    'await read(leader1, key);',
    'await heal();',
  ]);
});

it('waits neither for a write nor for a leader that a minority had', async () => {
  const [calls = []] = await scenariosOf(
    [isolate('n1'), kill('n2'), 'n3 write x 2', start('n2'), 'n1 read x'],
    [
      ['n1', 0],
      ['n3', 1.5],
    ],
  );
  const withoutMajority = calls.slice(
    calls.indexOf('await kill(follower1);'),
    calls.indexOf('await start(follower1);'),
  );
  expect(withoutMajority).toContain('await write(follower2, key, 2);');
  expect(withoutMajority.join()).not.toContain('leader()');
});

it('does not wait for a majority of a store that may need all its nodes', async () => {
  const [calls] = await scenariosOf([isolate('n1'), 'n2 write x 2', 'n1 read x'], [], []);
  expect(calls).toContain('await write(node2, key, 2);');
});

it.each<[string, Step]>([
  ['one direction of a link is cut', { f: 'start-partition', evidence: { grudge: { n1: ['n2'] } } }],
  ["a fault of the adapter's is active", { f: 'start-flood', evidence: {} }],
  [
    'one process of a node is dead',
    onNode('kill', 'n3', { was: 'running', now: 'dead' }, { program: 'proxy' }),
  ],
])('makes a call only once while %s', async (_, fault) => {
  const [calls] = await scenariosOf([fault, 'n2 write x 2', 'n1 read x']);
  expect(calls?.find((line) => line.includes('write('))).toMatch(/^await write\(node\d, key, 2\);$/);
});

it('repeats the calls on fresh keys, and the faults alone under the workload', async () => {
  const [, repeated, faultsAlone] = await scenariosOf(['n1 write x 1', kill('n1'), start('n1'), 'n1 read x']);
  expect(repeated).toContain('const key = `kept-${round}`;');
  expect(faultsAlone).toEqual([
    'await startWorkload();',
    'for (let round = 1; round <= 5; round++) {',
    'await sleep(500);',
    'const node1 = nodes[0];',
    'await kill(node1);',
    'await sleep(1000);',
    'await start(node1);',
    '}',
  ]);
});

it('aims a fault on links by role, and waits again once it is healed', async () => {
  const steps = [{ f: 'start-delay' }, { f: 'stop-delay' }, 'n2 write x 2', 'n1 read x'];
  const run = await scriptedRun(
    steps.map((step) => (typeof step === 'string' ? step : { ...step, evidence: {} })),
  );
  const ops = [...run.history].map((op, index) => (index === 0 ? { ...op, value: ['n2'] } : op));
  const plan = { ...run.plan, checker, faults: faultBands(['delay']) };
  const watched = { leaders: [{ time: 0, wallMs: 0, node: 'n2', term: 1 }], logs: [] };
  const [source] = scriptsOfRun({ ...run, history: History.of(ops), plan, watched }).map(scenarioSource);
  expect(source).toMatch(/startDelay\(leader1\);.*stopDelay\(\);\s+await write\(nodes, key, 2\);/s);
});

it('prints a hostile value as data', async () => {
  const json = '*/\n`${process.exit()}`"\u2028';
  const args = [{ except: [] }, { isKey: true }, { json }] as const;
  const source = scenarioSource({
    steps: [{ kind: 'verb', verb: 'delete', args }],
    rounds: 2,
    hasWorkload: false,
  });
  const { scenario } = await import(`data:text/javascript,${encodeURIComponent(source)}`);
  const calls: unknown[] = [];
  await scenario({ nodes: ['a'], delete: (...call: unknown[]) => calls.push(call) });
  expect(calls).toEqual([
    [['a'], 'kept-1', json],
    [['a'], 'kept-2', json],
  ]);
});

it('prints no call whose name would be code', () => {
  const steps = [{ kind: 'verb', verb: 'x(); process.exit', args: [] }] as const;
  expect(canPrint({ steps, rounds: 1, hasWorkload: false })).toBe(false);
});

it('makes no scenario of a run in which a correct node might have exited', async () => {
  const run = await scriptedRun([
    'n1 write x 1',
    onNode('fill-disk', 'n1', {}),
    'n1 write x 2',
    kill('n1'),
    start('n1'),
    'n1 read x 1',
  ]);
  const scriptsUnder = (faults: readonly string[]) =>
    scriptsOfRun({ ...run, plan: { ...run.plan, checker, faults: faultBands(faults) } });
  expect(scriptsUnder(['kill'])).not.toEqual([]);
  expect(scriptsUnder(['kill', 'disk-full'])).toEqual([]);
});
