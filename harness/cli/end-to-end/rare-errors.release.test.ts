// Campaigns of a store with an error that its warm-ups do not have, and that is too rare for two closing laps to prove.

import { cp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { TrialLine } from '../../campaigns/fuzz/trial-line.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { canSimulate } from '../../simulator/native/simulator.fixture.ts';
import { workplace } from './compiled-tool.fixture.ts';

/** Its time is up before the first trial has ended. */
async function campaign(habit: string) {
  await using place = await workplace();
  await cp(join(import.meta.dirname, 'testdata/rare-errors'), place.path, { recursive: true });
  const adapter = `import { storeThat } from './store.mjs';\nexport default storeThat('${habit}');`;
  await writeFile(join(place.path, 'adapter.mjs'), adapter);
  const flags = '--system ./adapter.mjs --nodes 1 --nemesis pause --for 1ms --jobs 1 --without rerun --json';
  const { exitCode, stdout, stderr } = await place.start('fuzz', ...flags.split(' '));
  const lines = stdout.split('\n').map((line) => JSON.parse(line) as TrialLine);
  return { exitCode, stderr, first: lines.filter(({ seed }) => seed === 0) };
}

describe.skipIf(!canSimulate())('a trial in doubt runs again', { timeout: 400_000 }, () => {
  it('and passes before its recovery timeout if the store has the error without faults too', async () => {
    const { exitCode, stderr, first } = await campaign('older');
    expect(stderr).toContain('so it will run again');
    expect(first).toMatchObject([{ isUnknown: false, opening: ['first fault'] }]);
    expect(first[0]?.simulatedMs).toBeLessThan(30_000);
    expect(exitCode).toBe(exitCodes.valid);
  });

  it('and is a violation if a fault has caused the error', async () => {
    const { exitCode, stderr, first } = await campaign('paused');
    expect(stderr).toContain('so it will run again');
    expect(first[0]?.finding?.summary).toMatch(/n1 did not come back.*busy/);
    expect(exitCode).toBe(exitCodes.violation);
  });
});
