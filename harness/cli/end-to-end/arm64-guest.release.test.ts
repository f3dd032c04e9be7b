// The simulator and the clock tracer of the packed package, on emulated arm64. The test's programs are cross-compiled here.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { expectConformance } from '../../simulator/native/conformance.fixture.ts';
import type { SimulationFacts } from '../../simulator/simulation-facts.ts';
import { describeGuest, type Guest, guestTimeoutMs, startGuest } from './guest.fixture.ts';

const installed = '~/project/node_modules/faultline/dist/harness';
const simulator = `${installed}/simulator/arm64/faultline-simulator`;
const clock = `${installed}/core/clock-skew/arm64/faultline-clock`;

const programs = {
  conformance: 'simulator/native/testdata/conformance.c',
  calls: 'simulator/native/testdata/calls.c',
  clocks: 'core/clock-skew/testdata/clocks.c',
};

const buggyStores = join(import.meta.dirname, 'testdata/buggy-stores');

describeGuest('on arm64, as an ordinary user', () => {
  let guest: Guest;
  beforeAll(async () => {
    guest = await startGuest('arm64');
    for (const [name, source] of Object.entries(programs)) {
      const files = ['-o', join(guest.share, name), scriptPath(`../harness/${source}`)];
      await execa('aarch64-linux-gnu-gcc', ['-O1', '-w', '-D_GNU_SOURCE', '-pthread', ...files]);
      await guest.check(`cp /mnt/${name} .`);
    }
  }, guestTimeoutMs);
  afterAll(() => guest[Symbol.asyncDispose](), guestTimeoutMs);

  const factsIn = async (file: string) => JSON.parse(await guest.check(`cat ${file}`)) as SimulationFacts;

  /** Throws unless a second run prints the same. */
  async function simulate(command: string) {
    const flags = '--seed 1 --out out --summary $PWD/summary.json --keep $PWD --longest-loop 1';
    const script = `rm -rf out; env -i ${simulator} ${flags} -- $PWD/${command}`;
    const run = async () => ({
      lines: (await guest.check(script)).split('\n'),
      facts: await factsIn('summary.json'),
    });
    const first = await run();
    expect(await run()).toEqual(first);
    return first;
  }

  it('simulated system calls do what the real kernel does', async () => {
    const real = await guest.check('./conformance');
    expectConformance(real.split('\n'), (await simulate('conformance simulated')).lines);
  });

  it("the CPU's counter, random numbers and pointer signatures repeat", async () => {
    expect((await simulate('calls processorState')).lines).toContain('counted 5');
    expect((await simulate('calls randomness')).lines).toHaveLength(4);
  });

  it('a loop of exclusive accesses counts as spinning only if it changes nothing', async () => {
    expect((await simulate('calls atomicLoop')).facts.repeatable).toBe(true);
    expect((await simulate('calls atomicCalculation')).facts.repeatable).toBe(false);
  });

  it('the tracer skews every clock read and every absolute deadline', async () => {
    const hourMs = 3_600_000;
    const output = await guest.check(`
      ${clock} daemon @skew
      trap 'kill $(pgrep -xn faultline-clock)' EXIT
      ${clock} send @skew 'bump ${hourMs}000000' >/dev/null
      date +%s%3N
      printf '\\nwait\\n' | ${clock} run @skew 2 ./clocks`);
    const [[trueMs = 0] = [], readings = [], waitsMs = []] = output
      .split('\n')
      .map((line) => line.split(' ').map(Number));
    expect(readings.map((shownMs) => Math.round((shownMs - trueMs) / hourMs))).toEqual([1, 1, 1, 1, 1, 1]);
    // Without translation, each wait would take an hour.
    expect(waitsMs.map((ms) => ms > 190 && ms < hourMs / 2)).toEqual([true, true, true, true]);
  });

  describe('a store in Go that does not sync its log', () => {
    const faultline = 'STORE_BUG=unsynced faultline';
    const store = '--system ./store.mjs';
    beforeAll(async () => {
      const env = { GOARCH: 'arm64', CGO_ENABLED: '0' };
      await execa('go', ['build', '-o', join(guest.share, 'go-store'), 'store.go'], {
        cwd: buggyStores,
        env,
      });
      await writeFile(join(guest.share, 'store.mjs'), await readFile(join(buggyStores, 'go-store.mjs')));
      await guest.check('cp /mnt/go-store /mnt/store.mjs .');
    }, guestTimeoutMs);

    it('runs identically twice from one seed', async () => {
      const test = `${faultline} test register ${store} --nodes 2 --env sim --nemesis partition,kill,power,clock --rate 10 --time-limit 5 --seed 1`;
      const run = async () => {
        expect((await guest.run(test)).stdout).toMatch(/^(?:IN)?VALID: .*power applied [1-9]/s);
        return factsIn('faultline-runs/latest/simulation.json');
      };
      const first = await run();
      expect(first).toMatchObject({ architecture: 'aarch64', repeatable: true });
      expect(await run()).toEqual(first);
    });

    it('has a finding that fuzz finds, with coverage, and that replays', async () => {
      const { stdout, exitCode } = await guest.run(
        `${faultline} fuzz ${store} --nodes 1 --nemesis power --seeds 1..3 --jobs 1 --trial-cpu 10m`,
      );
      expect((await guest.run('cat faultline-runs/fuzz/latest/junit.xml')).stdout).toMatch(
        /functions: [1-9]\d* of \d+ entered in go-store/m,
      );
      expect(exitCode).toBe(exitCodes.violation);
      const replay = await guest.run(`${faultline} replay ${/faultline replay (\S+)/.exec(stdout)?.[1]}`);
      expect(replay.stdout).toMatch(/^INVALID: .*\nThe replay is identical to the recorded run/);
    });

    it('has its clocks skewed in real time', async () => {
      const { stdout } = await guest.run(
        `${faultline} test register ${store} --nodes 1 --nemesis clock --rate 10 --time-limit 5 --nemesis-interval 1s`,
      );
      expect(stdout).toMatch(/^(?:IN)?VALID: .*clock applied [1-9]/s);
    });
  });
});
