import { describe, expect, it } from 'vitest';
import { type CountedCall, tallyOf } from '../../facts/tally.ts';
import { formatBackground, parseBackground } from './background-errors.ts';
import { warmUpOf } from './lap-series.ts';
import { doubtsOf, weighLaps } from './weigh-laps.ts';

/** The last `errors` of these calls fail. */
function callsOf(errors: number, calls: number, error = 'timeout', node = 'a'): readonly CountedCall[] {
  return Array.from({ length: calls }, (_, i) => ({
    node,
    call: 'write',
    client: 0,
    error: i < calls - errors ? undefined : error,
  }));
}

/** After two such laps. The background takes the way of the flag. */
function weigh(
  warmUp: readonly CountedCall[],
  lap: readonly CountedCall[],
  background: readonly CountedCall[],
) {
  const series = { ...warmUpOf(warmUp), lead: [], laps: [tallyOf(lap), tallyOf(lap)], sampledLaps: 0 };
  const text = formatBackground(tallyOf(background));
  const doubts = doubtsOf(series, text === undefined ? undefined : parseBackground(text));
  return weighLaps([doubts], {
    sampledLaps: 0,
    samplesErrors: true,
    isDisturbed: true,
    keepsCrashing: false,
  });
}

describe('after a warm-up without errors', () => {
  const clean = callsOf(0, 72);

  it.each([
    ['pass if the background has as many', callsOf(3, 72), callsOf(20, 600), true],
    ['are in doubt without a background', callsOf(3, 72), [], false],
    ['are in doubt if the background has far fewer', callsOf(3, 72), callsOf(3, 600), false],
    ['are in doubt if it has only another error', callsOf(3, 72), callsOf(20, 600, 'busy'), false],
    ['are in doubt if it has the error only once', callsOf(3, 72), callsOf(1, 20), false],
  ])('laps with a few %s', (_, lap, background, hasPassed) => {
    expect(weigh(clean, lap, background)).toMatchObject({ hasPassed, isInDoubt: !hasPassed });
  });

  it.each([
    ['half of the calls fail', callsOf(36, 72)],
    ['a node is silent', [...callsOf(0, 36), ...callsOf(36, 36, 'timeout', 'b')]],
  ])('a rare background error neither excuses nor puts in doubt that %s', (_, lap) => {
    const warmUp = [...clean, ...callsOf(0, 72, 'timeout', 'b')];
    expect(weigh(warmUp, lap, callsOf(20, 600))).toMatchObject({ hasPassed: false, isInDoubt: false });
  });
});

it("does not hold a background with fewer errors against laps that match the run's own warm-up", () => {
  expect(weigh(callsOf(15, 72), callsOf(15, 72), callsOf(2, 2_000)).hasPassed).toBe(true);
});

it.each(['', '[1]', '{"write":3}', '{"write":{"calls":2,"errors":{"timeout":3}}}'])('rejects %j', (text) => {
  expect(parseBackground(text)).toBeUndefined();
});
