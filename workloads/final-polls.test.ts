import { expect, it } from 'vitest';
import type { Op, Outcome } from '../checkers/history/operation.ts';
import { pipe } from '../harness/generator/generator.ts';
import { informed } from '../harness/generator/order.ts';
import { simulate } from '../harness/generator/simulate.ts';
import { sequence } from '../harness/generator/sources.ts';
import { onClients } from '../harness/generator/threads.ts';
import { finalPolls } from './final-polls.ts';

/** Sends one record, which `poll` may deliver. Returns the completions of the final polls. */
function polls(poll: (invocation: Op) => Outcome, sent: Outcome = { type: 'ok', value: 0 }) {
  const generator = pipe(
    informed(sequence([{ f: 'send', key: 'l', value: 1 }]), finalPolls(['l'])),
    onClients,
  );
  const reply = (op: Op) => ({ afterNanos: 1e6, outcome: op.f === 'send' ? sent : poll(op) });
  const ops = simulate(generator, { reply, maxTimeMs: 20_000 });
  return ops.filter(({ f, type }) => f === 'poll' && type !== 'invoke');
}

const deliveredAt =
  (seconds: number) =>
  ({ time, value }: Op): Outcome => ({
    type: 'ok',
    value: time >= seconds * 1e9 && value === 0 ? [[0, 1]] : [],
  });

const secondsOf = (ops: readonly Op[]) => Math.floor((ops.at(-1)?.time ?? 0) / 1e9);

it('every client reads to the end of a log that is up to date', () => {
  expect(polls(deliveredAt(0)).map(({ value }) => value)).toEqual([[[0, 1]], [[0, 1]], [], []]);
});

it('clients wait for a late record', () => {
  expect(secondsOf(polls(deliveredAt(5)))).toBe(5);
});

it('clients do not wait for a record that was not acknowledged', () => {
  expect(polls(deliveredAt(5), { type: 'info' })).toHaveLength(2);
});

it('a node that refuses all polls does not hold up the test once another has delivered', () => {
  const refused: Outcome = { type: 'fail', error: { code: 'refused' } };
  expect(secondsOf(polls((op) => (op.process === 0 ? refused : deliveredAt(3)(op))))).toBe(3);
});
