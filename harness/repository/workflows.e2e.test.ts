import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { canLintWorkflows, lintWorkflows } from '../templates/actionlint.fixture.ts';
import { allowNamespaces, prepareUpload, workflowFile } from '../templates/ci-files.ts';
import { root } from './documents.fixture.ts';

const read = (path: string): string => readFileSync(join(root, path), 'utf8');

it.runIf(canLintWorkflows)("the repository's workflows pass actionlint", async () => {
  const directory = join(root, '.github/workflows');
  const files = readdirSync(directory);
  expect(files).toEqual(expect.arrayContaining(['ci.yml', 'gate.yml', 'nightly.yml']));
  expect(await lintWorkflows(directory, files)).toEqual([]);
});

it("the repository's workflow tests the runner that init writes", () => {
  const project = { toolchains: [], packageManager: 'npm', locksFaultline: true, build: undefined } as const;
  const written = workflowFile('github', project).text.match(/(?:runs-on|node-version): .+/g) ?? [];
  const [, job] = read('.github/workflows/ci.yml').split('\n  init:\n');
  expect(written).toHaveLength(2);
  for (const line of [...written, allowNamespaces]) expect(job).toContain(line);
});

it('every workflow names a fixed runner image', () => {
  const ours = ['ci', 'gate', 'nightly'].map((name) => `.github/workflows/${name}.yml`);
  for (const file of [...ours, 'docs/examples/sharded-gate.yaml'])
    expect(read(file), file).not.toContain('-latest');
});

it('the hosted jobs run every stage of .ci/run', () => {
  const [, stages = ''] = /^stages=\((.+)\)$/m.exec(read('.ci/run')) ?? [];
  const lists = read('.github/workflows/ci.yml').matchAll(/(?:run: \.ci\/\S+|stages:) ([^$\n]+)/g);
  const hosted = [...lists].flatMap(([, list = '']) => list.match(/[\w-]+/g) ?? []);
  expect(new Set(hosted)).toEqual(new Set(stages.split(' ')));
});

it('the gate workflow runs the command of npm run gate, and renames files as init does', () => {
  const { scripts } = JSON.parse(read('package.json')) as { scripts: { gate: string } };
  const workflow = read('.github/workflows/gate.yml');
  expect(workflow).toContain(`run: exec ${scripts.gate}\n`);
  for (const step of prepareUpload('faultline-runs/gate')) expect(workflow).toContain(step);
});
