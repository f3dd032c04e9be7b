// If a worker thread dies, the key that it was checking is unknown, never valid, and the check still ends.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { hardKeys, inProcess, inProcessWith, isCompiled } from './compiled-check.fixture.ts';

const timeout = 240_000;
const directory = mkdtempSync(join(tmpdir(), 'faultline-threads-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

/** Returns a flag that makes each worker thread run `deed` while it checks, in a call of `performance.now`. */
function inEachThread(name: string, deed: string): string {
  const file = join(directory, `${name}.cjs`);
  const text = `
    const { isMainThread } = require('node:worker_threads');
    if (!isMainThread) {
      const { now } = performance;
      let calls = 0;
      performance.now = () => { if (++calls === 2) { ${deed} } return now.call(performance); };
    }`;
  writeFileSync(file, text);
  return `--require=${file}`;
}

const checked = `
  const { validity, summary, details } = await check(history, modelNamed('stack').make(), budget({ timeMs: 60_000 }),
    { threads: 2, algorithm: 'search' });
  tell({ validity, summary, threads: details?.threads });`;

describe.skipIf(!isCompiled)('a worker thread', () => {
  it.each([
    ['ends itself', 'process.exit(7);', /its thread exited unexpectedly \(exit code 7\)/u],
    [
      'fills its heap',
      // V8 can only stop a loop that makes calls, as a search does.
      'const hog = []; for (;;) { hog.push(new Array(1000).fill(calls)); now.call(performance); }',
      /ran out of memory|its thread exited unexpectedly/u,
    ],
  ])('that %s leaves its key unknown', { timeout }, async (name, deed, why) => {
    const env = { NODE_OPTIONS: inEachThread(name.replaceAll(' ', '-'), deed) };
    const told = (await inProcessWith(env, hardKeys + checked, '--max-old-space-size=200')) as {
      validity: string;
      summary: string;
    };
    expect(told.validity).toBe('unknown');
    expect(told.summary).toMatch(why);
  });

  it('that is terminated leaves its key unknown, and the other one continues', { timeout }, async () => {
    const told = await inProcess(`${hardKeys}
      let started = 0;
      process.on('worker', (worker) => { if (started++ === 0) setTimeout(() => worker.terminate(), 20); });
      ${checked}`);
    expect(told).toMatchObject({
      validity: 'unknown',
      summary: expect.stringMatching(/its thread exited unexpectedly/u),
    });
  });

  it('that fails outside the search leaves its key unknown', { timeout }, async () => {
    const told = await inProcess(`${hardKeys}
      // A message that makes no sense comes after the first key: its answer may be lost, or the second key is in hand.
      process.on('worker', (worker) => worker.postMessage({ kind: 'open', history: {} }));
      ${checked.replace('threads: 2', 'threads: 1')}`);
    expect(told).toMatchObject({
      validity: 'unknown',
      summary: expect.stringMatching(/its thread exited unexpectedly/u),
    });
  });

  it('passes on an error thrown by the algorithm', { timeout }, async () => {
    const env = { NODE_OPTIONS: inEachThread('throw', 'throw new Error("stumbled");') };
    const told = await inProcessWith(
      env,
      `${hardKeys}
      const error = await check(history, modelNamed('stack').make(), budget({ timeMs: 60_000 }),
        { threads: 2, algorithm: 'search' }).then(() => 'no error', (error) => error.message);
      tell(error);`,
    );
    expect(told).toBe('stumbled');
  });
});
