// The main paths through the compiled command line, so that `npm test` notices broken wiring.

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { processesIn, workplace } from './compiled-tool.fixture.ts';
import { eachFaultOnce, threeNodes } from './real-time.fixture.ts';

// The first test mostly waits, so the other runs beside it.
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
    if (process.platform === 'linux') expect(await processesIn(place.path)).toEqual([]);
    const again = await place.start('check', directory);
    expect(again.stdout).toMatch(/^VALID/);
    expect(again.exitCode).toBe(exitCodes.valid);
  });

  it('has a gate that finds stale reads', async () => {
    await using place = await workplace();
    const gate = 'gate register --env sim --nodes 3 --nemesis none --seeds 1 --time-limit 2s --rate 50';
    const { exitCode, stdout, stderr } = await place.start(...gate.split(' '), '--system', 'register-stale');
    expect(exitCode, stdout + stderr).toBe(exitCodes.violation);
    expect(stdout).toContain('stale read');
  });
});
