import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { budget } from '../../../checkers/checker.ts';
import { HistoryBuilder } from '../../../checkers/history/history.ts';
import { invocations, simulate } from '../../generator/simulate.ts';
import { planTest } from '../plan-test.ts';
import { workloadFromFile } from './workload-file.ts';

let directory = '';
beforeAll(async () => void (directory = await mkdtemp(join(tmpdir(), 'faultline-workload-'))));
afterAll(() => rm(directory, { recursive: true, force: true }));

async function fileWith(name: string, text: string): Promise<string> {
  const path = join(directory, name);
  await writeFile(path, text);
  return path;
}

const generator =
  "mix(stream, repeat({ f: 'read', key: 'k' }), repeat({ f: 'write', key: 'k', value: nodes }))";

it("a file builds its workload from the generator combinators and the run's size", async () => {
  const path = await fileWith(
    'one.mjs',
    `export default ({ mix, repeat, stream, nodes }) => ({ generator: ${generator}, checker: { checker: 'linearizable', model: 'register' } });`,
  );
  const plan = planTest({ workload: await workloadFromFile(path), environment: 'sim', nodes: 3 });
  expect(plan.summary).toMatchObject({ workload: 'one', model: 'register' });
  const calls = invocations(simulate(plan.workload.generator, { maxOps: 50 }));
  expect(new Set(calls.map(({ f, value }) => `${f} ${JSON.stringify(value)}`))).toEqual(
    new Set(['read undefined', 'write 3']),
  );
});

it('its checker may be a function of the same file', async () => {
  const path = await fileWith(
    'own.mjs',
    `export default ({ repeat }) => ({
      name: 'odd', generator: repeat({ f: 'read' }),
      checker: async (history) => ({ validity: history.length === 2 ? 'invalid' : 'valid', summary: 'it has ' + history.length }),
    });`,
  );
  const { checker } = planTest({ workload: await workloadFromFile(path), environment: 'sim' });
  const history = new HistoryBuilder();
  expect(await checker.check(history.build(), budget({}))).toMatchObject({ validity: 'valid' });
  history.append({ time: 0, type: 'invoke', process: 0, f: 'read' });
  history.append({ time: 1, type: 'ok', process: 0, f: 'read' });
  expect(await checker.check(history.build(), budget({}))).toEqual({
    validity: 'invalid',
    summary: 'it has 2',
  });
});

it('refuses files without a workload', async () => {
  const none = await fileWith('none.mjs', 'export default {};');
  await expect(workloadFromFile(none)).rejects.toThrow(/its default export must be a function that returns/);
  const empty = await workloadFromFile(await fileWith('empty.mjs', 'export default () => ({});'));
  expect(() => planTest({ workload: empty, environment: 'sim' })).toThrow(
    /empty\.mjs: its function must return \{ generator, checker \}$/,
  );
});
