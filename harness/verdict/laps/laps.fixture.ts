// Runs of two nodes with one client each, whose laps are written as the signs of their outcomes. Each event takes a nanosecond.

import { History } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import type { JudgedPlan, RecordedExit, RecordedFacts } from '../../facts/recorded-facts.ts';
import { faultBands } from '../../nemesis/registry.ts';
import { errorOf } from '../record/call-errors.ts';
import { type JudgedRun, judgedRun } from '../record/judged-run.ts';
import type { Loss } from './losses.ts';

export const error = (message: string) =>
  ({ type: 'info', error: { code: 'store-error', message } }) as const;

export const outcomes: Record<string, (index: number) => Pick<Op, 'type' | 'error' | 'node'>> = {
  '+': () => ({ type: 'ok' }),
  '-': () => error('HTTP 503'),
  '!': () => error('HTTP 500'),
  x: () => ({ type: 'fail', error: { code: 'refused', message: 'a key has changed' } }),
  c: () => error('HTTP 409: write conflict'),
  p: () => error('412 Precondition Failed'),
  '?': () => ({ type: 'info', error: { code: 'timeout' } }),
  '>': () => ({ type: 'info', error: { code: 'timeout' }, node: 'b' }),
  '~': () => ({ type: 'fail', error: { code: 'cas-mismatch' } }),
  '*': (index) => error(`no user ${'X'.repeat(index)}`),
};

export const nodes = ['a', 'b'];

export const plan = {
  nodes,
  faults: faultBands(['kill']),
  environment: 'sim',
  concurrency: 2,
  progressCalls: ['buy'],
  lapCalls: ['buy'],
  additions: ['laps'] as const,
};

export const exit: RecordedExit = {
  node: 'a',
  code: 1,
  signal: null,
  lastWords: '',
  stage: 'operations',
  at: 20,
};

export const nemesis = (f: string, value?: string) =>
  (['invoke', 'info'] as const).map(
    (type) => ({ process: 'nemesis', f, type, value: value ?? null }) as const,
  );

/** A lap has a word for each node, with the outcomes of its 24 calls. The part after a `|` repeats. */
export function lap(words: string, offset: number) {
  return Array.from({ length: 24 }, (_, turn) =>
    words.split(' ').flatMap((word, client, all) => {
      const [first = '', rest = ''] = word.includes('|') ? word.split('|') : ['', word];
      const sign = first[turn] ?? rest[(turn - first.length) % rest.length] ?? '';
      const call = {
        process: client + Math.max(2, all.length) * (offset + turn),
        f: 'buy',
        node: 'abc'[client] ?? '',
      };
      return [
        { ...call, type: 'invoke' as const },
        { ...call, type: 'ok' as const, ...outcomes[sign]?.(offset + turn) },
      ];
    }),
  ).flat();
}

const kill = nemesis('kill').map((op) => ({ ...op, value: { status: 'applied', evidence: {} } }));

export interface More extends Partial<RecordedFacts> {
  /** What happens between the warm-up and the heal. By default, a kill. */
  readonly main?: readonly Omit<Op, 'index' | 'time'>[];
  /** The calls between the heal and the laps. */
  readonly healed?: ReturnType<typeof lap>;
  readonly laps?: number;
  /** The laps follow the quiet time. */
  readonly isLate?: boolean;
  readonly gone?: readonly string[];
  readonly plan?: Partial<JudgedPlan>;
  readonly nanosPerEvent?: number;
}

/** All of its closing laps began after the recovery timeout, and both nodes are up at its end. */
export function runOf(opening: string, closing: string, more: More = {}): JudgedRun {
  const { main = kill, healed = [], laps = 10, gone = [], nanosPerEvent = 1 } = more;
  const ops: Omit<Op, 'index' | 'time'>[] = [
    ...lap(opening, 0),
    ...nemesis('phase', 'main'),
    ...main,
    ...nemesis('await-leader'),
    ...healed,
    ...(more.isLate ? nemesis('phase', 'recheck') : []),
  ];
  const wait = { process: 'nemesis', f: 'await-recovery' } as const;
  for (let i = 1; i <= laps; i++) {
    // What does not repeat comes only in the first lap.
    ops.push(
      { ...wait, type: 'invoke', value: 'lap' },
      ...lap(i === 1 ? closing : closing.replaceAll(/\S*\|/g, ''), 48 + 24 * i),
    );
    const evidence = i < laps ? {} : { to: ops.length, gone, sampledLaps: laps, timeoutMs: 60_000 };
    ops.push({ ...wait, type: 'info', value: { status: 'skipped', evidence } });
  }
  const history = History.of(ops.map((op, i) => ({ ...op, time: i * nanosPerEvent })));
  const nodeReturns = nodes.map(
    (node) => ({ node, role: 'node', state: 'back', detail: 'it is running' }) as const,
  );
  return judgedRun({ ...plan, ...more.plan }, history, { exits: [], nodeReturns, ...more }, false);
}

/** Each node with its error, once. */
export function named(lost: readonly Loss[]): string {
  const names = lost.map(({ example }) => `${example.node}: ${errorOf(example).replace(/ X+$/, '')}`);
  return [...new Set(names)].sort().join(', ');
}
