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
  const { exitCode, stdout } = await place.start('fuzz', ...flags.split(' '));
  const lines = stdout.split('\n').map((line) => JSON.parse(line) as TrialLine);
  return { exitCode, first: lines.filter(({ seed }) => seed === 0) };
}

describe.skipIf(!canSimulate())('a trial with a rare error', { timeout: 400_000 }, () => {
  it('passes if the store has the error without faults too', async () => {
    const { exitCode, first } = await campaign('older');
    expect(first).toMatchObject([{ isUnknown: false, opening: ['first fault'] }]);
    expect(exitCode).toBe(exitCodes.valid);
  });

  it('is a violation if a fault has caused the error', async () => {
    const { exitCode, first } = await campaign('paused');
    expect(first[0]?.finding?.summary).toMatch(/n1 keeps failing calls.*busy/);
    expect(exitCode).toBe(exitCodes.violation);
  });
});
