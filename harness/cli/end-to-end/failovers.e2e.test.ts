// What a run says about failovers, healthy majorities and lost writes, with a small store that has a fixed leader.

import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { isWriteOnceKey } from '../../../checkers/objects/register/write-once-keys.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { readSavedRun } from '../../run-directory/read-run.ts';
import { canSimulate } from '../../simulator/native/simulator.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';
import { type WarmWorkplace, warmWorkplace } from './warm-simulator.fixture.ts';

let place: WarmWorkplace;
beforeAll(async () => {
  place = await warmWorkplace('first-day');
});
afterAll(() => place[Symbol.asyncDispose]());

/** n1 leads, and the other nodes have this role. */
async function run(others: string, fields: string, flags: string, nodes = 3) {
  const adapter = `import { post, storeWith } from './store.mjs';
export default { ...storeWith(({ number }) => (number === 1 ? 'leader' : '${others}')), ${fields} };`;
  await place.writeAdapter(adapter);
  return place.simulate(
    `register --system ./adapter.mjs --nodes ${nodes} --without rerun --seed 1 --rate 20 ${flags}`,
  );
}

describe.skipIf(!canSimulate())('a store with a fixed leader', { timeout: 400_000 }, () => {
  it('passes, and is told once that it had no failover, and which nodes never served', async () => {
    const { exitCode, stdout } = await run(
      'follower',
      '',
      '--time-limit 3s --nemesis partition --failover-timeout 2s --verbose',
    );
    expect(stdout.match(/.*\n.*failover \(.*/g)).toEqual([
      'Warnings:\n  - Not checked: failover (no new leader acknowledged a write while n1 was cut off for 2.0 s; if no node ever takes over, set `fixedPrimary: true` in the adapter; if a failover takes longer, raise --failover-timeout)',
    ]);
    expect(stdout).toContain('what n2 and n3 hold (they never served a client)');
    expect(exitCode).toBe(exitCodes.valid);
  });

  it('is invalid during a pause of the leader only if it claims that a majority serves', async () => {
    const flags =
      '--time-limit 8s --recovery-timeout 5s --nemesis pause --fault-calls [[1500,"pause","leader"]]';
    const silent = await run('follower', '', flags);
    expect(silent.stdout).toMatch(/a healthy majority served nothing .*fixedPrimary: true/);
    expect(silent.exitCode).toBe(exitCodes.unknown);
    const claiming = await run('follower', 'availableWithMajority: true', flags);
    expect(claiming.stdout).toMatch(
      /INVALID: a healthy majority served nothing .* n2 and n3 were up and connected, n1 was down/,
    );
    expect((await runIn(place.path, ['check', 'faultline-runs/latest'])).exitCode).toBe(exitCodes.violation);
  });

  it('has lost a write after a kill, and is told first that it keeps no files', async () => {
    const flags =
      '--time-limit 4s --fail-fast --nemesis kill --fault-calls [[2000,"kill","leader"],[2100,"start"]]';
    expect((await run('follower', '', flags)).stdout).toMatch(
      /INVALID: n1 was killed, and has no file in its data directory .*--nemesis none\); lost write/,
    );
  });

  it('has a stale read, and no lost write, if a cache misses a write during a partition', async () => {
    const flags =
      '--time-limit 20s --fail-fast --nemesis partition --fault-calls [[2000,"start-partition",[["n2"],["n1","n3"]]]]';
    const { stdout } = await run('cache', 'clientsFollowLeader: false', flags);
    expect(stdout).toMatch(/INVALID: stale read .*the run stopped at its first violation/);
    expect(stdout).not.toContain('may be lost');
  });

  it('cannot hide a loss behind a weaker level', async () => {
    const flags =
      '--time-limit 4s --consistency read-your-writes --final-timeout 1s --nemesis kill --fault-calls [[2000,"kill","leader"],[2100,"start"]]';
    const { exitCode, stdout } = await run('follower', '', flags, 1);
    expect(stdout).toMatch(/INVALID: .*(k0|k10000|acknowledged writes)/);
    expect(exitCode).toBe(exitCodes.violation);
  });

  it('reads all keys that were written once, however short the final timeout is', async () => {
    const { exitCode } = await run('follower', '', '--time-limit 10s --final-timeout 300ms --nemesis none');
    const { history } = await readSavedRun(join(place.path, 'faultline-runs/latest'));
    const keysOf = (f: string) =>
      new Set(
        [...history].flatMap((op) =>
          op.type === 'ok' && op.f === f && isWriteOnceKey(op.key) ? op.key : [],
        ),
      );
    expect(keysOf('write').size).toBeGreaterThan(10);
    expect(keysOf('read')).toEqual(keysOf('write'));
    expect(exitCode).toBe(exitCodes.valid);
  });

  it('is invalid if it loses the write before the test, and refused if it loses all', async () => {
    const losing = (keys: string) =>
      `write: ({ url }, key, value, signal) => post(url, ${keys}.test(key) ? { key } : { key, value }, signal)`;
    const flags = '--time-limit 1s --nemesis none';
    expect((await run('follower', losing('/canary-n1$/'), flags)).stdout).toContain(
      'INVALID: lost write before the test',
    );
    expect((await run('follower', losing('/canary/'), flags)).exitCode).toBe(exitCodes.usage);
  });
});
