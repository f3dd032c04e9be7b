// Small programs in simulated time, each run twice: what they see, and that the second run repeats the first.

import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { canSimulate, simulator } from './simulator.fixture.ts';

const at = (path: string) => fileURLToPath(new URL(path, import.meta.url));

interface Run {
  readonly lines: readonly string[];
  readonly errors: string;
  readonly code: number | undefined;
  readonly summary: { readonly hash: string; readonly repeatable: boolean; readonly simulatedMs: number };
}

describe.skipIf(!canSimulate())('processes on simulated nodes', () => {
  let directory: string;
  beforeAll(async () => {
    directory = await mkdtemp(join(tmpdir(), 'faultline-simulator-'));
    await execa('cc', [
      '-O1',
      '-D_GNU_SOURCE',
      '-pthread',
      '-o',
      join(directory, 'calls'),
      at('testdata/calls.c'),
    ]);
  });
  afterAll(() => rm(directory, { recursive: true, force: true }));

  async function run(program: string, seed = 1, more: readonly string[] = []): Promise<Run> {
    const name = join(directory, `${program}-${seed}`);
    const values = { seed, out: name, summary: `${name}.json`, keep: directory, 'longest-loop': 1 };
    const flags = Object.entries(values).flatMap(([flag, value]) => [`--${flag}`, String(value)]);
    const end = await execa(simulator, [...flags, ...more, '--', join(directory, 'calls'), program], {
      reject: false,
      extendEnv: false,
      env: { PATH: '/usr/bin:/bin' },
    });
    const summary = existsSync(`${name}.json`) ? await readFile(`${name}.json`, 'utf8') : '{}';
    await rm(`${name}.json`, { force: true });
    return {
      lines: end.stdout.split('\n'),
      errors: end.stderr,
      code: end.exitCode,
      summary: JSON.parse(summary) as Run['summary'],
    };
  }

  it.each([
    ['clocks', ['start 1700000000', 'wall 3600', 'steady 3600', 'time 3600']],
    ['threads', ['turns 12', 'timed out 1']],
    [
      'signals',
      [
        'sleep 1',
        'left 8',
        'read 1',
        'restarted read 1',
        'writer 0',
        'pselect 1',
        'sigtimedwait 10',
        'sender 0',
      ],
    ],
    ['pipes', ['enough reads 1', 'writer 0']],
    ['readers', ['sum 6']],
    ['clockLoops', ['in time 1', 'in time 1']],
    ['goMonitor', ['often in another language 1', 'seldom while idle 1', 'often beside a call 1']],
    ['goTimers', ['another language 5', 'rounded down 6', 'shortest 1']],
    ['edges', ['n1 10.0.0.1', 'n2 10.0.0.2', 'needless wakes 0', 'client 0']],
    ['readiness', ['poll 0', 'took 7', 'epoll 1', 'took 5', 'timer 1', 'select 1']],
    [
      'signalDescriptor',
      ['epoll 1', 'took 3', 'signal 10', 'epoll 0', 'took 2', 'poll 1', 'read 10', 'read 10'],
    ],
    ['changedDescriptors', Array.from({ length: 5 }, () => 'waited 1')],
    ['busyThreads', ['others go on 1', 'few reads 1', 'few yields 1']],
    ['busyController', ['work took 0', 'spinning took 50']],
    ['locks', ['waited 4']],
    ['systemFiles', ['wrong texts 0']],
    [
      'machine',
      [
        'controller 6.1.0',
        '127.0.0.1 localhost',
        '10.0.0.100 controller',
        expect.any(String),
        'changed 1700000000',
        'outside -1',
      ],
    ],
    [
      'network',
      [
        'n1 10.0.0.1',
        'n2 10.0.0.2',
        'refused -111',
        'unreachable -101',
        'connected 1',
        'drop 0',
        'answer 10.0.0.2',
        'silence 1000',
        'heal 0',
        'answer 10.0.0.2, late',
        'client 0',
        expect.stringMatching(/^n1 n2 /),
        expect.stringMatching(/^n2 n1 /),
        'server -9',
      ],
    ],
    ['namedPipe', ['read 5', 'hello after 1 s', 'end 0', 'writer 1']],
    [
      'asynchronousFiles',
      ['setup 0', 'too early 0', 'first 1', 'second 1', 'ended 2', 'after 100', 'both 1', 'read late'],
    ],
    ['children', ['waitid 0', 'is its 1', 'exit code 3']],
    ['interfaces', ['lo 1 127.0.0.1 127.0.0.1', 'eth0 2 10.0.0.100 10.0.0.100', 'sends from 10.0.0.100']],
    ['loop', ['done 1']],
    ['atomicLoop', ['done 1']],
    ['processorState', ['counted 5', expect.stringMatching(/^pointer \w*400000$/)]],
    ['lossyStream', ['n1 10.0.0.1', 'wrong share -22', 'loss 0', 'some are late 1', 'answer 10.0.0.100']],
    ['cutStream', ['n1 10.0.0.1', 'n2 10.0.0.2', 'out of order 0']],
    [
      'clockFaults',
      [
        'n1 10.0.0.1',
        'wall 80 steady 100',
        '-2000.000000',
        'wall 200 steady 100',
        'wall 50 steady 100',
        'took 50',
      ],
    ],
    [
      'directories',
      [
        'n1 10.0.0.1',
        'n2 10.0.0.2',
        'wrong order -22',
        'files of others 0',
        'order -2',
        'files of others 0',
        'order -2',
        'files of others 1',
        'order -2',
      ],
    ],
    [
      'freeze',
      ['n1 10.0.0.1', 'ended 0', 'start 1700000000', 'wall 7201', 'steady 7201', 'time 7201', 'end 0'],
    ],
    [
      'resets',
      [
        'n1 10.0.0.1',
        'answer 10.0.0.100',
        'read -104',
        'new -111',
        'healed 1',
        'opening -115',
        'opening -111',
      ],
    ],
    [
      'pauses',
      [
        'n1 10.0.0.1',
        'n2 10.0.0.2',
        'often the client first 1',
        'also the peer first 1',
        'the timer first 0',
        'threads are a little late 1',
      ],
    ],
    ['otherSyncs', ['n1 10.0.0.1', ...[1, 1, 1, 1, 2, 2, 2, 2].map((line) => `journal: line ${line}`)]],
    ['moments', ['n1 10.0.0.1', 'store -9', 'log: line 1', 'store -9', 'state: line 1']],
    ['replies', ['n1 10.0.0.1', 'answer 10.0.0.100', 'answer 10.0.0.100', 'server -9', 'answer ']],
  ])('%s', async (program, expected) => {
    const [first, second] = [await run(program), await run(program)];
    expect({ lines: first.lines, errors: first.errors, code: first.code }).toEqual({
      lines: expected,
      errors: '',
      code: 0,
    });
    expect(second).toEqual(first);
    expect(first.summary.repeatable).toBe(true);
  });

  it('datagrams arrive, and are lost at a link that is cut', async () => {
    const first = await run('datagrams');
    const received = (node: string) =>
      first.lines.filter((line) => line.startsWith(`${node} round`)).map((line) => line.replace(/^.*: /, ''));
    expect(received('n1')).toEqual(['10.0.0.2', '10.0.0.2', '10.0.0.2', '10.0.0.2']);
    expect(received('n2')).toEqual(['10.0.0.1', '10.0.0.1', 'nothing', 'nothing']);
    expect(await run('datagrams')).toEqual(first);
  });

  it('a power loss takes what was not synced, by chance, in the order in which it was written', async () => {
    const runs = [await run('power', 1), await run('power', 2), await run('power', 3), await run('power', 4)];
    for (const { lines } of runs) {
      expect(lines.slice(0, 4)).toEqual(['n1 10.0.0.1', 'without a disk -22', 'off 0', 'store -9']);
      expect(lines[4]).toMatch(/^log: line [4-9]$/);
      // The replacement was not synced, so it may be empty.
      expect(lines[5]).toMatch(/^state: (line [12]|nothin)$/);
      // The file was removed after the other had been replaced.
      if (lines[6] !== 'removed: line 1') expect(lines[5]).not.toBe('state: line 1');
      // What was there before the last command "disk" is durable. The mapped file was extended without a sync.
      expect(lines.slice(7)).toEqual([
        'configuration: line 1',
        expect.stringMatching(/^mapped (0|10000)$/),
        'files of others 0',
        'order -2',
        'again 0',
      ]);
    }
    expect(new Set(runs.map(({ lines }) => lines.slice(4, 7).join())).size).toBeGreaterThan(1);
    expect(await run('power', 1)).toEqual(runs[0]);
  });

  it.each([1, 2, 3, 4])(
    'after lose-all, a power loss takes all that was not synced (seed %i)',
    async (seed) => {
      const { lines } = await run('loseAll', seed);
      expect(lines).toEqual(['n1 10.0.0.1', 'log: line 4', 'state: line 1', 'removed: line 1']);
    },
  );

  it('works in a container, where namespaces cannot be made', async () => {
    const root = join(directory, 'root');
    await mkdir(root);
    const { lines, code } = await run('network', 1, ['--no-namespaces', '--root', root]);
    expect({ code, lines }).toEqual({ code: 0, lines: (await run('network')).lines });
  });

  it('random numbers come from the seed', async () => {
    const first = await run('randomness', 1);
    expect(first.lines).toHaveLength(4);
    expect(await run('randomness', 1)).toEqual(first);
    const other = await run('randomness', 2);
    for (const [i, line] of first.lines.entries()) expect(other.lines[i]).not.toBe(line);
  });

  it('a long calculation is interrupted, and the run says that it may not repeat', async () => {
    const { lines, summary } = await run('calculation');
    expect(lines).toEqual(['done 1']);
    expect(summary).toMatchObject({ repeatable: false, loopOn: 'controller', loopAtMs: 0 });
  });

  it.each([
    ['endlessLoop', expect.stringContaining('client code has blocked the event loop for 3 s')],
    ['endlessCalls', expect.stringContaining('client code has blocked the event loop for 3 s')],
    ['deadlock', 'faultline-simulator: deadlock: all processes are blocked, and no timer is pending'],
  ])('the run ends with a sentence: %s', async (program, errors) => {
    expect(await run(program)).toMatchObject({ errors, code: 125 });
  });
});
