// A lease on the wall clock, from the test that finds it to the finding that keeps it.

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { type Workplace, workplace } from './compiled-tool.fixture.ts';
import { runIn } from './tool-in-process.fixture.ts';

let place: Workplace;
beforeAll(async () => {
  place = await workplace();
});
afterAll(() => place[Symbol.asyncDispose]());

const shortTest = 'test register --env sim --nodes 3 --rate 50 --time-limit 3s';
const run = (flags: string) => runIn(place.path, `${shortTest} ${flags}`.split(' '));

describe('a lease on the wall clock', { timeout: 400_000 }, () => {
  it.each([1, 2, 3])('fails the repeated failover, which names the skew (seed %i)', async (seed) => {
    const { stdout, exitCode } = await run(
      `--mutant wall-clock-lease --nemesis partition,clock --seed ${seed}`,
    );
    expect(stdout).toMatch(
      /Partition: the leader (n\d) is isolated \([45]\.\d s.*\s+- Clock: \1 back by 30 s/,
    );
    expect(exitCode).toBe(exitCodes.violation);
  });

  it('needs the cut and the jump back, and fails again from its finding', async () => {
    await run('--mutant wall-clock-lease --nemesis partition,clock --seed 1');
    const { stdout } = await place.start('why');
    expect(stdout).toMatch(/1\. Cut (n\d) from .*\s+2\. Set the clock of \1 back by 30 s/);
    expect(stdout).not.toContain('forward');
    await place.start('keep', '--tries', '2', '--time-budget', '10m');
    const [name = ''] = await readdir(join(place.path, 'faultline-findings'));
    const path = join('faultline-findings', name);
    const text = await readFile(join(place.path, path), 'utf8');
    expect(text).toMatch(/await cut\(leader1\);.*await bumpClock\(leader1, \{"byMs":-30000\}\);/s);
    const again = ['test', path, ...'--env sim --mutant wall-clock-lease --seed 9'.split(' ')];
    expect((await runIn(place.path, again)).exitCode).toBe(exitCodes.violation);
  });

  it('is not held against the correct register', async () => {
    const { stdout, exitCode } = await run('--nemesis partition,pause,clock --seed 1');
    expect(stdout).not.toContain('failover');
    expect(exitCode).toBe(exitCodes.valid);
  });
});

it.each([
  ['', ['invoke']],
  [' --without early-timeouts', []],
])(
  "a reader at a paused leader is replaced, and its thread's next calls are marked%s",
  async (flags, types) => {
    await run(`--nemesis pause --fault-calls [[1600,"pause","leader"]] --seed 1${flags}`);
    const history = await readFile(join(place.path, 'faultline-runs/latest/history.jsonl'), 'utf8');
    const marked = history
      .split('\n')
      .flatMap((line) => (line.includes('early-timeout') ? JSON.parse(line) : []));
    const reads = marked.filter(({ f, type }) => f === 'read' && type !== 'ok');
    expect([...new Set(reads.map(({ type }) => type))]).toEqual(types);
  },
  400_000,
);
