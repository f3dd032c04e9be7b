// Each way in which the end of a run collects facts, in simulated time. stored-verdicts.test.ts has the other verdicts on such facts.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { canSimulate } from '../../simulator/native/simulator.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';
import { type WarmWorkplace, warmWorkplace } from './warm-simulator.fixture.ts';

const common = '--system ./adapter.mjs --without rerun --rate 20 --seed 1 --time-limit 3s';

describe.skipIf(!canSimulate())('a mail service', () => {
  let place: WarmWorkplace;
  beforeAll(async () => {
    place = await warmWorkplace('mailer');
    return () => place[Symbol.asyncDispose]();
  });

  async function test(habits: string, flags: string) {
    await place.writeAdapter(`import { mailer } from './store.mjs';\nexport default mailer('${habits}');`);
    const { stdout } = await place.simulate(`actions ${common} --verbose --nodes 1 ${flags}`);
    const again = await runIn(place.path, ['check', 'faultline-runs/latest']);
    expect(again.stdout.split('\n')[0]).toBe(stdout.split('\n')[0]);
    const { control } = JSON.parse(
      await readFile(join(place.path, 'faultline-runs/latest/run.json'), 'utf8'),
    );
    return { stdout, control };
  }

  it('gets no control run for an assertion that fails after the quiet time', async () => {
    const { stdout, control } = await test('expires', '--nemesis kill --final-timeout 2s --fail-fast');
    expect(stdout).toMatch(/^INVALID.*a mail is missing.*use a --quiet-time that they outlast/);
    expect(control).toBeUndefined();
  });

  it('gets further laps to measure a rare error', async () => {
    const { stdout } = await test('slips,one-thread-broken', '--nemesis kill --recovery-timeout 15s');
    expect(stdout).toMatch(/^INVALID: n1 keeps failing calls: .* calls of "mail" fail: HTTP 500/);
  });

  it('gets a lap after the quiet time, and a control run for its refusals', async () => {
    const { stdout } = await test('logs-out', '--nemesis kill --recovery-timeout 15s');
    expect(stdout).toMatch(/^VALID[^]*HTTP 401 .*it also happens without faults/);
  });

  it('gets a control run that measures its latency', async () => {
    const { stdout, control } = await test(
      'grows',
      '--nemesis kill --quiet-time 0s --recovery-timeout 5s --at-most median=300ms',
    );
    expect(stdout).toMatch(/^VALID[^]*n1 stayed slow: .*"mail" .*it also happens without faults/);
    expect(control.closing['mail false'].medianMs).toBeGreaterThan(400);
  });

  it('gets the time to work off a backlog', async () => {
    expect((await test('slow', '--nemesis none')).stdout).toMatch(/^VALID/);
  });
});

describe.skipIf(!canSimulate())('a replica that stops following after a restart', () => {
  let place: WarmWorkplace;
  beforeAll(async () => {
    place = await warmWorkplace('replica');
    return () => place[Symbol.asyncDispose]();
  });

  it.each([
    ['reads', /^INVALID: n2 did not catch up: its last reads still lack/, /^INVALID: n2 did not catch up/],
    ['status', /^INVALID: n2 did not catch up: it stayed at index \d+ for \d+ s/, /^VALID/],
  ])('is noticed by its %s', async (shows, ofRun, ofHistory) => {
    await place.writeAdapter(
      `import { replica } from './store.mjs';\nexport default replica(${shows === 'reads'});`,
    );
    const level = '--consistency monotonic-writes';
    const faults = '--nemesis kill --fault-calls [[1500,"kill",["n2"]],[1800,"start"]]';
    const { stdout } = await place.simulate(`set ${common} --nodes 2 --final-timeout 1s ${level} ${faults}`);
    expect(stdout).toMatch(ofRun);
    const check = async (line: string) => (await runIn(place.path, ['check', ...line.split(' ')])).stdout;
    expect(await check('faultline-runs/latest')).toMatch(ofRun);
    expect(await check(`faultline-runs/latest/history.jsonl ${level}`)).toMatch(ofHistory);
  });
});
