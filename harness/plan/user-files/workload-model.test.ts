import { mkdir, mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { budget } from '../../../checkers/checker.ts';
import { scripted } from '../../../checkers/linearizability/testing/history-script.fixture.ts';
import { legal } from '../../../checkers/model.ts';
import type { TestPlan } from '../../controller/state/test-plan.ts';
import { repeat } from '../../generator/sources.ts';
import { planConfig } from '../plan-config.ts';
import { adoptConfig } from '../user-objects/adopt.ts';

const directory = await mkdtempDisposable(join(tmpdir(), 'faultline-model-'));
afterAll(() => directory.remove());

const modelOf = (constant: string): string =>
  `{ keyed: true, init: () => ${constant}, step: (state, call, result) => (result?.value ?? state) === state ? { ok: true, state } : [] }`;

await mkdir(join(directory.path, 'models'));
await writeFile(join(directory.path, 'models/three.mjs'), `export default ${modelOf('3')};`);
await writeFile(join(directory.path, 'models/broken.mjs'), 'export default { init: () => 0 };');

let files = 0;

/** The checker is in line 3. */
async function planWith(checker: string, more = ''): Promise<TestPlan> {
  const workload = join(directory.path, `workload-${files++}.mjs`);
  await writeFile(
    workload,
    `export default ({ repeat, nodes }) => ({\n  generator: repeat({ f: 'read' }), ${more}\n  checker: ${checker},\n});`,
  );
  return (await planConfig({ workload, environment: 'sim', nodes: 3 })).plan;
}

const readOf = (value: number) => scripted(`0 invoke read\n0 ok read ${value}`);

describe.each([
  ['by a path relative to its file', "{ checker: 'linearizable', model: './models/three.mjs' }"],
  [
    'as an object, which may depend on the size of the run',
    `{ checker: 'linearizable', model: ${modelOf('nodes')} }`,
  ],
])('a workload names its model %s', (_, checker) => {
  it('and the model decides', async () => {
    const plan = await planWith(checker);
    expect((await plan.checker.check(readOf(3), budget({}))).validity).toBe('valid');
    expect((await plan.checker.check(readOf(1), budget({}))).validity).toBe('invalid');
  });

  it('and a violation counts in a run that ended before its final calls', async () => {
    const plan = await planWith(checker, "finalGenerator: repeat({ f: 'read' }, 1),");
    const result = await plan.checker.check(readOf(1), budget({}), { isPartial: true });
    expect(result.validity).toBe('invalid');
  });
});

it('a workload object may have a model too', async () => {
  const model = { init: () => 0, step: (state: number) => legal(state) };
  const checker = { checker: 'linearizable', model } as const;
  const workload = { name: 'any', generator: repeat({ f: 'read' }), required: [], checker };
  const { plan } = await planConfig(adoptConfig({ workload, environment: 'sim' }));
  expect((await plan.checker.check(readOf(7), budget({}))).validity).toBe('valid');
  expect(plan.isOwnCall?.('write')).toBe(true);
});

it.each([
  ["{ checker: 'linearizable', model: './models/three.mjs' }", ['take', 'write', 'acquire']],
  ["async () => ({ validity: 'valid' })", ['take']],
  ["{ checker: 'linearizable', model: 'mutex' }", []],
])('with the checker %s, false is a result of %j', async (checker, expected) => {
  const { isOwnCall } = await planWith(checker);
  expect(['take', 'write', 'acquire'].filter((f) => isOwnCall?.(f))).toEqual(expected);
});

it.each([
  ["{ checker: 'linearizable', model: './three.mjs' }", /:3: the model .*three\.mjs does not exist$/],
  [
    "{ checker: 'linearizable', model: 'regster' }",
    /:3: the model "regster" does not exist; did you mean 'register'/,
  ],
  [
    "{ checker: 'linearizable', model: { init: () => 0 } }",
    /:3: a model must be an object with the functions/,
  ],
  ["{ checker: 'linearizable' }", /:3: a model must be an object with the functions/],
  ["{ checker: 'linearisable', model: 'register' }", /:3: the checker "linearisable" does not exist/],
  ["{ checker: 'set', model: './models/three.mjs' }", /:3: a custom model needs checker: 'linearizable'/],
  [modelOf('0'), /:3: its checker is a model; write /],
  ["'./models/three.mjs'", /:3: its checker is not valid; write /],
  ['undeclared', /:3: .*undeclared is not defined$/],
  [
    "{ checker: 'linearizable', model: './models/broken.mjs' }",
    /: .*broken\.mjs: its default export is wrong/,
  ],
])('the checker %s is a usage error that names the workload', async (checker, message) => {
  await expect(planWith(checker)).rejects.toMatchObject({
    name: 'UsageError',
    message: expect.stringMatching(new RegExp(String.raw`^workload .*workload-\d+\.mjs${message.source}`)),
  });
});
