import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { openDetails, withViolationsAccepted } from '../../../checkers/checklist.ts';
import type { Call } from '../../../checkers/history/operation.ts';
import { simEnvironment } from '../../../cluster/built-in/simulator/simulated-environment.ts';
import { registerSystem } from '../../../cluster/built-in/system/register-system.ts';
import { htmlReport } from '../../../reports/html/html-report.ts';
import { verdictText } from '../../../reports/model/verdict/verdict-text.ts';
import { kindsOfRun } from '../../campaigns/why/finding-of-run.ts';
import { checkRunDirectory } from '../../check/check-run-directory.ts';
import { readWatchedNodes } from '../../check/read-watched-nodes.ts';
import type { Node } from '../../core/environment.ts';
import type { System } from '../../core/system.ts';
import type { TestConfig } from '../../plan/config/test-config.ts';
import { planTest } from '../../plan/plan-test.ts';
import { runChecklist } from '../../verdict/headline/run-checklist.ts';
import { runTest } from '../run-test.ts';

/** The built-in register, which refuses some calls for `outageMs` once a node has restarted. */
function stalling(
  refuses: (call: Call, node: string) => boolean,
  outageMs = Infinity,
  code = 'refused',
  refusesOtherwise: typeof refuses = () => false,
): System {
  const system = registerSystem();
  const started = new WeakSet<Node>();
  // By node, so that a control run begins afresh.
  const stalledAt = new WeakMap<Node, number>();
  const nowMs = (node: Node): number => (node.time?.now() ?? 0) / 1e6;
  return {
    ...system,
    start(node, nodes) {
      if (started.has(node))
        for (const each of nodes) stalledAt.set(each, stalledAt.get(each) ?? nowMs(node));
      started.add(node);
      return system.start(node, nodes);
    },
    async openClient(node, ...rest) {
      const client = await system.openClient(node, ...rest);
      return {
        close: () => client.close(),
        async invoke(call, signal) {
          const stalledMs = nowMs(node) - (stalledAt.get(node) ?? -Infinity);
          const isRefused = (stalledMs < outageMs ? refuses : refusesOtherwise)(call, node.name);
          return isRefused ? { type: 'fail', error: { code } } : client.invoke(call, signal);
        },
      };
    },
  };
}

const writes = ({ f }: Call) => f !== 'read';
const allButN2 = (_: Call, node: string) => node !== 'n2';

/** Only n1 serves until the restart, and then only n2. */
const failingOver = (code: string) => stalling(allButN2, Infinity, code, (_, node) => node !== 'n1');

const restart = [
  [1000, 'kill', ['n1']],
  [2000, 'start', 'all'],
];

async function runOn(system: System, config: Partial<TestConfig> = {}) {
  const out = await mkdtemp(join(tmpdir(), 'faultline-liveness-'));
  onTestFinished(() => rm(out, { recursive: true, force: true }));
  const size = {
    nodes: 3,
    rate: 50,
    timeLimitMs: 4000,
    recoveryTimeoutMs: 10_000,
    nemesis: ['kill'],
    faultCalls: JSON.stringify(restart),
    seed: 1,
    out,
  };
  return runTest(planTest({ workload: 'register', environment: 'sim', system, ...size, ...config }));
}

it('the report of a stall has the node logs, and marks the deadline in its charts', async () => {
  const { run, directory } = await runOn(stalling(writes));
  const watched = await readWatchedNodes(run, directory.path, expect.unreachable);
  const [page] = htmlReport.render({ ...run, watched });
  const sections = String(page?.content).match(/<section.*?<\/section>/gs) ?? [];
  const marked = sections.filter((section) => section.includes('data-deadline'));
  expect(marked.map((section) => /id="(\w+)"/.exec(section)?.[1])).toEqual([
    'nodes',
    'performance',
    'timeline',
  ]);
  expect(sections.find((section) => section.includes('id="logs"'))).toContain('<code class="log">');
  expect(verdictText(run)).toMatch(/Last log lines:\n  - On n1: /);
});

