import { expect, it } from 'vitest';
import { type ExcusedEvent, type LoggedException, leadingException } from '../../checkers/excused-event.ts';
import { fewEvents } from './excused-events.ts';

const event = (sentence: string, count: number, kind?: LoggedException['kind']): ExcusedEvent => ({
  excuse: 'any',
  signature: sentence,
  sentence,
  reason: 'it may',
  count,
  ...(kind && { exception: { node: 'app', message: sentence, kind, frames: [] } }),
});

it('shows a programming error first, then the rarest events, and counts the rest', () => {
  const exits = [9, 3, 7, 1, 5].map((count) => event(`exit ${count}`, count));
  const { shown, rest } = fewEvents([event('refused', 1, 'outage'), ...exits, event('KeyError', 100, 'bug')]);
  expect(shown.map(({ sentence }) => sentence)).toEqual(['KeyError', 'exit 1', 'exit 3', 'exit 5', 'exit 7']);
  expect(rest).toEqual(['2 more excused events in the report.']);
});

it('a violation names a logged exception, unless that is an outage error', () => {
  const others = [event('refused', 1, 'outage'), event('exit', 1)];
  expect(leadingException(others)).toBeUndefined();
  expect(leadingException([...others, event('ValueError', 1, 'error'), event('KeyError', 9, 'bug')])).toBe(
    'after a fault, KeyError (9 times, counting any replicas)',
  );
});
