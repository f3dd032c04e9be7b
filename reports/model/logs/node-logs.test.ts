import { describe, expect, it } from 'vitest';
import { sampleSize } from '../../../checkers/sample-size.fixture.ts';
import { randomSource, second } from '../../testdata/synthetic-ops.ts';
import { staleRun } from '../../testdata/synthetic-run.ts';
import { aligned, type ClockSample, stampOf } from './log-times.ts';
import { historyBegan, LogParts, logWindows } from './node-logs.ts';

const began = Date.parse('2026-03-14T09:27:00.000Z');

function stamp(seconds: number): string {
  return new Date(began + seconds * 1000).toISOString();
}

describe('the time of a log line', () => {
  it.each([
    ['2026-03-14T09:26:53.589Z serves', '2026-03-14T09:26:53.589Z'],
    ['2026-03-14 09:26:53.589123 I | etcdmain: ready', '2026-03-14T09:26:53.589Z'],
    ['{"level":"info","ts":"2026-03-14T09:26:53.589+0100","msg":"x"}', '2026-03-14T08:26:53.589Z'],
    ['{"level":"info","ts":"2026-03-14T09:26:53.589Z","msg":"x"}', '2026-03-14T09:26:53.589Z'],
    ['8703:M 14 Mar 2026 09:26:53.589 * Ready', '2026-03-14T09:26:53.589Z'],
  ])('%s', (line, time) => {
    expect(new Date(stampOf(line) ?? 0).toISOString()).toBe(time);
  });

  it('is undefined if there is none', () => {
    expect(stampOf('    at Server.listen (server.js:12:3)')).toBeUndefined();
    expect(stampOf('2026-99-14T09:26:53.589Z no such month')).toBeUndefined();
  });
});

describe('a clock that a fault moved', () => {
  const moved: ClockSample[] = [
    { since: 9.9 * second, aheadMs: -30_000 },
    { since: 20 * second, aheadMs: 0 },
  ];

  it('is corrected with the samples of the clock', () => {
    // A clock that is 30 s behind shows this at 15 s of the run.
    expect(aligned(-15 * second, moved, 12 * second)).toEqual({ time: 15 * second, skewMs: -30_000 });
    expect(aligned(5 * second, moved, 0)).toEqual({ time: 5 * second });
    expect(aligned(25 * second, moved, 20 * second)).toEqual({ time: 25 * second });
  });

  it('of two times with the same timestamp, the one that fits the previous line is used', () => {
    const back: ClockSample[] = [{ since: 9.9 * second, aheadMs: -5_000 }];
    expect(aligned(7 * second, back, 6 * second).time).toBe(7 * second);
    expect(aligned(7 * second, back, 11 * second)).toEqual({ time: 12 * second, skewMs: -5_000 });
  });
});

describe('the lines of one node', () => {
  const random = randomSource(Number(process.env['FAULTLINE_TEST_SEED'] ?? 1));

  it('stay in order however the clock is set, and never get a time after they were written', () => {
    for (let trial = 0; trial < sampleSize(30, 300); trial++) {
      const samples: ClockSample[] = [];
      for (let at = 5 + 10 * random(); at < 60; at += 3 + 10 * random()) {
        const aheadMs = random() < 0.3 ? 0 : Math.round((random() - 0.6) * 40_000);
        const since = at * second;
        samples.push({ since, aheadMs });
      }
      const ahead = (time: number): number =>
        (samples.findLast((sample) => sample.since + 2e6 <= time)?.aheadMs ?? 0) * 1e6;
      let before = -Infinity;
      for (let time = 0; time < 60 * second; time += random() * 2 * second) {
        const shown = time + ahead(time);
        const line = aligned(shown, samples, before);
        expect(line.time, `trial ${trial}`).toBeGreaterThanOrEqual(before);
        // Clocks are read slightly after they are set.
        expect(line.time, `trial ${trial}`).toBeLessThanOrEqual(time + 0.3 * second);
        before = line.time;
      }
    }
  });

  it('stay in order while the clock is moved back and forth, which cannot be corrected', () => {
    const strobed: ClockSample[] = [
      { since: 9.9 * second, aheadMs: 400 },
      { since: 20 * second, aheadMs: 0 },
    ];
    let before = 9 * second;
    for (let time = 10; time < 25; time += 0.5) {
      const shown = (time < 20 ? time + (time % 1 === 0 ? 0.3 : -9) : time) * second;
      const line = aligned(shown, strobed, before).time;
      expect(line).toBeGreaterThanOrEqual(before);
      before = line;
    }
    expect(before).toBe(24.5 * second);
  });

  it('have a negative time if they were written before the history began', () => {
    const moved: ClockSample[] = [{ since: 9.9 * second, aheadMs: -30_000 }];
    expect(aligned(-2 * second, [], -Infinity)).toEqual({ time: -2 * second });
    expect(aligned(-1 * second, [], -2 * second)).toEqual({ time: -1 * second });
    expect(aligned(-19 * second, moved, 5 * second)).toEqual({ time: 11 * second, skewMs: -30_000 });
  });

  it('with a slightly earlier timestamp than the previous line come after it', () => {
    expect(aligned(4.9 * second, [], 5 * second)).toEqual({ time: 5 * second });
  });
});