it('a cluster that stops committing is a violation, although it answers reads', async () => {
  const { run, directory } = await runOn(stalling(writes));
  expect(run.verdict.sentence).toMatch(
    /^INVALID: did not recover: \d+ writes attempted in the 10 s after all faults were healed, and none succeeded \(/,
  );
  expect(kindsOfRun(run)).toEqual(['liveness']);
  const again = (allow: string[]) =>
    checkRunDirectory(
      directory.path,
      { read: {}, allow, timeMs: 60_000, memoryBytes: 2 ** 30 },
      { note: () => {} },
    );
  expect((await again([])).verdict.conclusion).toBe('violation');
  expect((await again(['liveness'])).verdict.conclusion).toBe('unknown');
});

it('a trial of a stalled store skips its other faults and waits, and its final reads', async () => {
  const round = (atMs: number) => [
    [atMs, 'pause', ['n1']],
    [atMs + 100, 'resume'],
    [atMs + 100, 'await-write'],
  ];
  const faultCalls = JSON.stringify([...restart, ...round(3000), ...round(3500)]);
  const config = {
    nemesis: ['kill', 'pause'],
    faultCalls,
    warmUpMs: 1000,
    overtimeMs: 30_000,
    stopOnCrash: true,
  };
  const { run } = await runOn(
    stalling(() => true),
    config,
  );
  expect(run.verdict.sentence).toMatch(/^INVALID: did not recover/);
  const calls = [...run.history].filter(({ type }) => type === 'invoke');
  expect(calls.filter(({ f }) => f === 'pause')).toHaveLength(1);
  expect(calls.at(-1)).toMatchObject({ f: 'phase', value: 'final' });
  expect(calls.at(-1)?.time).toBeLessThan(60e9);
});

it('a slow recovery is valid', async () => {
  const { run } = await runOn(stalling(writes, 8000));
  expect(run.verdict.conclusion, run.verdict.sentence).toBe('valid');
  expect(run.verdict.excused).toBeUndefined();
});

it.each<[string, Partial<TestConfig>]>([
  ['--allow liveness accepts it', { allow: ['liveness'] }],
  ['in real time', { environment: { ...simEnvironment({ seed: 1 }), name: 'real' } }],
  ['no write was attempted on n3', { concurrency: 2 }],
])('the verdict is unknown: %s', async (excuse, config) => {
  const { verdict } = (await runOn(stalling(writes), config)).run;
  expect(verdict.sentence).toMatch(/^UNKNOWN: did not recover: /);
  expect(verdict.sentence).toContain(excuse);
  expect(verdict.advice).toContainEqual(expect.stringContaining('--recovery-timeout'));
});

it('a wrong clock extends the deadline, and excuses nothing', async () => {
  const faultCalls = [[500, 'bump-clock', { targets: ['n1'], byMs: 20_000 }], ...restart];
  const config = { nemesis: ['clock', 'kill'], faultCalls: JSON.stringify(faultCalls) };
  expect((await runOn(stalling(writes), config)).run.verdict.sentence).toMatch(
    /^INVALID: did not recover: .* in the 30[.\d]* s/,
  );
  expect((await runOn(stalling(writes, 20_000), config)).run.verdict.conclusion).not.toBe('violation');
});

it('nodes that fail every call after the faults are a violation, although another accepts writes', async () => {
  const { run } = await runOn(stalling(allButN2, Infinity, 'store-error'));
  expect(run.verdict.sentence).toMatch(/^INVALID: n1 did not come back: .*; n3 did not come back: /);
});

it('one node that accepts writes is enough, and the verdict names the node that it replaced', async () => {
  const { run } = await runOn(failingOver('store-error'));
  expect(run.verdict.conclusion, run.verdict.sentence).toBe('valid');
  const excused = run.verdict.excused?.map(({ sentence }) => sentence).join();
  expect(excused?.match(/n\d(?= never served again)/g)).toEqual(['n1']);
});

it('nodes that refuse calls as followers do are not said to have stopped serving', async () => {
  const { run } = await runOn(failingOver('refused'));
  expect(run.verdict.conclusion, run.verdict.sentence).toBe('valid');
  expect(JSON.stringify(run.verdict)).not.toContain('never served again');
});

it('accepting a stall covers the calls that it kept from succeeding', async () => {
  const { run } = await runOn(stalling(() => true));
  expect(kindsOfRun(run)).toEqual(['liveness']);
  const checklist = runChecklist({ ...run, operations: 1, interrupted: false, partial: false });
  expect(checklist).toContainEqual(expect.objectContaining({ kind: 'call', status: 'violated' }));
  expect(openDetails(withViolationsAccepted(checklist))).toEqual([]);
});
