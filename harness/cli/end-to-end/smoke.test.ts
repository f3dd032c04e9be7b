// The main paths through the compiled command line, so that `npm test` notices broken wiring.

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { canSimulate } from '../../environments/simulator/native/simulator.fixture.ts';
import { exitCodes } from '../../run/exit-codes.ts';
import { processesIn, type Workplace, workplace } from './compiled-tool.fixture.ts';
import { eachFaultOnce, threeNodes } from './real-time.fixture.ts';

async function run(place: Workplace, line: string) {
  const { exitCode, stdout, stderr } = await place.start(...line.split(' '));
  return { exitCode, output: `${stdout}\n${stderr}` };
}

// The first test mostly waits, so the others run beside it.
describe.concurrent('the command line', { timeout: 300_000 }, () => {
  it('tests local processes under faults, writes reports that check confirms, and leaves nothing running', async () => {
    await using place = await workplace();
    const faults = await eachFaultOnce(place.path, threeNodes, {
      partition: 'one',
      kill: 'one',
      pause: 'one',
    });
    const { exitCode, stdout, stderr } = await place.start(
      'test',
      'register',
      '--rate',
      '50',
      '--seed',
      '11',
      ...faults,
    );
    expect(exitCode, stdout + stderr).toBe(exitCodes.valid);
    expect(stdout).toMatch(/^VALID: the built-in register is linearizable under [^]*--seed 11/);
    const directory = join(place.path, 'faultline-runs/latest');
    expect(await readdir(directory)).toEqual(
      expect.arrayContaining(['history.jsonl', 'junit.xml', 'results.json', 'run.json', 'summary.md']),
    );
    expect(await readFile(join(directory, 'report.html'), 'utf8')).toContain('VALID');
    expect(await processesIn(place.path)).toEqual([]);
    const again = await place.start('check', directory);
    expect(again.stdout).toMatch(/^VALID/);
    expect(again.exitCode).toBe(exitCodes.valid);
  });

  it('has a gate that finds an injected bug', async () => {
    await using place = await workplace();
    const gate = 'gate register --env sim --nodes 3 --nemesis partition --seeds 1 --time-limit 10s --rate 50';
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
