// Scenarios on the simulated register, from the config to the verdict.

import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { verdictText } from '../../reports/model/verdict/verdict-text.ts';
import type { CallOutcome, Scenario } from '../api/scenario.ts';
import { readCheckedRun } from '../campaigns/runner/read-checked-run.ts';
import { runTest } from '../controller/run-test.ts';
import type { TestConfig } from './config/test-config.ts';
import { planConfig } from './plan-config.ts';

const out = mkdtempSync(join(tmpdir(), 'faultline-scenario-'));
afterAll(() => rmSync(out, { recursive: true }));

const common = {
  workload: 'register',
  environment: 'sim',
  nodes: 3,
  seed: 1,
  rate: 40,
  warmUpMs: 1_000,
  out,
};

async function run(scenario: Scenario | undefined, config: Partial<TestConfig> = {}) {
  const { plan } = await planConfig({ ...common, ...(scenario && { scenario }), ...config });
  const { run: finished, directory } = await runTest(plan);
  const { history, verdict } = finished;
  const ops = Array.from({ length: history.length }, (_, index) => history.op(index));
  const phaseAt = (name: string) => ops.findIndex(({ f, value }) => f === 'phase' && value === name);
  const main = ops.slice(phaseAt('main'), phaseAt('recovery')).filter(({ f }) => f !== 'phase');
  return {
    ...verdict,
    text: verdictText(finished),
    ops,
    main,
    steps: ops.filter(({ ext }) => ext?.['faultline/step'] !== undefined),
    path: directory.path,
  };
}

function file(name: string, text: string): string {
  writeFileSync(join(out, name), text);
  return join(out, name);
}

const oldLeader: Scenario = async ({ nodes, leader, cut, heal, write, read }) => {
  const old = await leader();
  await write(old, 'k', 1);
  await cut(old);
  await write(
    nodes.filter((node) => node !== old),
    'k',
    2,
  );
  await read(old, 'k');
  await heal();
};

describe('the deposed leader', () => {
  it('passes the register, with only its own calls in the main phase, and final reads of its key', async () => {
    const { conclusion, steps, main, ops } = await run(oldLeader);
    expect(conclusion).toBe('valid');
    expect([...new Set(steps.map(({ f }) => f))]).toEqual([
      'write',
      'start-partition',
      'read',
      'stop-partition',
    ]);
    const between = main.filter(
      ({ index }) => index >= (steps[0]?.index ?? 0) && index <= (steps.at(-1)?.index ?? 0),
    );
    expect(between.filter(({ type }) => type === 'invoke')).toEqual(steps);
    expect(ops.findLast(({ key, type }) => key === 'k' && type === 'ok')).toMatchObject({
      f: 'read',
      value: 2,
    });
  });

  it('convicts stale reads, and repeats with its seed', async () => {
    const [first, second] = [
      await run(oldLeader, { mutant: 'stale-read' }),
      await run(oldLeader, { mutant: 'stale-read' }),
    ];
    expect(first.reason).toMatch(/^stale read on key k:/);
    expect(second.ops).toEqual(first.ops);
  });
});

it('overlaps steps, and gives each call its outcome', async () => {
  let outcomes: CallOutcome[] = [];
  const { conclusion, main } = await run(async ({ nodes, leader, write, cas, read, kill }) => {
    const head = await leader();
    await Promise.all([write(head, 'a', 1), write(head, 'b', 2)]);
    const [victim = ''] = nodes.filter((node) => node !== head);
    await kill(victim);
    outcomes = [
      await cas([head], 'a', 7, 8),
      await read(head, 'b'),
      await read(head, 'c'),
      await read(victim, 'a'),
    ];
  });
  expect(conclusion).toBe('valid');
  expect(
    main
      .filter(({ key }) => key === 'a' || key === 'b')
      .slice(0, 2)
      .map(({ type }) => type),
  ).toEqual(['invoke', 'invoke']);
  expect(outcomes).toMatchObject([
    { ok: false, error: { code: 'cas-mismatch' } },
    { ok: true, value: 2 },
    { ok: true, value: null },
    { ok: false, type: 'fail' },
  ]);
});

