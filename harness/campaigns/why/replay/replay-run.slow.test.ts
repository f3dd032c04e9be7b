import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { runTest } from '../../../controller/run-test.ts';
import { exitCodes } from '../../../core/exit-codes.ts';
import { readSimulatedTest } from '../../../plan/config/test-of-run.ts';
import { configFromArgv } from '../../../plan/flags/config-command.ts';
import { planConfig } from '../../../plan/plan-config.ts';
import { differencesOf, replayRun } from './replay-run.ts';

async function directory(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), 'faultline-replay-'));
  onTestFinished(() => rm(path, { recursive: true, force: true }));
  return path;
}

const words = [
  'test',
  'register',
  '--env=sim',
  '--nodes=3',
  '--time-limit=1s',
  '--rate=50',
  '--nemesis=kill',
];

async function made(out: string, more: readonly string[]): Promise<string> {
  const { plan } = await planConfig({ ...configFromArgv([...words, ...more]), out });
  return (await runTest(plan)).directory.path;
}

describe('a run directory', () => {
  it('contains the config that repeats its run byte for byte', { timeout: 120_000 }, async () => {
    const out = await directory();
    const first = await made(out, ['--seed=3', '--ops-per-key=20']);
    const { config } = await readSimulatedTest(first);
    expect(config).toMatchObject({ environment: 'sim', nodes: 3, seed: 3, opsPerKey: 20 });
    const again = (await runTest((await planConfig({ ...config, out })).plan)).directory.path;
    const same = await differencesOf(first, again, false);
    expect(same.filter(({ isSame }) => !isSame)).toEqual([]);
    expect(same.map(({ file }) => file)).toContain('history.jsonl');
    const other = await differencesOf(first, await made(out, ['--seed=4', '--ops-per-key=20']), false);
    expect(other.find(({ file }) => file === 'history.jsonl')?.isSame).toBe(false);
  });

  it('that replays differently is a harness failure, unless another version made it', {
    timeout: 120_000,
  }, async () => {
    const out = await directory();
    const run = await made(out, ['--seed=3']);
    await writeFile(join(run, 'history.jsonl'), '');
    expect(await replayRun(run, out)).toBe(exitCodes.harnessFailure);
    const saved = JSON.parse(await readFile(join(run, 'run.json'), 'utf8'));
    saved.versions.faultline = '99.0.0';
    await writeFile(join(run, 'run.json'), JSON.stringify(saved));
    expect(await replayRun(run, out)).toBe(exitCodes.unknown);
  });

  it('of a real environment or of a fuzzer trial is rejected', async () => {
    const path = await directory();
    const plan = async (environment: string, command: string) => {
      const rest = {
        name: 'r',
        workload: 'register',
        model: 'm',
        required: [],
        system: { name: 'register' },
      };
      const size = {
        nodes: ['n1'],
        concurrency: 1,
        rate: 1,
        timeLimitMs: 1,
        opTimeoutMs: 1,
        seed: 1,
        faults: [],
      };
      const run = {
        format: 1,
        plan: { ...rest, ...size, environment, command },
        startedAt: '',
        versions: {},
      };
      await writeFile(join(path, 'run.json'), JSON.stringify(run));
    };
    await plan('local', 'faultline test register --seed 1');
    await expect(readSimulatedTest(path)).rejects.toThrow(`${path}: used --env local`);
    await plan('sim', 'faultline fuzz --seed 1');
    await expect(readSimulatedTest(path)).rejects.toThrow(`${path}: was created from a fuzz trial`);
  });
});

it('a simulated run with the command of another environment is refused', async () => {
  const path = await directory();
  const command = 'faultline test register --env local --system ./sent.mjs';
  const size = { nodes: ['n1'], concurrency: 1, rate: 1, timeLimitMs: 1, opTimeoutMs: 1, seed: 1 };
  const names = { name: 'r', workload: 'register', model: 'm', system: { name: 'register' } };
  const plan = { ...names, ...size, required: [], faults: [], environment: 'sim', command };
  await writeFile(join(path, 'run.json'), JSON.stringify({ format: 1, plan, startedAt: '', versions: {} }));
  await expect(replayRun(path, path)).rejects.toThrow(`${path}: its command has --env local`);
});

describe('two directories', () => {
  const fill = async (path: string, files: Readonly<Record<string, string>>) => {
    await mkdir(join(path, 'nodes', 'n1'), { recursive: true });
    for (const [name, text] of Object.entries(files)) await writeFile(join(path, name), text);
    return path;
  };
  const files = { 'history.jsonl': 'one\ntwo\n', 'leaders.jsonl': '', 'nodes/n1/log.txt': 'up\n' };

  it('are equal if their recordings are equal, even if the reports differ', async () => {
    const one = await fill(await directory(), { ...files, 'results.json': '{"format":1}' });
    const two = await fill(await directory(), files);
    expect((await differencesOf(one, two, false)).every(({ isSame }) => isSame)).toBe(true);
    await writeFile(join(two, 'nodes/n1/log.txt'), 'uq\n');
    const differ = (await differencesOf(one, two, false)).filter(({ isSame }) => !isSame);
    expect(differ).toEqual([{ file: 'nodes/n1/log.txt', isSame: false, what: 'first differs at byte 1' }]);
  });

  it('are compared up to the end of a truncated first recording', async () => {
    const one = await fill(await directory(), { ...files, 'history.jsonl': 'one\nt' });
    const two = await fill(await directory(), files);
    expect((await differencesOf(one, two, true)).every(({ isSame }) => isSame)).toBe(true);
    expect((await differencesOf(one, two, false)).some(({ isSame }) => !isSame)).toBe(true);
    expect(await readFile(join(one, 'history.jsonl'), 'utf8')).toBe('one\nt');
  });
});
