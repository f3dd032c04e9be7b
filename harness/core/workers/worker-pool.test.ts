import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { scriptPath } from '../process/script-path.ts';
import { WorkerPool } from './worker-pool.ts';

const source = `
  import { once } from 'node:events';
  import { serveTasks } from '${pathToFileURL(scriptPath('harness/core/workers/serve-tasks.ts')).href}';
  let last;
  serveTasks(async (task) => {
    last = task;
    if (task === 'exit') process.exit(7);
    if (task === 'throw') throw new Error('thrown in the worker');
    if (task === 'copy') throw Object.assign(new Error('no space'), { code: 'ENOSPC', path: 'a', dest: 'b' });
    if (task === 'print') process.stdout.write('x'.repeat(500_000));
    if (task === 'wait') {
      const stopped = once(process, 'SIGTERM');
      process.stderr.write('waiting');
      const work = setInterval(() => {}, 1000);
      await stopped;
      clearInterval(work);
    }
    process.send('a message from user code');
    return process.pid;
  }, () => last !== 'spoil');`;

let directory: string;
const newPool = () => new WorkerPool<string, number>(join(directory, 'worker.mjs'));
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'worker-pool-'));
  await writeFile(join(directory, 'worker.mjs'), source);
});
afterAll(() => rm(directory, { recursive: true, force: true }));

describe('a worker pool', { timeout: 120_000 }, () => {
  it('reuses a worker, but not for or after an isolated task, nor one that declines', async () => {
    await using pool = newPool();
    const first = await pool.run('pid');
    expect(await pool.run('pid', { isIsolated: true })).not.toEqual(first);
    expect(await pool.run('spoil')).toEqual(first);
    expect(await pool.run('pid')).not.toEqual(first);
  });

  it('continues after a crash and after an error', async () => {
    await using pool = newPool();
    expect(await pool.run('exit')).toMatchObject({ crash: { exit: 'exit code 7', isOutOfMemory: false } });
    await expect(pool.run('throw')).rejects.toThrow('thrown in the worker');
    await expect(pool.run('copy')).rejects.toMatchObject({ code: 'ENOSPC', path: 'b' });
    expect(await pool.run('pid')).toHaveProperty('result');
  });

  it('gives each task all of its output, and no other', async () => {
    await using pool = newPool();
    const lengths: number[] = [];
    for (const task of ['print', 'pid', 'print']) {
      let output = '';
      await pool.run(task, { onOutput: (text) => void (output += text) });
      lengths.push(output.length);
    }
    expect(lengths).toEqual([500_000, 0, 500_000]);
  });

  it('lets a stopped task finish, and leaves no worker behind', async () => {
    const pool = newPool();
    const stop = new AbortController();
    const stopped = await pool.run('wait', { signal: stop.signal, onOutput: () => stop.abort() });
    const next = await pool.run('pid');
    expect(next).not.toEqual(stopped);
    await pool[Symbol.asyncDispose]();
    for (const outcome of [stopped, next])
      expect(() => 'result' in outcome && process.kill(outcome.result, 0)).toThrow('ESRCH');
  });
});
