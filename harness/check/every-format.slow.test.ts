// A correct or mutated history gets its own verdict or unknown in every format, and never the opposite. Its own verdict comes from
// trying every order on the specifications here.

import { expect, it } from 'vitest';
import { type Json, sameValue } from '../../checkers/json.ts';
import { randomNumbers } from '../../checkers/random-numbers.ts';
import { formats, type Recorded } from './every-format.fixture.ts';
import { checkText, temporaryFile } from './recorded-file.fixture.ts';

type State = readonly number[];

/** An object whose state is the list of values that were written and not removed. */
interface Specification {
  readonly flags: string;
  readonly write: string;
  readonly query: string;
  readonly answer: (state: State) => Json | undefined;
  readonly remove?: (state: State) => State;
}

const last = (state: State) => state.at(-1);
const all = (state: State) => (state.length === 0 ? undefined : state);
const fifo = { answer: (state: State) => state[0], remove: (state: State) => state.slice(1) };
const objects: readonly Specification[] = [
  { flags: '', write: 'write', query: 'read', answer: last },
  { flags: '--model kv', write: 'put', query: 'get', answer: last },
  { flags: '--model queue', write: 'enqueue', query: 'dequeue', ...fifo },
  {
    flags: '--model stack',
    write: 'push',
    query: 'pop',
    answer: last,
    remove: (state) => state.slice(0, -1),
  },
  { flags: '--model list', write: 'append', query: 'read', answer: all },
  {
    flags: '--model set',
    write: 'add',
    query: 'read',
    answer: (state) => all(state)?.toSorted((a, b) => a - b),
  },
  {
    flags: '--model counter',
    write: 'add',
    query: 'read',
    answer: (state) => all(state)?.reduce((a, b) => a + b),
  },
];

function after({ remove }: Specification, state: State, { argument, type }: Recorded): State {
  if (type === 'fail') return state;
  return argument === undefined ? (remove?.(state) ?? state) : [...state, argument as number];
}

function isLinearizable(object: Specification, left: readonly Recorded[], state: State = []): boolean {
  const isNext = (op: Recorded): boolean =>
    left.every(({ end, type }) => type === 'info' || end > op.start) &&
    (op.f === object.write || sameValue(op.result, object.answer(state))) &&
    isLinearizable(
      object,
      left.filter((other) => other !== op),
      after(object, state, op),
    );
  return left.length === 0 || left.some(isNext);
}

/** With `isMutated`, some queries see an earlier state. */
function drawOperations(object: Specification, random: () => number, isMutated: boolean): Recorded[] {
  const below = (count: number): number => Math.floor(random() * count);
  const states: State[] = [[]];
  return Array.from({ length: 9 }, (_, n) => {
    const seen = states[isMutated && below(2) === 0 ? below(n) : n] as State;
    const isWrite = n === 1 || (n < 8 && below(2) === 0);
    const call = isWrite
      ? { f: object.write, argument: n + 2 }
      : { f: object.query, result: object.answer(seen) };
    const type = isWrite && n !== 1 ? ((['fail', 'info'] as const)[below(6)] ?? 'ok') : 'ok';
    const op: Recorded = { ...call, type, process: n, start: 10 * n + 1, end: 10 * (n + below(2)) + 5 };
    states.push(after(object, states[n] as State, op));
    return op;
  });
}

/** A client that throws if it finds nothing, and acknowledges a write that had no effect with a count. */
function ambiguously(op: Recorded): Recorded {
  if (op.type === 'fail' && op.f !== 'put') return { ...op, type: 'ok', result: { modifiedCount: 0 } };
  return (op.argument ?? op.result) === undefined ? { ...op, type: 'fail', error: 'no rows' } : op;
}

const seeds = process.env['FAULTLINE_LONG'] === '1' ? 700 : 28;

it.for(Object.entries(formats))('in %s', { timeout: 600_000 }, async ([, { write, map }], { annotate }) => {
  const mapFlag = map === undefined ? '' : `--map ${await temporaryFile('map.mjs', `export default ${map}`)}`;
  let [invalid, unknown] = [0, 0];
  for (let seed = 1; seed <= seeds; seed++) {
    const object = objects[seed % objects.length] as Specification;
    const operations = drawOperations(object, randomNumbers(seed), seed % 2 === 0);
    const expected = isLinearizable(object, operations) ? 'VALID' : 'INVALID';
    const flags = `${object.flags} ${mapFlag} --threads 0`;
    expect(await checkText(write(operations), flags), `seed ${seed}`).toMatch(new RegExp(`^${expected}`));
    const verdict = await checkText(write(operations.map(ambiguously)), flags);
    expect(verdict, `seed ${seed}`).toMatch(new RegExp(`^${expected}|^UNKNOWN[^]*--assume`));
    invalid += Number(expected === 'INVALID');
    unknown += Number(verdict.startsWith('UNKNOWN'));
  }
  await annotate(`${seeds} histories, ${invalid} invalid; unknown if recorded ambiguously: ${unknown}`);
  expect(invalid).toBeGreaterThan(seeds / 6);
  expect(unknown).toBeLessThan(seeds / 2);
});

it.for(Object.entries(formats))(
  'writes that no call observes are never valid in %s',
  async ([, { write, map }]) => {
    const mapFlag =
      map === undefined ? '' : `--map ${await temporaryFile('map.mjs', `export default ${map}`)}`;
    for (let seed = 1; seed <= seeds / 2; seed++) {
      const object = objects[seed % objects.length] as Specification;
      const random = randomNumbers(seed);
      // Queries succeed only until the first write. Later ones time out, or are left out.
      const operations = drawOperations(object, random, false).flatMap((op, n): Recorded[] => {
        if (op.f === object.write || n === 0) return [op];
        return random() < 0.5 ? [] : [{ ...op, type: 'info', result: undefined }];
      });
      const flags = `${object.flags} ${mapFlag} --threads 0`;
      expect(await checkText(write(operations), flags), `seed ${seed}`).toMatch(/^UNKNOWN: nothing to check/);
    }
  },
);

it('in sessions of transactions', async () => {
  for (let seed = 1; seed <= seeds; seed++) {
    const random = randomNumbers(seed);
    const isMutated = seed % 2 === 0;
    // Each transaction replaces the value of the one before it. In a lost update, two replace the same value.
    const stale = isMutated ? 2 + Math.floor(random() * 5) : -1;
    const lines = [1, 2, 3, 4, 5, 6].map((t) => {
      const session = Math.floor(random() * 3);
      return `r(1,${t - (t === stale ? 2 : 1)},${session},${t})\nw(1,${t},${session},${t})\n`;
    });
    expect(await checkText(lines.join('')), `seed ${seed}`).toMatch(isMutated ? /^INVALID/ : /^VALID/);
  }
});
