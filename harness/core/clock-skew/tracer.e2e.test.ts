// Real processes under `faultline-clock`. Each answers a line of input with its wall clock in milliseconds.

import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { identityOf, stateOf } from '../process/os-process.ts';
import { scriptPath } from '../process/script-path.ts';
import { spawnGroup } from '../process/spawn-group.ts';
import { clockBinary, whyNoLocalSkew } from './clock-binary.ts';
import { SkewedClock } from './skewed-clock.ts';
import { startTracer, type Tracer } from './tracer.ts';

const missing = ['go', 'gcc', 'musl-gcc', 'python3'].find((tool) => spawnSync(tool, ['--version']).error);
const problem = whyNoLocalSkew() ?? (missing && `${missing} is not installed`);
if (problem !== undefined) {
  if (process.env['CI'] === 'true' && process.platform === 'linux')
    throw new Error(`clock skew must be tested in CI: ${problem}`);
  process.stderr.write(`skipped: clock skew: ${problem}\n`);
}

const hourMs = 3_600_000;
const timeout = 180_000;
const directory = mkdtempSync(join(tmpdir(), 'faultline-skew-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

const programs: Readonly<Record<string, readonly string[]>> = {
  'C with glibc': [join(directory, 'glibc')],
  'static C with musl': [join(directory, 'musl')],
  Go: [join(directory, 'go')],
  Node: [process.execPath, '-e', "process.stdin.on('data', () => process.stdout.write(Date.now() + '\\n'))"],
  Python: ['python3', '-uc', 'import sys, time\nfor _ in sys.stdin: print(int(time.time() * 1000))'],
  'children of a shell': ['sh', '-c', 'while read -r _; do date +%s%3N; done'],
};
const glibc = programs['C with glibc'] ?? [];

function start([file = '', ...args]: readonly string[]) {
  const child = spawn(file, args, { stdio: ['pipe', 'pipe', 'inherit', 'ignore'] });
  onTestFinished(() => void child.kill('SIGKILL'));
  const identity = identityOf(child.pid ?? 0);
  if (identity === undefined || child.stdout === null) throw new Error(`cannot start ${file}`);
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  async function ask(line = ''): Promise<number[]> {
    child.stdin?.write(`${line}\n`);
    const reply = await lines.next();
    if (reply.done === true) throw new Error(`${file} has crashed`);
    return reply.value.split(' ').map(Number);
  }
  /** Each reading lies between the times before and after it. Some have a resolution of a second. */
  async function expectOffset(offsetMs: number): Promise<void> {
    const before = Date.now();
    for (const shown of await ask()) {
      expect(shown - offsetMs).toBeGreaterThan(before - 1_100);
      expect(shown - offsetMs).toBeLessThan(Date.now() + 100);
    }
  }
  return { child, identity, ask, expectOffset };
}

let tracer: Tracer;
let clock: SkewedClock;
const launch = (argv: readonly string[]) => start([...tracer.launcher, ...argv]);

describe.skipIf(problem !== undefined)('faultline-clock', { timeout }, () => {
  beforeAll(async () => {
    const options = { cwd: scriptPath('../harness/core/clock-skew/testdata') };
    await execa('gcc', ['-O1', '-pthread', '-o', join(directory, 'glibc'), 'clocks.c'], options);
    await execa('musl-gcc', ['-O1', '-static', '-o', join(directory, 'musl'), 'clocks.c'], options);
    await execa('go', ['build', '-o', join(directory, 'go'), 'clocks.go'], options);
  }, timeout);
  beforeEach(async () => {
    tracer = await startTracer(clockBinary);
    clock = new SkewedClock(tracer.send);
  });
  afterEach(() => tracer.stop());

  test.each(Object.entries(programs))('jumps the clock of %s, also after a restart', async (_, argv) => {
    const program = launch(argv);
    await program.expectOffset(0);
    await clock.bump(hourMs);
    await program.expectOffset(hourMs);
    await clock.bump(-25 * hourMs);
    await program.expectOffset(-24 * hourMs);
    program.child.kill('SIGKILL');
    const restarted = launch(argv);
    await restarted.expectOffset(-24 * hourMs);
    expect(await clock.offsetMs()).toBe(-24 * hourMs);
    await clock.reset();
    await restarted.expectOffset(0);
  });

  test('drifts from the current reading at the given rate', async () => {
    const program = launch(glibc);
    await clock.bump(hourMs);
    const before = Date.now();
    await clock.setRate(3);
    const after = Date.now();
    await sleep(1_000);
    const asked = Date.now();
    const [shown = 0] = await program.ask();
    const answered = Date.now();
    expect(shown - hourMs).toBeGreaterThan(asked + 2 * (asked - after) - 10);
    expect(shown - hourMs).toBeLessThan(answered + 2 * (answered - before) + 10);
  });

  test('strobes until the reset', async () => {
    const program = launch(glibc);
    const strobe = clock.strobe({ deltaMs: hourMs, periodMs: 7, durationMs: hourMs });
    const seen: number[] = [];
    while (!seen.join('').includes('101')) {
      const hours = Math.abs(Math.round((((await program.ask())[0] ?? 0) - Date.now()) / hourMs));
      expect([0, 1]).toContain(hours);
      if (hours !== seen.at(-1)) seen.push(hours);
    }
    await clock.reset();
    await strobe;
    for (let i = 0; i < 50; i++) await program.expectOffset(0);
  });

  test.each([hourMs, -hourMs])('absolute deadlines follow a clock that is off by %i ms', async (offsetMs) => {
    await clock.bump(offsetMs);
    // Without translation, each wait would end at once or take an hour.
    for (const waitedMs of await launch(glibc).ask('wait')) expect(waitedMs).toBeGreaterThan(190);
  });

  test('a traced process is paused only by SIGSTOP, and its clock can change meanwhile', async () => {
    const program = launch(programs['children of a shell'] ?? []);
    for (let i = 0; i < 20; i++) {
      const reply = program.ask();
      for (let look = 0; look < 200; look++) expect(stateOf(program.identity)).toBe('running');
      await reply;
    }
    program.child.kill('SIGSTOP');
    await expect.poll(() => stateOf(program.identity), { timeout }).toBe('paused');
    await clock.bump(hourMs);
    expect(stateOf(program.identity)).toBe('paused');
    program.child.kill('SIGCONT');
    await program.expectOffset(hourMs);
    expect(stateOf(program.identity)).toBe('running');
  });

  test('a missing program is a failed start, not a crash', async () => {
    const options = {
      env: {},
      workingDirectory: directory,
      logFile: join(directory, 'log'),
      talk: 'none',
    } as const;
    await expect(
      spawnGroup({ ...options, argv: ['no-such-server'], launcher: tracer.launcher }),
    ).rejects.toThrow('cannot start no-such-server: command not found');
  });

  test('rejects impossible amounts, and keeps the clock', async () => {
    await expect(clock.bump(-Date.now() - hourMs)).rejects.toThrow('before 1970');
    await expect(clock.setRate(0)).rejects.toThrow('the rate must be between');
    await expect(clock.strobe({ deltaMs: 1, periodMs: 0, durationMs: 1 })).rejects.toThrow('positive period');
    expect(await clock.offsetMs()).toBe(0);
  });

  // With Yama, only root may trace a process that it did not start.
  describe.runIf(process.getuid?.() === 0)('attached to a running process', () => {
    const tracerOf = (pid: number) =>
      /TracerPid:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1];

    test.each(Object.entries(programs))('patches and restores %s many times', async (_, argv) => {
      const program = start(argv);
      for (let round = 0; round < 20; round++) {
        await program.expectOffset(0);
        await tracer.send(`attach ${program.identity.pid}`);
        await clock.bump(-hourMs);
        await program.expectOffset(-hourMs);
        expect(await clock.offsetMs()).toBe(-hourMs);
        await clock.reset();
      }
      expect(tracerOf(program.identity.pid)).toBe('0');
    });

    test('translates deadlines, and restores the clock when the tracer ends', async () => {
      const program = start(glibc);
      await program.expectOffset(0);
      await tracer.send(`attach ${program.identity.pid}`);
      await clock.bump(-hourMs);
      for (const waitedMs of await program.ask('wait')) expect(waitedMs).toBeGreaterThan(190);
      await tracer.stop();
      await program.expectOffset(0);
    });

    test('leaves a paused process paused', async () => {
      const program = start(glibc);
      await program.expectOffset(0);
      await tracer.send(`attach ${program.identity.pid}`);
      await clock.bump(hourMs);
      program.child.kill('SIGSTOP');
      await expect.poll(() => stateOf(program.identity), { timeout }).toBe('paused');
      await clock.reset();
      await expect.poll(() => stateOf(program.identity), { timeout }).toBe('paused');
      program.child.kill('SIGCONT');
      await program.expectOffset(0);
    });

    test('reading back notices a process whose patch is gone', async () => {
      const program = start(glibc);
      await program.expectOffset(0);
      const { pid } = program.identity;
      await tracer.send(`attach ${pid}`);
      await clock.bump(hourMs);
      const [, end = ''] = /-(\w+) .*\[vdso\]/.exec(readFileSync(`/proc/${pid}/maps`, 'utf8')) ?? [];
      const zeroSkews = `f = open('/proc/${pid}/mem', 'r+b', 0); f.seek(0x${end} - 120); f.write(bytes(120))`;
      await execa('python3', ['-c', zeroSkews]);
      await expect(clock.offsetMs()).rejects.toThrow(`(PID ${pid}): its vDSO does not contain the patch`);
    });
  });
});
