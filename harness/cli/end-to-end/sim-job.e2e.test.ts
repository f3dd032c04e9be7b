// End-to-end tests of simulated runs: they are identical byte for byte wherever and whenever they run.

import { readFile, realpath } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';

let places: [Workplace, Workplace];

beforeAll(async () => {
  places = [await workplace(), await workplace()];
});
afterAll(() => Promise.all(places.map((place) => place[Symbol.asyncDispose]())));

const simulated = ['test', 'register', '--env', 'sim', '--nodes', '3', '--time-limit', '3s'];

async function latest(place: Workplace, file: string): Promise<string> {
  return readFile(join(await realpath(join(place.path, 'faultline-runs', 'latest')), file), 'utf8');
}

describe('a simulated run from the command line', { timeout: 120_000 }, () => {
  it('with the same seed is identical in two processes with different directories, options and load', async () => {
    const argv = [...simulated, '--seed', '7', '--nemesis', 'partition,kill,pause,power,clock'];
    const other = { TZ: 'Asia/Kathmandu', LANG: 'de_DE.UTF-8', NODE_OPTIONS: '--max-semi-space-size=1' };
    const [one, two] = await Promise.all([places[0].start(...argv), places[1].startWith(other, ...argv)]);
    expect({ code: one.exitCode, stderr: one.exitCode === 0 ? '' : one.stderr }).toEqual({
      code: exitCodes.valid,
      stderr: '',
    });
    expect(two.exitCode).toBe(exitCodes.valid);
    for (const file of ['history.jsonl', 'results.json', 'leaders.jsonl', 'nodes/n1/log.txt'])
      expect(await latest(places[0], file)).toBe(await latest(places[1], file));
    // The report also shows when the run really started.
    const realDate = /\d{4}-\d\d-\d\d \d\d:\d\d:\d\d UTC(?= \(simulated date 2030-01-01\))/;
    const report = async (place: Workplace) => (await latest(place, 'report.html')).replace(realDate, '');
    expect(await report(places[0])).toBe(await report(places[1]));
    const results = JSON.parse(await latest(places[0], 'results.json')) as { startedAt: string };
    expect(results.startedAt).toBe('2030-01-01T00:00:00.000Z');
    const again = await runIn(places[0].path, ['check', 'faultline-runs/latest']);
    expect(again.stdout).toContain('VALID');
    expect((await runIn(places[0].path, ['runs', '--json'])).stdout).not.toContain('"startedAt": "2030');
  });

  it('makes a node install a snapshot', async () => {
    const argv = [...simulated, '--nemesis', 'snapshot', '--time-limit', '6s', '--seed', '1'];
    const { stdout, exitCode } = await runIn(places[0].path, argv);
    expect(stdout).toMatch(/VALID: .* is linearizable/);
    expect(exitCode).toBe(exitCodes.valid);
    expect(await latest(places[0], 'history.jsonl')).toMatch(
      /"f":"install-snapshot".*"installed":\{"n\d":[1-9]/,
    );
  });

  it.each([
    [['--keep'], '--keep is not possible with --env sim: its nodes exist only during the simulation'],
    [
      ['--nemesis', 'slow-cpu'],
      '--nemesis: slow-cpu is not possible with --env sim: simulated processes use no CPU time',
    ],
    [['--nodes', 'n1,clients'], '--nodes: "clients" is not a valid node name'],
  ])('%j is rejected in one line', async (argv, line) => {
    const { stderr, exitCode } = await runIn(places[0].path, ['test', 'register', '--env', 'sim', ...argv]);
    expect(stderr).toContain(line);
    expect(stderr.trim().split('\n')).toHaveLength(1);
    expect(exitCode).toBe(exitCodes.usage);
  });
});
