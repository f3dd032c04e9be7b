import { mkdir, mkdtemp, readdir, readFile, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readPages, root } from '../repository/documents.fixture.ts';
import { canLintWorkflows, lintWorkflows } from './actionlint.fixture.ts';
import { allowNamespaces, type Project, prepareUpload, privateFiles, workflowFile } from './ci-files.ts';
import { packageManagers } from './package-managers.ts';

let directory: string;
beforeAll(async () => {
  directory = await realpath(await mkdtemp(join(tmpdir(), 'faultline-workflow-')));
});
afterAll(() => rm(directory, { recursive: true }));

const projects: readonly Project[] = [
  { toolchains: [], packageManager: 'npm', locksFaultline: true, build: undefined },
  {
    toolchains: ['go', 'python', 'rust', 'java'],
    packageManager: 'npm',
    locksFaultline: false,
    build: 'go build -o . ./...',
    lacksFuzzEntry: true,
  },
  { toolchains: [], packageManager: 'yarn', locksFaultline: false, build: packageManagers.yarn.build },
];

describe.skipIf(!canLintWorkflows)('actionlint', () => {
  async function problemsOf(workflow: string): Promise<readonly string[]> {
    await writeFile(join(directory, 'workflow.yml'), workflow);
    return lintWorkflows(directory, ['workflow.yml']);
  }

  it.each(projects)('accepts the workflow for %j, but not with a typo', async (project) => {
    const { text } = workflowFile('github', project);
    expect(await problemsOf(text)).toEqual([]);
    expect(await problemsOf(text.replace('github.event_name', 'github.event_nam'))).toHaveLength(1);
  });

  it('accepts the workflows in the manual', async () => {
    const jobs = readPages().flatMap(({ blocks }) => blocks.filter(({ text }) => text.startsWith('jobs:')));
    expect(jobs).not.toEqual([]);
    for (const { text } of jobs) expect(await problemsOf(`on: push\n${text}`)).toEqual([]);
  });
});

it.each(['github', 'gitlab'] as const)(
  'the %s workflow builds the store, and fuzzes without npx',
  (server) => {
    const { text } = workflowFile(server, projects[1] as Project);
    expect(text).toMatch(
      /go build -o \. \.\/\.\.\.\n.*faultline gate .*--fuzz 5m\n.*faultline-corpus.*--seeds random/s,
    );
    expect(text).not.toContain('npx');
  },
);

it('the workflow and the action allow namespaces, and rename the files that cannot be uploaded', async () => {
  const { text } = workflowFile('github', projects[0] as Project);
  const action = await readFile(join(root, 'action.yml'), 'utf8');
  expect(text.indexOf(allowNamespaces)).toBeLessThan(text.indexOf('faultline gate'));
  for (const step of [allowNamespaces, ...prepareUpload('faultline-runs/gate')]) expect(text).toContain(step);
  for (const step of [allowNamespaces, ...prepareUpload('"$RESULTS"')]) expect(action).toContain(step);
  const rename = () => execa('bash', ['-e', '-c', prepareUpload('runs').join('\n')], { cwd: directory });
  await rename();
  await mkdir(join(directory, 'runs/a:1'), { recursive: true });
  await writeFile(join(directory, 'runs/a:1/-$x "10:30"*?.log'), '');
  await rename();
  expect(await readdir(join(directory, 'runs/a_1'))).toEqual(['-$x _10_30___.log']);
});

it('the workflow removes the logs of a run that was killed, and no others', async () => {
  const files = [
    'killed/run.json',
    'killed/nodes/n1/log.txt',
    'ended/run.json',
    'ended/results.json',
    'ended/nodes/n1/log.txt',
  ];
  for (const file of files) {
    await mkdir(dirname(join(directory, 'gate', file)), { recursive: true });
    await writeFile(join(directory, 'gate', file), '');
  }
  await execa('bash', ['-e', '-c', prepareUpload('gate').join('\n')], { cwd: directory });
  expect(await readdir(join(directory, 'gate/killed'))).toEqual(['run.json']);
  expect(await readdir(join(directory, 'gate/ended/nodes/n1'))).toEqual(['log.txt']);
  const example = await readFile(join(root, 'docs/examples/sharded-gate.yaml'), 'utf8');
  for (const step of prepareUpload('faultline-runs/gate')) expect(example).toContain(step);
});

it.each([
  ['fuzz --for 1m', 'faultline-runs'],
  ['gate --out ./results --json', 'results'],
  ['test register --out=a/b', 'a/b'],
])('the action uploads the results of "%s"', async (run, out) => {
  const [, script = 'exit 1'] =
    /run: \|\n((?: {8}.*\n)+)/.exec(await readFile(join(root, 'action.yml'), 'utf8')) ?? [];
  const output = join(directory, 'output');
  await writeFile(output, '');
  await execa('bash', ['-e', '-c', script], {
    cwd: directory,
    env: { FAULTLINE_RUN: run, GITHUB_OUTPUT: output },
  });
  expect(await readFile(output, 'utf8')).toBe(`path=${join(directory, out)}\n`);
});

it('no workflow uploads a data directory or a core file', async () => {
  const project = projects[0] as Project;
  const files = ['action.yml', '.github/workflows/gate.yml', 'docs/examples/sharded-gate.yaml'];
  const texts = await Promise.all(files.map((file) => readFile(join(root, file), 'utf8')));
  for (const text of [...texts, workflowFile('github', project).text, workflowFile('gitlab', project).text])
    for (const pattern of privateFiles) expect(text).toContain(`/${pattern}\n`);
});
