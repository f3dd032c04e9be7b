import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { type Workplace, workplace } from '../../cli/end-to-end/compiled-tool.fixture.ts';
import { type RunnableTest, TestRunner } from './test-runner.ts';

let place: Workplace;
beforeAll(async () => {
  place = await workplace();
});
afterEach(() => vi.unstubAllEnvs());
afterAll(() => place[Symbol.asyncDispose]());

const { signal } = new AbortController();
const read = (...path: readonly string[]) => readFile(join(place.path, ...path), 'utf8');

function simulated(name: string, workload: string, ...flags: readonly string[]): RunnableTest {
  const words = [
    'test',
    workload,
    '--env',
    'sim',
    '--nodes',
    '3',
    '--time-limit',
    '2s',
    '--rate',
    '30',
    '--seed',
    '5',
  ];
  return { name, system: 'register', environment: 'sim', words: [...words, ...flags] };
}

/** Each worker prints its PID when it gets a task, and runs `code` when it gets the test `deadly`. */
async function instrumentWorkers(code = ''): Promise<void> {
  const file = join(place.path, 'instrument.cjs');
  await writeFile(
    file,
    `process.on('message', ({ task }) => {
      process.stderr.write('PID ' + process.pid + '\\n');
      if (task.directory.endsWith('deadly')) { ${code} }
    });`,
  );
  vi.stubEnv('NODE_OPTIONS', `--max-old-space-size=${code === '' ? 2000 : 150} --require=${file}`);
}

const pidOf = async (name: string) => /^PID (\d+)$/m.exec(await read(name, 'output.txt'))?.[1];

describe('the test runner', { timeout: 300_000 }, () => {
  it('records the same bytes in a warm worker as in a new process', async () => {
    await instrumentWorkers();
    await using runner = new TestRunner();
    const tests = [
      simulated('mutant', 'register', '--nemesis', 'partition', '--mutant', 'stale-read'),
      simulated('bank', 'bank', '--nemesis', 'power,clock'),
      simulated('register', 'register', '--nemesis', 'partition,kill'),
    ];
    const directories: string[] = [];
    for (const test of tests) directories.push((await runner.run(test, place.path, signal)).folder ?? '');
    const pids = await Promise.all(tests.map(({ name }) => pidOf(name)));
    expect(pids).toEqual(tests.map(() => pids[0] ?? 'a PID'));
    for (const [at, { name, words }] of [...tests.entries()].slice(1)) {
      await place.start(...words, '--out', `cold-${name}`);
      for (const file of ['history.jsonl', 'leaders.jsonl', 'nodes/n1/log.txt']) {
        const warm = await read(directories[at] ?? '', file);
        expect(warm).not.toBe('');
        expect(warm).toBe(await read(`cold-${name}`, 'latest', file));
      }
    }
  });

  it('never reuses a worker that has loaded user code', async () => {
    await instrumentWorkers();
    const workload = join(place.path, 'workload.mjs');
    await writeFile(
      workload,
      `export default ({ repeat }) => ({
        object: 'register',
        generator: repeat({ f: 'read', key: 'a' }),
        checker: () => ({ validity: 'valid', summary: 'anything goes' }),
      });`,
    );
    await using runner = new TestRunner();
    const own = await runner.run(simulated('own', workload, '--nemesis', 'none'), place.path, signal);
    await runner.run(simulated('next', 'register', '--nemesis', 'none'), place.path, signal);
    expect(own.conclusion, await read('own', 'output.txt')).not.toBe('harness-failure');
    expect(await pidOf('next')).not.toBe(await pidOf('own'));
  });

  it('loses only the test whose worker runs out of memory', async () => {
    await instrumentWorkers('const hog = []; for (;;) hog.push(new Array(1000).fill(0.5));');
    await using runner = new TestRunner();
    const run = (name: string) =>
      runner.run(simulated(name, 'register', '--nemesis', 'none'), place.path, signal);
    expect((await run('deadly')).sentence).toBe(
      'HARNESS FAILURE: the test ran out of memory and left no results; see deadly/output.txt',
    );
    expect((await run('after')).conclusion).toBe('valid');
  });
});
