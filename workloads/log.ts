// Sends records to logs and polls them, each client from where its last poll ended, and again from the beginning at the end. Where the
// system has committed offsets, clients commit what they have polled.

import type { Call } from '../checkers/history/operation.ts';
import type { OpGenerator } from '../harness/generator/generator.ts';
import { mix } from '../harness/generator/parallel.ts';
import { fromFunction, fromState } from '../harness/generator/sources.ts';
import { eachThread } from '../harness/generator/threads.ts';
import { finalPolls, lastOffset } from './final-polls.ts';
import type { WorkloadParts, WorkloadSize } from './registry.ts';

const logs = ['l1', 'l2', 'l3'];
/** A client also reads the committed offset after every this many records. */
const readEvery = 8;

export function logWorkload({ stream, calls = [] }: WorkloadSize): WorkloadParts {
  const commits = calls.includes('commit') && calls.includes('committed');
  return {
    calls: ['send', 'poll', ...(commits ? ['commit', 'committed'] : [])],
    reads: ['poll', 'committed'],
    answers: ['send', 'poll'],
    generator: mix(
      stream,
      ...logs.flatMap((key) => [
        fromFunction((n) => ({ f: 'send', key, value: n + 1 })),
        eachThread(polls(key, commits)),
      ]),
    ),
    finalGenerator: finalPolls(logs),
    finalSeesAll: true,
    checker: { checker: 'log' },
    required: ['send', 'poll'],
    progressCalls: ['send'],
  };
}

interface Position {
  readonly offset: number;
  /** What comes before the next poll. */
  readonly due?: Call;
}

/** For one thread. */
function polls(key: string, commits: boolean): OpGenerator {
  return fromState<Position>(
    { offset: 0 },
    {
      next(position) {
        const { offset, due } = position;
        if (due !== undefined) return { call: due, after: { offset } };
        return { call: { f: 'poll', key, value: offset } };
      },
      update(position, { type, f, key: used, value }) {
        const { offset } = position;
        if (type !== 'ok' || used !== key) return position;
        if (f === 'commit' && offset % readEvery === 0) return { offset, due: { f: 'committed', key } };
        const last = f === 'poll' ? lastOffset(value) : undefined;
        if (last === undefined) return position;
        return { offset: last + 1, ...(commits && { due: { f: 'commit', key, value: last } }) };
      },
    },
  );
}
