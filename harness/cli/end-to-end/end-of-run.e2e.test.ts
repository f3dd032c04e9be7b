// What a run concludes from its last checks, in simulated time.

import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { workplace } from './compiled-tool.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';

const canSimulate = process.platform === 'linux';
if (!canSimulate) process.stderr.write('skipped: stores are simulated on Linux only\n');

async function test(habits: string, more: string) {
  await using place = await workplace();
  await cp(join(import.meta.dirname, 'testdata/mailer'), place.path, { recursive: true });
  const flags = `--system ./store.mjs --verbose --env sim --without rerun --nodes 1 --rate 20 --seed 1 --time-limit 3s ${more}`;
  const { stdout } = await place.startWith({ HABITS: habits }, 'test', 'actions', ...flags.split(' '));
  const again = await runIn(place.path, ['check', 'faultline-runs/latest']);
  expect(again.stdout.split('\n')[0]).toBe(stdout.split('\n')[0]);
  const { control } = JSON.parse(await readFile(join(place.path, 'faultline-runs/latest/run.json'), 'utf8'));
  return { stdout, control };
}

describe.skipIf(!canSimulate)('a failure after the quiet time', () => {
  it('is listed if the control run has it too', async () => {
    const { stdout, control } = await test('expires', '--nemesis kill --final-timeout 2s --fail-fast');
    expect(stdout).toMatch(/^VALID[^]*Warnings:\n.*a mail is missing.*it also happens without faults/);
    expect(control.failures).toContainEqual(expect.stringContaining('each mail is sent once'));
  });

  it('is a violation if the control run fails only another assertion', async () => {
    const { stdout } = await test('expires,resends', '--nemesis kill --final-timeout 2s');
    expect(stdout).toMatch(/^INVALID.*a mail was sent twice.*it had held before the quiet time/);
  });

  it('is a violation without a control run if the user has set the time', async () => {
    const { stdout, control } = await test('expires', '--nemesis kill --final-timeout 2s --quiet-time 65s');
    expect(stdout).toMatch(/^INVALID.*a mail is missing/);
    expect(control).toBeUndefined();
  });
});

describe.skipIf(!canSimulate)('the closing lap', () => {
  it.each([
    [
      'half-broken,sheds',
      /^INVALID: n1 did not come back: .* in the closing lap \d+ of \d+ such calls fail: HTTP 500/,
    ],
    ['slips,one-thread-broken', /^INVALID: n1 did not come back: .* such calls fail: HTTP 500/],
    ['drags', /^VALID[^]*"mail" stayed slow .* \d\d? ms in the warm-up, and 4\d\d ms in the last/],
    ['runs-out', /^UNKNOWN.*did not recover.*the load alone has the same effect, as with a quota/],
    ['wedges', /^INVALID: n1 did not come back: .* after the quiet time these calls fail: HTTP 401/],
    ['sheds', /^VALID[^]*"mail" failed while no fault was active: HTTP 503 \(\d+ times\)/],
    ['logs-out', /^VALID[^]*HTTP 401 .*it also happens without faults/],
  ])('of a service that %s', async (habits, verdict) => {
    expect((await test(habits, '--nemesis kill --recovery-timeout 15s')).stdout).toMatch(verdict);
  });
});

describe.skipIf(!canSimulate)('a service that stays slow', () => {
  it('is a violation under a latency limit', async () => {
    const { stdout } = await test(
      'drags',
      '--nemesis kill --quiet-time 0s --recovery-timeout 5s --at-most median=300ms',
    );
    expect(stdout).toMatch(/^INVALID.*median latency of "mail" in the last closing lap is 4\d\d ms/);
  });

  it('is no violation if it also slows down without faults', async () => {
    const { stdout, control } = await test(
      'grows',
      '--nemesis kill --quiet-time 0s --recovery-timeout 5s --at-most median=300ms',
    );
    expect(stdout).toMatch(/^VALID[^]*"mail" stayed slow .*it also happens without faults/);
    expect(control.slowMs.mail).toBeGreaterThan(400);
  });
});

describe.skipIf(!canSimulate)('a replica that stops following after a restart', () => {
  it.each([
    ['reads', /^INVALID: n2 did not catch up: its last reads still lack/, /^INVALID: n2 did not catch up/],
    ['status', /^INVALID: n2 did not catch up: it stayed at index \d+ for \d+ s/, /^VALID/],
  ])('is noticed by its %s', async (shows, ofRun, ofHistory) => {
    await using place = await workplace();
    await cp(join(import.meta.dirname, 'testdata/replica'), place.path, { recursive: true });
    const level = ['--consistency', 'monotonic-writes'];
    const flags =
      '--system ./store.mjs --env sim --without rerun --nodes 2 --rate 20 --seed 1 --time-limit 3s --nemesis kill --final-timeout 1s';
    const calls = ['--fault-calls', '[[1500,"kill",["n2"]],[1800,"start"]]'];
    const { stdout } = await place.startWith(
      { SHOWS: shows },
      'test',
      'set',
      ...flags.split(' '),
      ...level,
      ...calls,
    );
    expect(stdout).toMatch(ofRun);
    expect((await runIn(place.path, ['check', 'faultline-runs/latest'])).stdout).toMatch(ofRun);
    expect(
      (await runIn(place.path, ['check', 'faultline-runs/latest/history.jsonl', ...level])).stdout,
    ).toMatch(ofHistory);
  });
});

describe.skipIf(!canSimulate)('a backlog', () => {
  it.each([
    ['slow', /^VALID/],
    ['slow,drops', /^INVALID.*a mail is missing/],
  ])('of a service that is %s', async (habits, verdict) => {
    expect((await test(habits, '--nemesis none')).stdout).toMatch(verdict);
  });
});
