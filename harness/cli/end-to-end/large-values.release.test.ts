// Stores with large values and large snapshots, in simulated time.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { overflow } from '../../core/traffic-tap.ts';
import type { Verdict } from '../../verdict/headline/ending.ts';
import { runIn } from './tool-in-process.fixture.ts';
import { type WarmWorkplace, warmWorkplace } from './warm-simulator.fixture.ts';

const canSimulate = process.platform === 'linux';
if (!canSimulate) process.stderr.write('skipped: stores are simulated on Linux only\n');

let place: WarmWorkplace;

function useStore(store: string): void {
  beforeAll(async () => {
    place = await warmWorkplace(store);
    return () => place[Symbol.asyncDispose]();
  });
}

/** Returns the verdict of the stored run, which must be that of the test. */
async function test(habit: string, more: string) {
  await place.writeAdapter(`import { storeThat } from './store.mjs';\nexport default storeThat('${habit}');`);
  const flags = '--without rerun,laps --rate 20 --seed 1 --warm-up 1s --time-limit 3s --nemesis kill';
  const { exitCode } = await place.simulate(`register --system ./adapter.mjs ${flags} ${more}`);
  expect((await runIn(place.path, ['check', 'faultline-runs/latest'])).exitCode).toBe(exitCode);
  const saved = await readFile(join(place.path, 'faultline-runs/latest/run.json'), 'utf8');
  return (JSON.parse(saved) as { verdict: Verdict }).verdict;
}

describe.skipIf(!canSimulate)('large values', { timeout: 300_000 }, () => {
  useStore('large-values');
  const flags = '--nodes 1 --large-value-bytes 409600 --fault-calls [[2200,"kill",["n1"]],[2600,"start"]]';
  const itemOf = ({ checklist }: Verdict) => checklist.find(({ name }) => name === 'large values');

  it('count as checked once they are read back', async () => {
    const verdict = await test('stores', flags);
    expect(verdict.sentence).toMatch(/^VALID/);
    expect(itemOf(verdict)).toMatchObject({ status: 'met', evidence: { count: 14 } });
  });

  it('are a violation if they come back damaged', async () => {
    const { sentence } = await test('truncates', flags);
    expect(sentence).toMatch(/^INVALID.*damaged: 65,536 bytes long.*14 values of 400 KiB \(5.7 MB in all\)/);
  });

  it('are not checked if the store refuses them, without size-search', async () => {
    const verdict = await test('refuses', `${flags} --without size-search`);
    expect(verdict.sentence).toMatch(/^VALID/);
    expect(itemOf(verdict)).toBeUndefined();
    const gap = verdict.omissions?.find(({ name }) => name === 'large values');
    expect(gap?.why).toMatch(/accepted no value of 400 KiB.*too large/);
  });

  it('get smaller until the store accepts them', async () => {
    const verdict = await test('refuses', flags);
    expect(verdict.sentence).toMatch(/^VALID/);
    expect(itemOf(verdict)).toMatchObject({ status: 'met', evidence: { count: 86 } });
    const gap = verdict.omissions?.find(({ name }) => name === 'values over 64 KiB');
    expect(gap?.why).toMatch(/none of 128 KiB.*set maxValueBytes to 65536.*too large/);
  });

  it('are not checked if their reads fail, whose error is given', async () => {
    const { omissions } = await test('hides', flags);
    const gap = omissions?.find(({ name }) => name === 'large values');
    expect(gap?.why).toMatch(/^none was read back intact.*unreadable/);
  });
});

describe.skipIf(!canSimulate)('a large snapshot', { timeout: 300_000 }, () => {
  useStore('resending');
  const flags = '--nodes 3 --final-timeout 3s --fault-calls [[1500,"kill",["n2"]],[2600,"start"]]';

  it('is a violation if it is resent for ever', async () => {
    const { sentence } = await test('drops', flags);
    expect(sentence).toMatch(/^INVALID: n2 did not catch up.* was sent \d+ snapshot messages/);
  });

  it('may take many final timeouts to transfer', async () => {
    const { sentence } = await test('huge', flags);
    expect(sentence).toMatch(/^VALID/);
  });

  it('is followed by one more write if it is unreadable', async () => {
    const { sentence } = await test('opaque', flags);
    expect(sentence).toMatch(/^VALID/);
  });

  it('is recorded although more is sent at once than the tap holds', async () => {
    const verdict = await test('burst', flags);
    expect(verdict.sentence).toMatch(/^VALID/);
    expect(JSON.stringify(verdict)).not.toContain(overflow.reason);
  });
});