describe('the parts of a log', () => {
  it('are the lines around the violation, a few before it, and continuation lines', () => {
    const parts = new LogParts({
      windows: [{ from: 10 * second, to: 14 * second }],
      clock: [],
      beganMs: began,
    });
    for (const line of [
      'no time before this one',
      `${stamp(1)} a`,
      `${stamp(2)} b`,
      `${stamp(3)} c`,
      `${stamp(4)} d`,
      `${stamp(11)} e`,
      '    at e (e.js:1)',
      `${stamp(15)} f`,
    ])
      parts.offer(line);
    const { lines, leftOut } = parts.end();
    expect(lines.map(({ text }) => text.replace(/^2026\S+ /, ''))).toEqual([
      'a',
      'b',
      'c',
      'd',
      'e',
      '    at e (e.js:1)',
    ]);
    expect(lines.at(-1)?.time).toBe(11 * second);
    expect(leftOut).toBe(0);
  });

  it('are the last earlier lines if the node wrote nothing in the window', () => {
    const parts = new LogParts({
      windows: [{ from: 10 * second, to: 14 * second }],
      clock: [],
      beganMs: began,
    });
    for (const at of [1, 2, 3, 4, 5, 6, 7, 8]) parts.offer(`${stamp(at)} ${at}`);
    expect(parts.end().lines.map(({ time }) => time / second)).toEqual([3, 4, 5, 6, 7, 8]);
  });

  it('have the last earlier lines for each window, also for one in which the node wrote nothing', () => {
    const windows = [10, 20, 30].map((at) => ({ from: at * second, to: (at + 2) * second, linesBefore: 1 }));
    const parts = new LogParts({ windows, clock: [], beganMs: began });
    for (const at of [11, 15, 16, 25, 26, 31, 40]) parts.offer(`${stamp(at)} ${at}`);
    expect(parts.end().lines.map(({ time }) => time / second)).toEqual([11, 16, 26, 31]);
  });

  it('have lines without a time, by their arrival', () => {
    const parts = new LogParts({
      windows: [{ from: 10 * second, to: 14 * second }],
      clock: [],
      beganMs: began,
    });
    for (const [text, at] of [
      ['long before', 1],
      ['before', 9],
      ['cannot replicate', 11],
      [`${stamp(12)} Error`, 12],
      ['    at e (e.js:1)', 12.1],
      ['much later', 20],
    ] as const)
      parts.offer(text, began + at * 1000);
    const { lines } = parts.end();
    expect(lines.map(({ time }) => time / second)).toEqual([1, 9, 11, 12, 12]);
  });

  it('are limited, and the omitted lines are counted', () => {
    const parts = new LogParts({ windows: [{ from: 0, to: 14 * second }], clock: [], beganMs: began });
    for (let i = 0; i < 400; i++) parts.offer(`${stamp(1)} ${i}`);
    const { lines, leftOut } = parts.end();
    expect([lines.length, leftOut]).toEqual([150, 250]);
  });

  it('are those nearest to the violation if there are too many', () => {
    const windows = [{ from: 0, to: 14 * second, moments: [7 * second] }];
    const parts = new LogParts({ windows, clock: [], beganMs: began, maxLines: 3 });
    for (let at = 1; at < 14; at++) parts.offer(`${stamp(at)} line`);
    expect(parts.end().lines.map(({ time }) => time / second)).toEqual([6, 7, 8]);
  });
});

describe('the time of the parts', () => {
  it('covers two seconds around each violation', () => {
    const run = staleRun({ operations: 60 });
    const [found] = run.result.counterexamples ?? [];
    expect(logWindows(run)).toMatchObject([
      { from: (found?.from ?? 0) - 2 * second, to: (found?.to ?? 0) + 2 * second },
    ]);
  });

  it('is relative to the recorded wall clock, or estimated from the stages', () => {
    const run = {
      startedAt: '2026-03-14T09:26:50.000Z',
      stages: [
        { stage: 'environment up', ms: 4000 },
        { stage: 'operations', ms: 20_000 },
      ],
    };
    expect(historyBegan(run, [{ time: 2 * second, wallMs: began + 2000 }])).toEqual({
      ms: began,
      isExact: true,
    });
    expect(historyBegan(run, [])).toEqual({ ms: began - 6000, isExact: false });
    expect(historyBegan({ ...run, stages: [] }, [])).toBeUndefined();
  });
});
