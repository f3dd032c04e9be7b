// Restart policies, the order of heals, nodes that do not come back, and the files of the first start, in simulated time.

import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';

const canSimulate = process.platform === 'linux';
if (!canSimulate) process.stderr.write('skipped: stores are simulated on Linux only\n');

describe.skipIf(!canSimulate)('the nodes of a simulated system', () => {
  let place: Workplace;
  beforeAll(async () => {
    place = await workplace();
    await cp(join(import.meta.dirname, 'testdata/tiers'), place.path, { recursive: true });
  });
  afterAll(() => place[Symbol.asyncDispose]());

  async function test(nemesis: string, env: Record<string, string>): Promise<string> {
    const flags = `--system ./lifecycle.mjs --env sim --verbose --without rerun --rate 20 --seed 1 --time-limit 4s --recovery-timeout 20s --nemesis ${nemesis}`;
    const { stdout, stderr } = await place.startWith(env, 'test', 'set', ...flags.split(' '));
    return stdout + stderr;
  }

  it.each([
    [
      'may exit until a slow database is back',
      'kill:db',
      { DB_FIRST: '$isNew || sleep 14', WORKER_LAST: 'sleep 3; exit 1' },
      /^VALID[^]*worker exited with code 1.* \(\d+ times\)\. Excused because it gave up during kill on db/,
    ],
    [
      'may exit when their database crashes',
      'none',
      { DB_FIRST: '{ (sleep 3; kill -ABRT $$) & }' },
      /^INVALID: db crashed[^]*worker exited .* during an exit on db/,
    ],
    [
      'may notice a broken connection late',
      'kill:db+spare',
      { SPARE_FIRST: '$isNew || sleep 17', WORKER_LAST: 'sleep 12; echo write: broken pipe; exit 1' },
      /^VALID[^]*worker exited .*\(once\)/,
    ],
    [
      'may not die from a signal',
      'kill:db',
      { WORKER_LAST: 'kill -ABRT $$' },
      /^INVALID: worker crashed with SIGABRT/,
    ],
    [
      'may not stay in a crash loop',
      'kill:db',
      { WORKER_FIRST: '$isNew || { sleep 3; exit 7; }' },
      /^INVALID: worker crashed with exit code 7/,
    ],
    [
      'may not exit after a fault elsewhere',
      'kill:spare',
      { WORKER_FIRST: '$isNew && sleep 4 && exit 5' },
      /^INVALID: worker crashed with exit code 5/,
    ],
    [
      'are healed after their dependencies',
      'kill:db+worker',
      { DB_FIRST: 'sleep 4', WORKER_LAST: 'sleep 1; exit 1', RESTART: 'no' },
      /^VALID/,
    ],
    [
      'must answer again',
      'kill:spare',
      { CLIENTS: 'db,spare', SPARE_FIRST: '$isNew || export HANG=1' },
      /^INVALID: spare did not come back: .* these calls time out/,
    ],
  ])('%s', async (_, nemesis, env, verdict) => {
    expect(await test(nemesis, env)).toMatch(verdict);
  });

  it('must listen again, as a later check and the report agree', async () => {
    const verdict =
      /^INVALID: spare did not come back: 20 s after the last heal, it does not listen on port 7000/;
    expect(await test('kill:db+spare', { SPARE_FIRST: '$isNew || sleep 9999' })).toMatch(verdict);
    expect((await place.start('check', 'faultline-runs/latest')).stdout).toMatch(verdict);
    const read = (file: string) => readFile(join(place.path, 'faultline-runs/latest', file), 'utf8');
    expect(await read('report.html')).toContain('not seen working again');
    expect(JSON.parse(await read('run.json')).nodeReturns).toMatchObject([
      { node: 'db', role: 'db', state: 'back', detail: 'it listens on port 7000' },
      { node: 'worker', state: 'back' },
      { node: 'spare', state: 'down' },
    ]);
  });

  it('lose the files of their first start only on request', async () => {
    const env = { DB_FIRST: 'for f in {1..9}; do $isNew && echo on >$f; grep -q on $f || exit 9; done' };
    expect(await test('power:db --first-start-loss', env)).toContain('db crashed with exit code 9');
    expect(await test('power:db', env)).toMatch(/^VALID/);
  });
});