it('adds up cuts, and heals one node at a time', async () => {
  const { steps } = await run(
    async ({ cut, heal }) => {
      await Promise.all([cut('n1'), cut('n2')]);
      await heal('n1');
      await cut('n1', 'n3');
      await heal('n2', 'n3');
      await heal();
    },
    { nodes: 4 },
  );
  const heardBy = (node: string) => steps.map(({ value }) => Object(value)[node]?.join() ?? '');
  expect(heardBy('n1')).toEqual(['n2,n3,n4', 'n2,n3,n4', 'n2', 'n2,n3', 'n2,n3', '']);
  expect(heardBy('n3')).toEqual(['n1', 'n1,n2', 'n2', 'n1,n2', 'n1', '']);
});

it('makes a call beside a workload that keeps every client busy', async () => {
  const { conclusion, steps } = await run(
    async ({ nodes, startWorkload, write }) => {
      await startWorkload();
      await write(nodes, 'k', 1);
    },
    { rate: 1_000, concurrency: 6, timeLimitMs: 2_000 },
  );
  expect(steps.map(({ f }) => f)).toContain('write');
  expect(conclusion).toBe('valid');
});

it('waits for a new leader, and runs the workload only on request', async () => {
  const leaders: string[] = [];
  const { conclusion, main } = await run(
    async ({ leader, cut, sleep, startWorkload, stopWorkload, pause: _unused }) => {
      leaders.push(await leader());
      await cut(leaders[0] ?? '');
      leaders.push(await leader());
      await startWorkload();
      await sleep(1_000);
      await stopWorkload();
      await sleep(10_000);
    },
  );
  expect(conclusion).toBe('valid');
  expect(new Set(leaders).size).toBe(2);
  const times = main
    .slice(main.findIndex(({ f }) => f === 'start-partition'))
    .filter(({ time }) => time < 10e9)
    .filter(({ type, process }) => type === 'invoke' && process !== 'nemesis')
    .map(({ time }) => time);
  expect(times.length).toBeGreaterThan(5);
  expect(Math.max(...times) - Math.min(...times)).toBeLessThanOrEqual(1e9);
});

it('makes a last step that is not awaited', async () => {
  const { steps } = await run(async ({ kill }) => void kill('n1'));
  expect(steps).toMatchObject([{ f: 'kill', value: ['n1'] }]);
});

it.each<[string, Scenario]>([
  ['the verb', async ({ assert: check }) => check(false, 'no luck')],
  ['a library', async () => assert.fail('no luck')],
])('a failed assertion of %s is a violation, also when the run is checked again', async (_, scenario) => {
  const { conclusion, reason, path } = await run(scenario);
  expect(conclusion).toBe('violation');
  expect(reason).toMatch(/^plan-scenario.slow.test.ts:\d+: an assertion failed: no luck/);
  expect((await readCheckedRun(path)).verdict.reason).toBe(reason);
});

it.each([
  ["await kill('n1');\nawait kill('n1').catch(() => {});", /:3: kill could not happen: .*it is dead/],
  ["await kill('n9');", /:2: kill could not happen: .*'n9'/],
  ["await pause('n1');\nawait kill(nodes);", /:3: kill could not happen: .*not n1: it is paused/],
  ["await write('n1', 7, 1);", /:2: write could not happen: .*a key is a string/],
  ["await write('n1', 'x', '1');", /:2: write could not happen: .*takes \(key, integer\)/],
  ['', /it made no step/],
  ["await kill('n1', {}, 1);", /:2: kill could not happen: it takes at most 2 arguments/],
  ['await kill();', /:2: kill could not happen: its target is missing/],
  ["await start('n9');", /:2: start could not happen: unknown target 'n9'/],
  ["await kill(['n1', 'n9']);", /:2: kill could not happen: there is no node 'n9'/],
  ["await pause('n1');\nawait start('n1');", /:3: start could not happen: .*it is paused/],
  ["await read(leader(), 'k');", /:2: read could not happen: .*add `await`/],
  ["assert(read('n1', 'k'));", /:2: assert could not happen: it got a promise/],
  ['assert(() => false);', /:2: assert could not happen: it got a function/],
  ["await write('n1', 'k1', 1);", /:2: write could not happen: the workload has used the key "k1"/],
  [
    "await kill(['n1', 'n2']);\nawait write(nodes, 'k', 1);",
    /:3: write was still waiting at the time limit of 8 s; its last attempt/,
  ],
  ['await kill(nodes);\nawait leader();', /:3: leader was still waiting/],
  ['await new Promise(() => {});', /waiting for something other than a verb/],
])('is unknown after %j', async (steps, message) => {
  const text = `export async function scenario({ nodes, kill, pause, start, leader, read, write, assert }) {\n${steps}\n}`;
  const workload = file(`${crypto.randomUUID()}.mjs`, text);
  const { conclusion, reason } = await run(undefined, { workload, timeLimitMs: 8_000 });
  expect(conclusion).toBe('unknown');
  expect(reason).toMatch(message);
});

