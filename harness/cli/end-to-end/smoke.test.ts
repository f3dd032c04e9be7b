// The main paths through the compiled command line, so that `npm test` notices broken wiring.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { canSimulate } from '../../environments/simulator/native/simulator.fixture.ts';
import { exitCodes } from '../../run/exit-codes.ts';
import { processesIn, type Workplace, workplace } from './compiled-tool.fixture.ts';

async function run(place: Workplace, line: string) {
  const { exitCode, stdout, stderr } = await place.start(...line.split(' '));
  return { exitCode, output: `${stdout}\n${stderr}` };
}

describe('the command line', { timeout: 300_000 }, () => {
  it('tests local processes under faults, writes a report, and leaves nothing running', async () => {
    await using place = await workplace();
    const { exitCode, output } = await run(
      place,
      'test register --nodes 3 --rate 50 --nemesis partition,kill --time-limit 6s --nemesis-interval 1s --warm-up 1s --overtime 60s --seed 1',
    );
    expect(exitCode, output).toBe(exitCodes.valid);
    expect(await readFile(join(place.path, 'faultline-runs/latest/report.html'), 'utf8')).toContain('VALID');
    expect(await processesIn(place.path)).toEqual([]);
  });

  it('has a gate that finds an injected bug', async () => {
    await using place = await workplace();
    const gate = 'gate register --env sim --nemesis partition --seeds 1 --time-limit 10s --rate 50';
    const { exitCode, output } = await run(place, `${gate} --mutant stale-read`);
    expect(exitCode, output).toBe(exitCodes.violation);
    expect(output).toContain('stale read');
    expect((await run(place, gate)).exitCode).toBe(exitCodes.valid);
  });

  it.skipIf(!canSimulate())('simulates the store that init writes', async () => {
    await using place = await workplace();
    await run(place, 'init');
    const { exitCode, output } = await run(
      place,
      'test register --system ./store.mjs --env sim --nodes 1 --nemesis kill --time-limit 5s --rate 20 --seed 1',
    );
    expect(exitCode, output).toBe(exitCodes.valid);
  });
});
