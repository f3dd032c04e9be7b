import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { Node } from '../../../harness/core/environment.ts';
import { needsLinux } from '../../../harness/core/needs-linux.fixture.ts';
import {
  eventually,
  killWithVariable,
  liveProcessesWithVariable,
} from '../../../harness/core/process/os-process.ts';
import { actOnProcess, commandOfAll } from './store-processes.ts';

const variable = 'FAULTLINE_PROGRAMS_TEST';
const timeoutMs = 60_000;

let directory = '';
let node: Node;
beforeEach(async (context) => {
  needsLinux(context, '/proc and setsid');
  directory = await mkdtemp(join(tmpdir(), 'faultline-programs-'));
  const run = async ({ argv: [file = '', ...args] }: { readonly argv: readonly string[] }) =>
    (await execa(file, args, { cwd: directory })).stdout;
  node = { run } as unknown as Node;
});
afterEach(async () => {
  await killWithVariable(variable, directory, timeoutMs);
  await rm(directory, { recursive: true, force: true });
});

function start(
  programs: Readonly<Record<string, readonly string[]>>,
  env: Readonly<Record<string, string>> = {},
) {
  const [file = '', ...args] = commandOfAll(programs);
  return execa(file, args, { cwd: directory, env: { ...env, [variable]: directory }, reject: false });
}

const log = (name: string) => readFile(join(directory, `${name}.log`), 'utf8').catch(() => '');
const lines = async (name: string) => (await log(name)).split('\n').length - 1;
const ticking = ['sh', '-c', 'echo "it\'s $1"; while :; do sleep 0.05; echo tick; done', 'sh', 'a b'];

it('one of several programs is killed, started, paused and resumed, and the others go on', async () => {
  void start({ db: ticking, agent: ticking });
  const grows = async (name: string) => {
    const before = await lines(name);
    return eventually(async () => (await lines(name)) > before + 1, timeoutMs);
  };
  expect(await grows('db')).toBe(true);
  expect(await grows('agent')).toBe(true);
  expect(await log('db')).toContain("it's a b\n");
  for (const [harm, heal] of [
    ['kill', 'start'],
    ['pause', 'resume'],
  ] as const) {
    expect(await actOnProcess(node, 'agent', harm)).toBe(true);
    const before = await lines('agent');
    expect(await grows('db')).toBe(true);
    expect(await lines('agent')).toBe(before);
    if (harm === 'kill') expect(await actOnProcess(node, 'agent', 'pause')).toBe(false);
    expect(await actOnProcess(node, 'agent', heal)).toBe(true);
    expect(await grows('agent')).toBe(true);
  }
});

it('a process that crashes takes down the node, with the end of its log', async () => {
  const { exitCode, stdout } = await start({ db: ticking, agent: ['sh', '-c', 'echo no disk; exit 3'] });
  expect(stdout).toBe('agent exited with code 3:\nno disk');
  expect(exitCode).toBe(3);
  const hasEnded = () => liveProcessesWithVariable(variable, directory).length === 0;
  expect(await eventually(hasEnded, timeoutMs)).toBe(true);
});

it('a process that is slow to start stays down after a crash of another', async () => {
  const lateSetsid = `#!/bin/sh
[ "$4" != db ] || until [ -s first-end ]; do sleep 0.02; done
PATH=\${PATH#*:} exec setsid "$@"`;
  await writeFile(join(directory, 'setsid'), lateSetsid, { mode: 0o755 });
  const PATH = `${directory}:${process.env['PATH']}`;
  const { exitCode } = await start({ db: ['touch', 'started'], agent: ['sh', '-c', 'exit 3'] }, { PATH });
  expect(exitCode).toBe(3);
  expect(await readdir(directory)).not.toContain('started');
});
