import { expect, it } from 'vitest';
import {
  type ExcusedEvent,
  type LoggedException,
  leadingException,
} from '../../../checkers/excused-event.ts';
import { excusedCount, excusedWarnings, listedEvents } from './excused-events.ts';

const event = (sentence: string, count: number, kind?: LoggedException['kind']): ExcusedEvent => ({
  status: 'excused',
  level: kind === 'bug' ? 'warning' : 'detail',
  excuse: kind ? 'logged-exception' : 'disk-error',
  signature: sentence,
  sentence,
  reason: 'it may',
  count,
  ...(kind && { exception: { node: 'app', message: sentence, kind, frames: [] } }),
});

it('lists a programming error first and then the rarest events, and warns only of the error', () => {
  const exits = [9, 3, 7, 1, 5].map((count) => event(`exit ${count}`, count));
  const events = [event('refused', 1, 'outage'), ...exits, event('KeyError', 100, 'bug')];
  expect(
    listedEvents(events)
      .map(({ sentence }) => sentence)
      .join(),
  ).toBe('KeyError,exit 1,exit 3,exit 5,exit 7,exit 9,refused');
  expect(excusedWarnings(events)).toEqual([expect.stringMatching(/^KeyError/)]);
  expect(excusedCount(events)).toEqual(['Excused: 6 events, listed in the report.']);
});

it('a violation names a logged exception, unless that is an outage error', () => {
  const others = [event('refused', 1, 'outage'), event('exit', 1)];
  expect(leadingException(others)).toBeUndefined();
  expect(leadingException([...others, event('ValueError', 1, 'error'), event('KeyError', 9, 'bug')])).toBe(
    'after a fault, KeyError (9 times, counting any replicas)',
  );
});