it('makes the steps that follow from one that is not awaited', async () => {
  const { reason } = await run(async ({ nodes, write, assert: check }) => {
    void write(nodes, 'x', 1)
      .then(() => write(nodes, 'x', 2))
      .then(() => check(false, 'reached'))
      .catch(() => {});
  });
  expect(reason).toMatch(/an assertion failed: reached/);
});

it('stops trying after the timeout of until, and says that no call succeeded', async () => {
  const { conclusion, omissions, steps, text } = await run(async ({ kill, start, sleep, until, write }) => {
    await kill('n1');
    await until(async () => (await write('n1', 'x', 1)).ok, 100);
    await start('n1');
    await sleep(2_000);
  });
  expect([conclusion, steps.at(-1)?.f]).toEqual(['valid', 'start']);
  expect(omissions).toContainEqual(expect.objectContaining({ name: "the scenario's calls" }));
  expect(text).toMatch(
    /:\d+: kill \(n1\): applied\n.*:\d+: write x 1 at n1: (fail|info), .*\(the last of \d+ calls\)/,
  );
});

it("reads a transaction's key at the end", async () => {
  const { ops } = await run(async ({ leader, txn }) => void txn(await leader(), [['append', 900, 1]]), {
    workload: 'append',
  });
  expect(ops.findLast(({ f }) => f === 'txn')).toMatchObject({ type: 'ok', value: [['r', 900, [1]]] });
});

it('names the impossible step of a run with a mutant, too', async () => {
  const { reason } = await run(async ({ kill }) => void kill('n9'), { mutant: 'stale-read' });
  expect(reason).toMatch(/:\d+: kill could not happen/);
});

it('blames no store for an error in the scenario', async () => {
  const { conclusion, reason } = await run(async () => JSON.parse('{'));
  expect(conclusion).toBe('harness-failure');
  expect(reason).toMatch(/the scenario threw/);
});

it("takes a file's options, unless the test sets them", async () => {
  const text =
    "export const options = { workload: 'set', nodes: 4, rate: 7 };\nexport async function scenario({ add, powerOff }) {}";
  const { plan } = await planConfig({ workload: file('options.mjs', text), environment: 'sim', rate: 9 });
  expect(plan.summary).toMatchObject({
    name: 'options',
    workload: 'set',
    rate: 9,
    nodes: { length: 4 },
    faults: [{ name: 'power' }],
  });
  expect(plan.summary.command).toMatch(/^faultline test \S+options.mjs --env sim --rate 9 --seed \d+$/);
});

it.each<[string, Partial<TestConfig>, RegExp]>([
  ['export async function scenario({ kil }) {}', {}, /unknown verb 'kil'; did you mean 'kill'/],
  ['export async function scenario(verbs) {}', {}, /list the verbs that the scenario uses/],
  ['export async function scenario({ cut }) {}', { nemesis: ['kill'] }, /orders its own faults/],
  ['export const scenario = 1;', {}, /must be a function/],
  ['export const options = { sed: 1 }; export function scenario() {}', {}, /options: unknown 'sed'/],
  [
    "export const options = { workload: 'queue' }; export function scenario({ enqueue }) {}",
    {},
    /unknown verb 'enqueue'/,
  ],
  [
    'export default ({ onNemesis, none }) => ({ generator: onNemesis(none) });',
    {},
    /cannot inject faults; .* write a scenario/,
  ],
])('refuses %j', async (text, config, message) => {
  const workload = file(`${crypto.randomUUID()}.mjs`, text);
  await expect(planConfig({ ...common, workload, ...config })).rejects.toThrow(message);
});
