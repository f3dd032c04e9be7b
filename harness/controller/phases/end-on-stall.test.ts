import { expect, it } from 'vitest';
import type { Op } from '../../../checkers/history/operation.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { Context, OpGenerator } from '../../generator/generator.ts';
import { repeat } from '../../generator/sources.ts';
import { endingIfSilent, recoveringOnStall } from './end-on-stall.ts';

const at = (ms: number): Context => ({
  time: ms * nanosPerMs,
  threads: ['nemesis'],
  free: ['nemesis'],
  processOf: () => 'nemesis',
  threadOf: () => 'nemesis',
});
/** As in the simulator, an event's time is a little later than the tick that generators see. */
const event = (members: Partial<Op>) => ({ process: 'nemesis', time: 700, index: 0, ...members }) as Op;
const fault = (f: string) => event({ type: 'info', f });
const phase = (value: string) => event({ type: 'invoke', f: 'phase', value });
const answer = (f: string) => event({ type: 'ok', f, process: 0, value: 1 });
const lap = (status: string) => event({ type: 'info', f: 'await-recovery', value: { status } });

function nextAfter(generator: OpGenerator, events: readonly Op[], ms: number): string {
  const updated = events.reduce((each, op) => each.update(at(op.process === 0 ? 1 : 0), op), generator);
  const next = updated.next(at(ms));
  return next.kind === 'op' ? next.op.call.f : next.kind;
}

const healed = [phase('main'), fault('kill'), fault('start')];

it.each([
  ['no fault is active', healed, 9_000, 'recover'],
  ['it may still recover', healed, 5_000, 'pending'],
  ['only a read has succeeded', [...healed, answer('read')], 9_000, 'recover'],
  ['the wait has time left', healed, 4_999, 'script'],
  ['a fault is active', [phase('main'), fault('kill')], 5_000, 'script'],
  ['a write has succeeded', [...healed, answer('write')], 5_000, 'script'],
  ['the faults have not begun', [phase('warm-up')], 5_000, 'script'],
  ['the recovery has begun', [...healed, phase('recovery')], 5_000, 'script'],
])('goes to recovery only if the store is stalled: %s', (_, events, ms, expected) => {
  const options = {
    bands: [{ from: ['kill'], to: ['start'] }],
    writes: ['write'],
    timeoutMs: 5_000,
    recoveryTimeoutMs: 9_000,
  };
  const script = recoveringOnStall(options, repeat({ f: 'recover' }))(repeat({ f: 'script' }));
  expect(nextAfter(script, events, ms)).toBe(expected);
});

it.each([
  ['nothing has answered', [answer('read'), phase('recovery'), lap('failed')], 'exhausted'],
  ['reads still succeed', [phase('recovery'), answer('read'), lap('failed')], 'read'],
  ['a crash has ended the laps', [phase('recovery'), lap('skipped')], 'read'],
])('leaves out the final reads only of a store that is down: %s', (_, events, expected) => {
  expect(nextAfter(endingIfSilent(repeat({ f: 'read' })), [...events, phase('final')], 1)).toBe(expected);
});
