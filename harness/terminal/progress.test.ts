import { PassThrough } from 'node:stream';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { addedField } from '../../checkers/history/added-calls.ts';
import { History } from '../../checkers/history/history.ts';
import type { Op } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';
import { planTest } from '../plan/plan-test.ts';
import { logSimulatedFaults, progress } from './progress.ts';
import { RunStatus } from './run-status.ts';
import { eraseLine } from './terminal.ts';

const nemesis = ['partition', 'kill', 'pause', 'clock', 'long-delay', 'disk-read-only', 'duplicate', 'power'];
const { summary } = planTest({
  workload: 'register',
  environment: 'sim',
  nemesis,
  seed: 1,
  without: ['failover'],
});

function op(seconds: number, members: Omit<Op, 'index' | 'time'>): Op {
  return { index: 0, time: seconds * 1e9, ...members };
}
const phase = (seconds: number, value: string) =>
  op(seconds, { process: 'nemesis', type: 'invoke', f: 'phase', value });
const read = (seconds: number) => op(seconds, { process: 0, type: 'invoke', f: 'read' });

function fault(seconds: number, name: string, targets: Json, status = 'applied'): Op {
  const f = summary.faults.find((band) => band.name === name)?.from[0] ?? '';
  return op(seconds, { process: 'nemesis', type: 'ok', f, value: { status, evidence: { targets } } });
}

function statusAfter(...ops: readonly Op[]): RunStatus {
  const status = new RunStatus(summary, false);
  status.stage = 'operations';
  for (const each of ops) status.add(each);
  return status;
}

describe('the live line', () => {
  it.each([
    [[phase(0, 'warm-up'), read(3.2)], 'warm-up 3/30 s'],
    [[phase(5, 'main'), read(31.5)], 'main phase 31/31 s'],
    [[phase(30, 'recovery'), read(34.5)], 'recovery 4 s'],
    [[phase(35, 'final'), read(36)], 'final reads 1 s'],
  ])('names the phase and never counts past its total (%#)', (ops, expected) => {
    expect(statusAfter(...ops).line(79)).toBe(`${expected} · 0 ok, 0 failed, 0 unknown, 0/s, 1 in flight`);
  });

  it('counts the wait for a failover: its timeout at first, and then the time that it took', () => {
    const status = new RunStatus({ ...summary, failoverTimeoutMs: 20_000 }, false);
    status.stage = 'operations';
    const call = (seconds: number, f: string, ext = {}) =>
      op(seconds, { process: 'nemesis', type: 'invoke', f, ext });
    const added = { [addedField]: 'failover' };
    const ops = [
      phase(5, 'main'),
      call(5, 'start-partition', added),
      call(12, 'stop-partition', added),
      call(35, 'stop-partition'),
    ];
    const counters = ops.map((each) => {
      status.add(each);
      return /\d+\/\d+/.exec(status.line(79))?.[0];
    });
    expect(counters).toEqual(['5/50', '5/50', '12/37', '35/37']);
  });

  it.each([
    [3, 'main phase 9/30 s · partition n1 n2, kill n1 n2, pause n1 n2 · 0 ok'],
    [5, 'main phase 9/30 s · partition, kill, pause, clock, long-delay · 0 ok'],
    [8, 'main phase 9/30 s · partition, kill, pause, clock, long-delay +3 more'],
  ])('keeps %i active faults visible at 80 columns', (count, expected) => {
    const faults = nemesis.slice(0, count).map((name) => fault(9, name, ['n1', 'n2']));
    expect(statusAfter(phase(5, 'main'), ...faults).line(79)).toBe(expected);
  });
});

it('shows the steps of a start in the live line, and keeps only the notes', () => {
  vi.stubEnv('CI', '').stubEnv('TERM', 'xterm');
  onTestFinished(() => void vi.unstubAllEnvs());
  let text = '';
  const stream = Object.assign(new PassThrough(), { isTTY: true, write: (chunk: string) => (text += chunk) });
  const display = progress(summary, stream as unknown as NodeJS.WriteStream, false);
  const screen = (): string[] =>
    text
      .split('\n')
      .slice(1)
      .map((line) => line.split(eraseLine).at(-1) ?? '');
  display.stage?.('environment up');
  display.onStep?.('building the image');
  expect(screen()).toEqual(['building the image']);
  display.note?.('n1 crashed');
  display.stage?.('system up');
  expect(screen()).toEqual(['n1 crashed', 'starting nodes …']);
  display.end();
  expect(screen()).toEqual(['n1 crashed', '']);
});

