import { expect, it } from 'vitest';
import { type CountedCall, tallyOf } from '../../facts/tally.ts';
import { tooFewCalls, withoutControl } from '../excuses/end-excuses.ts';
import type { EndFailure, JudgedRun } from '../excuses/excuse.ts';
import { warmUpOf } from '../laps/lap-series.ts';
import { risesOf } from '../laps/rises.ts';
import { isNewError } from './control-evidence.ts';

/** Each call is a node, a function and perhaps an error. */
function callsOf(text: string): readonly CountedCall[] {
  return text.split(', ').map((each) => {
    const [node = '', call = '', error] = each.split(' ');
    return { node, call, error, client: 0 };
  });
}

it.each([
  ["in a running node's first write", 'a get, b put, a put busy, a put', false],
  ['before its node answered', 'b put, a put busy, a put', true],
  ['before any write succeeded', 'a get, a put busy, a put, b put', true],
  ['from a standby', 'a get, b put, a put busy', true],
])('whether an error is new if the warm-up had it only %s', (_, warmUp, isNew) => {
  const laps = [tallyOf(callsOf('b put, b put busy'))];
  const rises = risesOf({ ...warmUpOf(callsOf(warmUp)), lead: [], laps, sampledLaps: 1 });
  expect(rises).toHaveLength(1);
  expect(isNewError({ rises: rises.map((rise) => ({ ...rise, isProven: false })) }, undefined)).toBe(isNew);
});

it('leaves a doubt about a known error to a control run that did not reach its end', () => {
  const laps = [tallyOf(callsOf('b put, b put busy'))];
  const warmUp = warmUpOf(callsOf('a get, b put, a put busy, a put'));
  const failure = {
    kind: 'errors',
    signature: '',
    rises: risesOf({ ...warmUp, lead: [], laps, sampledLaps: 1 }),
  };
  const excuseWith = (control: object | undefined) =>
    [tooFewCalls, withoutControl].find((each) =>
      each.endFailure(failure as EndFailure, { control, plan: {} } as JudgedRun),
    );
  expect(excuseWith(undefined)).toBe(tooFewCalls);
  expect(excuseWith({ failures: [], errorShares: {}, isPartial: true })).toBe(withoutControl);
});
