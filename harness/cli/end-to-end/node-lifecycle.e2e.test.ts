// Restart policies, the order of heals, nodes that do not come back, and the files of the first start, in simulated time.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runIn } from './tool-in-process.fixture.ts';
import { type WarmWorkplace, warmWorkplace } from './warm-simulator.fixture.ts';

const canSimulate = process.platform === 'linux';
if (!canSimulate) process.stderr.write('skipped: stores are simulated on Linux only\n');

describe.skipIf(!canSimulate)('the nodes of a simulated system', () => {
  let place: WarmWorkplace;
  beforeAll(async () => {
    place = await warmWorkplace('tiers');
  });
  afterAll(() => place[Symbol.asyncDispose]());

  async function test(nemesis: string, options: object): Promise<string> {
    await place.writeAdapter(
      `import { lifecycle } from './lifecycle.mjs';\nexport default lifecycle(${JSON.stringify(options)});`,
    );
    const flags = '--verbose --without rerun --rate 20 --seed 1 --time-limit 4s --recovery-timeout 20s';
    return (await place.simulate(`set --system ./adapter.mjs ${flags} --nemesis ${nemesis}`)).stdout;
  }

  it.each([
    [
      'may exit until a slow database is back',
      'kill:db',
      { dbFirst: '$isNew || sleep 14', workerLast: 'sleep 3; exit 1' },
      /^VALID[^]*worker exited with code 1.* \(\d+ times\)\. Excused because it gave up after kill on db/,
    ],
    [
      'may exit when their database crashes',
      'none',
      { dbFirst: '{ (sleep 3; kill -ABRT $$) & }' },
      /^INVALID: db crashed[^]*worker exited .* after an exit on db/,
    ],
    [
      'are healed after their dependencies',
      'kill:db+worker',
      { dbFirst: 'sleep 4', workerLast: 'sleep 1; exit 1', restart: 'no' },
      /^VALID/,
    ],
    [
      'must answer again',
      'kill:spare',
      { clients: ['db', 'spare'], spareFirst: '$isNew || export HANG=1' },
      /^INVALID: spare did not come back: .* these calls time out/,
    ],
  ])('%s', async (_, nemesis, options, verdict) => {
    expect(await test(nemesis, options)).toMatch(verdict);
  });

  it('must listen again, as a later check and the report agree', async () => {
    const verdict =
      /^INVALID: spare did not come back: 20 s after the last heal, it does not listen on port 7000/;
    expect(await test('kill:db+spare', { spareFirst: '$isNew || sleep 9999' })).toMatch(verdict);
    expect((await runIn(place.path, ['check', 'faultline-runs/latest'])).stdout).toMatch(verdict);
    const read = (file: string) => readFile(join(place.path, 'faultline-runs/latest', file), 'utf8');
    expect(await read('report.html')).toContain('not seen working again');
    expect(JSON.parse(await read('run.json')).nodeReturns).toMatchObject([
      { node: 'db', role: 'db', state: 'back', detail: 'it listens on port 7000' },
      { node: 'worker', state: 'back' },
      { node: 'spare', state: 'down' },
    ]);
  });

  it('lose the files of their first start only on request', async () => {
    const options = { dbFirst: 'for f in {1..9}; do $isNew && echo on >$f; grep -q on $f || exit 9; done' };
    expect(await test('power:db --first-start-loss', options)).toContain('db crashed with exit code 9');
    expect(await test('power:db', options)).toMatch(/^VALID/);
  });
});
