// A run and its own history.jsonl must agree on lost and lagging data, in every workload. The runs are in simulated time.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import * as fc from '../../checkers/fast-check.fixture.ts';
import type { Call, Outcome } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';
import { simEnvironment } from '../../cluster/built-in/simulator/simulated-environment.ts';
import { registerSystem } from '../../cluster/built-in/system/register-system.ts';
import { allWorkloads } from '../../workloads/registry.ts';
import { runTest } from '../controller/run-test.ts';
import type { System } from '../core/system.ts';
import type { TestConfig } from '../plan/config/test-config.ts';
import { planTest } from '../plan/plan-test.ts';
import { checkPath } from './recorded-file.fixture.ts';

const weakLevelRuns = process.env['FAULTLINE_LONG'] === '1' ? 4 : 3;

interface Defect {
  /** The nodes whose reads show no data. */
  readonly nodes: readonly string[];
  readonly hasFaults: boolean;
  readonly seed: number;
}

function emptied({ f, value }: Call, outcome: Outcome): Outcome {
  if (outcome.type !== 'ok') return outcome;
  if (f === 'txn') {
    const isReadOnly = (value as readonly Json[][]).every(([name]) => name === 'r');
    return isReadOnly ? { type: 'ok', value: value ?? [] } : outcome;
  }
  if (!['read', 'get', 'poll', 'dequeue'].includes(f)) return outcome;
  return Array.isArray(outcome.value) ? { type: 'ok', value: [] } : { type: 'ok' };
}

/** The built-in register, as a user's store would be run. */
function defective({ nodes }: Defect): System {
  const { isBuiltIn: _, ...store } = registerSystem({});
  return {
    ...store,
    async openClient(node, ...rest) {
      const client = await store.openClient(node, ...rest);
      const isHit = nodes.includes(node.name);
      return {
        close: () => client.close(),
        async invoke(call, signal) {
          const outcome = await client.invoke(call, signal);
          return isHit ? emptied(call, outcome) : outcome;
        },
      };
    },
  };
}

async function verdictsOf(workload: string, level: Partial<TestConfig>, defect: Defect) {
  const out = await mkdtemp(join(tmpdir(), 'faultline-exported-'));
  onTestFinished(() => rm(out, { recursive: true, force: true }));
  const { seed, hasFaults } = defect;
  // Only an environment without an epoch gets laps, and has its nodes checked.
  const { epochMs: _, ...environment } = simEnvironment({ seed });
  const size = { nodes: 3, concurrency: 6, rate: 100, timeLimitMs: 1500, finalTimeoutMs: 1000 };
  const faults = hasFaults
    ? { nemesis: ['pause'], faultCalls: '[[600,"pause",["n3"]],[700,"resume"]]' }
    : { nemesis: ['none'] };
  const config = {
    workload,
    system: defective(defect),
    environment,
    seed,
    out,
    ...size,
    ...faults,
    ...level,
  };
  const { run, directory } = await runTest(planTest(config));
  const flags = [
    `--workload ${workload}`,
    ...(level.consistency ? [`--consistency ${level.consistency}`] : []),
    ...(level.allow ? [`--allow ${level.allow.join()}`] : []),
  ];
  const file = await checkPath(join(directory.path, 'history.jsonl'), flags.join(' '));
  return { run: run.verdict.sentence, file };
}

const weakLevels: Readonly<Record<string, readonly Partial<TestConfig>[]>> = {
  register: [{ consistency: 'monotonic-writes' }],
  set: [{ consistency: 'monotonic-writes' }, { allow: ['stale'] }],
  append: [{ consistency: 'read-committed' }],
  wr: [{ consistency: 'read-committed' }],
};
// Echo stores nothing, and the calls of `actions` come from an adapter.
const workloads = allWorkloads.filter(
  ({ name, about }) => !['actions', 'echo'].includes(name) && !about.startsWith("Maelstrom's name for "),
);
const cases = workloads.flatMap(({ name }) =>
  (weakLevels[name] ?? [{}]).map((level) => [name, level] as const),
);

const defects = fc.record({
  nodes: fc.subarray(['n1', 'n2', 'n3']),
  hasFaults: fc.boolean(),
  seed: fc.integer({ min: 1, max: 1000 }),
});
const lagging: Defect = { nodes: ['n2'], hasFaults: true, seed: 1 };
const lost: Defect = { nodes: ['n1', 'n2', 'n3'], hasFaults: true, seed: 1 };

it.each([lagging, lost])('a set without the data of $nodes', { tags: 'sample' }, async (defect) => {
  const verdicts = await verdictsOf(
    'set',
    { consistency: 'monotonic-writes' },
    { ...defect, hasFaults: false },
  );
  expect(verdicts).toEqual({
    run: expect.stringMatching(/^INVALID/),
    file: expect.stringMatching(/^INVALID/),
  });
});

it.each(cases)('%s with %j', async (workload, level) => {
  const property = fc.property(defects, async (defect) => {
    const { run, file } = await verdictsOf(workload, level, defect);
    expect(file.startsWith('INVALID'), `${run}\n${file}`).toBe(run.startsWith('INVALID'));
    expect(file).toMatch(/^(?:VALID|INVALID|UNKNOWN)/);
    if (defect.nodes.length === 0) expect(run).not.toMatch(/^INVALID/);
    if (workload in weakLevels && [lagging, lost].includes(defect)) expect(run).toMatch(/^INVALID/);
  });
  await fc.assert(property, {
    numRuns: workload in weakLevels ? weakLevelRuns : 3,
    examples: [[lagging], [lost]],
    endOnFailure: true,
  });
});
