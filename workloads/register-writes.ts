// Generates the changes of one key: writes and compare-and-sets in the ratio 1 : 2, as in Jepsen. With unique values, a cas
// can succeed only if it expects a value that was written, so the generator remembers the last value in a reply. With small
// values it guesses.

import type { Op } from '../checkers/history/operation.ts';
import type { Json } from '../checkers/json.ts';
import type { ValueMode } from '../harness/api/workload.ts';
import type { Stream } from '../harness/core/random.ts';
import type { OpGenerator } from '../harness/generator/generator.ts';
import { fromState } from '../harness/generator/sources.ts';

export type { ValueMode } from '../harness/api/workload.ts';

/** Small values are 0 to 4: few enough that a guessed cas often succeeds. */
const SMALL = 5;
const CAS_SHARE = 2 / 3;

interface State {
  /** Operations planned so far; with unique values also the last value written. */
  readonly planned: number;
  /** The value in the last reply to any writer of this key. */
  readonly known?: Json;
}

/** Without `hasCas` it generates only writes. */
export function registerWrites(mode: ValueMode, stream: Stream, hasCas = true): OpGenerator {
  const isUnique = mode === 'unique';
  return fromState<State>(
    { planned: 0 },
    {
      next(state) {
        const planned = state.planned + 1;
        const draws = state.planned * 3;
        const value = isUnique ? planned : stream.integer(draws, SMALL);
        const expected = isUnique ? state.known : stream.integer(draws + 1, SMALL);
        const isWrite = !hasCas || expected === undefined || stream.draw(draws + 2) >= CAS_SHARE;
        const call = isWrite ? { f: 'write', value } : { f: 'cas', value: [expected, value] };
        return { call, after: { ...state, planned } };
      },
      update(state, event) {
        const known = valueAfter(event);
        return known === undefined ? state : { ...state, known };
      },
    },
  );
}

/** The value of the key according to a completion; undefined if the completion does not contain it. */
function valueAfter({ type, f, value, found }: Op): Json | undefined {
  if (type === 'fail') return found?.value;
  if (type !== 'ok') return undefined;
  if (f === 'write') return value;
  return f === 'cas' && Array.isArray(value) ? (value[1] as Json) : undefined;
}

/** A value for the n-th of many keys, each of which is written once. */
export function nthValue(mode: ValueMode, n: number): number {
  return mode === 'unique' ? n : n % SMALL;
}