describe('a log', () => {
  function logOf(environment: string, ops: readonly Op[]): string {
    let text = '';
    const stream = { isTTY: false, write: (chunk: string) => (text += chunk) };
    const display = progress({ ...summary, environment }, stream as unknown as NodeJS.WriteStream, false);
    for (const each of ops) display.op?.(each);
    display.end();
    return text;
  }

  it('shows phases and faults, but not skipped faults', () => {
    const log = logOf('local', [
      phase(5, 'main'),
      fault(6, 'kill', ['n2']),
      fault(7, 'pause', [], 'skipped'),
    ]);
    expect(log).toMatch(/ s {2}phase main\n.* s {2}kill n2\n$/);
  });

  it("has the report's times, from the start of an injection to the end of its heal", () => {
    const [kill, heal] = [fault(6.5, 'kill', ['n2']), { ...fault(9, 'kill', ['n2']), f: 'start' }];
    const invoked = (seconds: number, { f }: Op) => op(seconds, { process: 'nemesis', type: 'invoke', f });
    const log = logOf('local', [invoked(6, kill), kill, invoked(8, heal), heal]);
    expect(log.split('\n').slice(1)).toEqual(['   6.0 s  kill n2', '   9.0 s  healed kill n2', '']);
  });

  it('gives no time to the totals during a slow injection, whose own time is earlier', () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const lines: string[] = [];
    const stream = { write: (line: string) => lines.push(line.trim()) } as unknown as NodeJS.WriteStream;
    const display = progress({ ...summary, environment: 'local' }, stream, false);
    const kill = fault(20, 'kill', ['n2']);
    display.op?.(op(8, { process: 'nemesis', type: 'invoke', f: kill.f }));
    display.op?.(read(15));
    vi.advanceTimersByTime(10_000);
    for (const each of [kill, read(21)]) display.op?.(each);
    display.end();
    expect(lines.filter((line) => /in flight|kill n2/.test(line))).toEqual([
      'so far: 0 ok, 0 failed, 0 unknown, 0/s, 1 in flight',
      '8.0 s  kill n2',
      '21.0 s  0 ok, 0 failed, 0 unknown, 0/s, 2 in flight',
    ]);
  });

  it('names the fault that a heal ends', () => {
    const heal = { ...fault(8, 'kill', ['n1', 'n2', 'n3']), f: 'start' };
    expect(logOf('local', [fault(6, 'kill', ['n2']), heal])).toMatch(/ s {2}healed kill n2\n$/);
  });

  it('of a simulation stops listing faults after the first hundred', () => {
    const log = logOf(
      'sim',
      Array.from({ length: 150 }, (_, i) => fault(i, 'kill', ['n2'])),
    );
    expect(log.match(/kill n2/g)).toHaveLength(100);
    expect(log).toMatch(/--verbose logs all\n$/);
  });
});

it('logs a simulated kill at the time that it struck, as the report does', () => {
  const evidence = { targets: ['n1'], nodes: { n1: { status: 'applied', now: 'dead' } } };
  const history = History.of([
    { process: 'nemesis', type: 'invoke', f: 'kill', time: 4e9 },
    { process: 0, node: 'n1', type: 'invoke', f: 'read', time: 4.1e9 },
    { process: 0, node: 'n1', type: 'ok', f: 'read', time: 4.2e9 },
    { process: 'nemesis', type: 'info', f: 'kill', time: 4.3e9, value: { status: 'applied', evidence } },
  ]);
  const lines: string[] = [];
  logSimulatedFaults({ plan: summary, history }, (line) => lines.push(line));
  expect(lines).toEqual(['   4.2 s  kill n1']);
});

it('logs what each long silence waits for', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const lines: string[] = [];
  const stream = { write: (line: string) => lines.push(line) } as unknown as NodeJS.WriteStream;
  const display = progress({ ...summary, environment: 'local' }, stream, false);
  display.stage?.('system up');
  vi.advanceTimersByTime(20_000);
  display.stage?.('operations');
  display.onWaitFor?.('followers to catch up');
  vi.advanceTimersByTime(10_000);
  display.stage?.('control run');
  vi.advanceTimersByTime(10_000);
  display.end();
  vi.advanceTimersByTime(10_000);
  expect(lines.slice(1)).toEqual([
    'starting nodes … 10 s\n',
    'starting nodes … 20 s\n',
    'waiting for followers to catch up … 30 s\n',
    'repeating the run without faults … 40 s\n',
  ]);
});
