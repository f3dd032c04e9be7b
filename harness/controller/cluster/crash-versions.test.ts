// What a crash says about the node's version, from the adapter to the verdict.

import { expect, it } from 'vitest';
import { History } from '../../../checkers/history/history.ts';
import { storeSystem } from '../../../cluster/adapter/store-system.ts';
import type { Node } from '../../core/environment.ts';
import { systemOfNode } from '../../core/system-roles.ts';
import type { RecordedExit } from '../../facts/recorded-facts.ts';
import { checkCrashes } from '../../verdict/checks/crashes/crashes.ts';
import { sorted } from '../../verdict/outcomes/outcome.fixture.ts';
import { judgedRun } from '../../verdict/record/judged-run.ts';
import type { RunState } from '../state/run-state.ts';
import type { TestPlan } from '../state/test-plan.ts';
import { ExitWatch } from './exit-watch.ts';

const start = () => ['server'];
const versions = ['5.7.0', '5.9.0'];
const address = () => ({ host: '127.0.0.1', port: 1 });
const node = {
  name: 'db',
  listen: address,
  endpoint: address,
  peer: address,
  wipe: async () => {},
  start: async () => {},
  dataDirectory: '/data',
  logFiles: [],
} as unknown as Node;

/** Starts the node on each of `started`, chooses `next` for its next start, and lets it crash. */
async function crashAfter(fields: object, started: readonly string[], { next = '', environment = {} } = {}) {
  const system = storeSystem({ name: 'store', read: () => null, write: () => {}, ...fields });
  const { releases } = systemOfNode(system, node.name);
  await system.setUp(node, [node]);
  for (const version of started) {
    releases?.choose(node, version);
    await systemOfNode(system, node.name).start(node, [node]);
  }
  if (next !== '') releases?.choose(node, next);
  const summary = { nodes: [node.name], faults: [], environment: 'sim' };
  const exits: RecordedExit[] = [];
  const judgedSoFar = () => judgedRun(summary, History.of([]), { exits }, false);
  const state = { exits, observer: {}, judgedSoFar } as unknown as RunState;
  const watch = new ExitWatch({ summary, system, environment } as unknown as TestPlan, state);
  watch.nodes = [node];
  watch.starting.clear();
  watch.onExit({ node: node.name, code: null, signal: 'SIGABRT', lastWords: 'FATAL unknown format' });
  return sorted(checkCrashes(judgedSoFar())).result!;
}

const reason = 'with SIGABRT: FATAL unknown format';
const afterDowngrade = `db crashed on 5.7.0, after a downgrade from 5.9.0, ${reason}; if the store does not support downgrades, set canDowngrade: false in the adapter`;

it.each([
  ['5.7.0', `db crashed on 5.7.0 ${reason}`],
  ['5.7.0 5.9.0', `db crashed on 5.9.0 ${reason}`],
  ['5.7.0 5.9.0 5.7.0', afterDowngrade],
  ['5.7.0 5.9.0 5.7.0 5.7.0', afterDowngrade],
  ['5.7.0 5.9.0 5.7.0 5.9.0', `db crashed on 5.9.0 ${reason}`],
])('names the version after starts on %s, under the same signature', async (started, sentence) => {
  const { violations } = await crashAfter({ start, versions }, started.split(' '));
  expect(violations).toEqual([{ name: 'FATAL unknown format', sentence }]);
});

it("records a role's versions as data", async () => {
  const { details } = await crashAfter({ roles: { db: { start, versions } } }, ['5.9.0', '5.7.0']);
  expect(details).toMatchObject([{ version: '5.7.0', downgradedFrom: '5.9.0' }]);
});

it('does not blame the version that the node was about to start', async () => {
  const { summary } = await crashAfter({ start, versions }, ['5.9.0'], { next: '5.7.0' });
  expect(summary).toBe(`db crashed on 5.9.0 ${reason}`);
});

it.each([
  ['a store without versions', { start }, {}],
  ['a running cluster', { start, versions }, { attached: {} }],
])('names no version for %s', async (_, fields, environment) => {
  expect((await crashAfter(fields, ['5.9.0'], { environment })).summary).toBe(`db crashed ${reason}`);
});
