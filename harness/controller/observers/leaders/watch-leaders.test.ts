import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Node } from '../../../core/environment.ts';
import type { Timer } from '../../../core/time/clock.ts';
import type { LeaderLine } from '../../../facts/leader-claims.ts';
import { leaderLines, leadersFile } from '../../../run-directory/leaders-file.ts';
import { watchLeaders } from './watch-leaders.ts';

const nodes = ['n1', 'n2'].map((name) => ({ name }) as Node);

/** Sleeps of the watch's polling interval end when `pass` is called. All other sleeps end only with their signal. */
function pacedTimer(): { timer: Timer; pass: () => Promise<void> } {
  let now = 0;
  let waiting: (() => void)[] = [];
  const timer: Timer = {
    now: () => now,
    sleep: (ms, signal) =>
      ms !== 500
        ? new Promise((resolve) => signal?.addEventListener('abort', () => resolve()))
        : new Promise((resolve) => {
            waiting.push(resolve);
            signal?.addEventListener('abort', () => resolve());
          }),
  };
  const settle = () => new Promise<void>((resolve) => setImmediate(resolve));
  return {
    timer,
    async pass() {
      await settle();
      now += 500e6;
      for (const go of waiting.splice(0)) go();
      await settle();
    },
  };
}

it('records each change of a claimed leadership once, with the wall-clock time', async () => {
  const { timer, pass } = pacedTimer();
  const claims: Record<string, (number | undefined)[]> = {
    n1: [3, 3, undefined, undefined],
    n2: [undefined, 4, 4, 5],
  };
  const lines: LeaderLine[] = [];
  const watch = watchLeaders({
    async find({ name }) {
      const term = claims[name]?.shift();
      return { claims: term === undefined ? [] : [{ node: name, term }], basis: 'claim' };
    },
    nodes,
    clock: timer,
    timer,
    wallMs: () => 1_000_000 + timer.now() / 1e6,
    write: (line) => lines.push(line),
  });
  for (let i = 0; i < 4; i++) await pass();
  await watch.stop();
  expect(lines).toEqual([
    { time: 0, wallMs: 1_000_000 },
    { time: 0, wallMs: 1_000_000, node: 'n1', term: 3 },
    { time: 500e6, wallMs: 1_000_500, node: 'n2', term: 4 },
    { time: 1000e6, wallMs: 1_001_000, node: 'n1' },
    { time: 1500e6, wallMs: 1_001_500, node: 'n2', term: 5 },
    { time: 2000e6, wallMs: 1_002_000, node: 'n2' },
  ]);
});

it('does not poll nodes if the environment reports claims', async () => {
  const lines: LeaderLine[] = [];
  let tell: (node: string, term: number | undefined) => void = () => {};
  let isWatched = true;
  const watch = watchLeaders({
    find: () => Promise.reject(new Error('asked')),
    nodes,
    clock: { now: () => 7 },
    timer: { now: () => 7, sleep: () => Promise.reject(new Error('waited')) },
    wallMs: () => 9,
    write: (line) => lines.push(line),
    watchClaims(listener) {
      tell = listener;
      return () => {
        isWatched = false;
      };
    },
  });
  tell('n1', 3);
  tell('n1', undefined);
  await watch.stop();
  expect(isWatched).toBe(false);
  expect(lines).toEqual([
    { time: 7, wallMs: 9 },
    { time: 7, wallMs: 9, node: 'n1', term: 3 },
    { time: 7, wallMs: 9, node: 'n1' },
  ]);
});

it('treats a node that throws or hangs as not leading, and still polls the others', async () => {
  const { timer, pass } = pacedTimer();
  const lines: LeaderLine[] = [];
  const watch = watchLeaders({
    find: ({ name }, signal) =>
      name === 'n1'
        ? new Promise((_, reject) => signal.addEventListener('abort', () => reject(new Error('late'))))
        : Promise.resolve({ claims: [{ node: 'n2', term: 1 }], basis: 'claim' }),
    nodes,
    clock: timer,
    timer,
    wallMs: () => 0,
    write: (line) => lines.push(line),
  });
  await pass();
  await watch.stop();
  expect(lines.map(({ node, term }) => [node, term])).toEqual([
    [undefined, undefined],
    ['n2', 1],
  ]);
});

it('reports an unwritable directory once', () => {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-leaders-'));
  const reasons: string[] = [];
  const write = leaderLines(directory, (reason) => reasons.push(reason));
  write({ time: 1, wallMs: 2, node: 'n1', term: 3 });
  expect(readFileSync(join(directory, leadersFile), 'utf8')).toBe(
    '{"time":1,"wallMs":2,"node":"n1","term":3}\n',
  );
  rmSync(directory, { recursive: true });
  write({ time: 1, wallMs: 2 });
  write({ time: 1, wallMs: 2 });
  expect(reasons).toHaveLength(1);
});
