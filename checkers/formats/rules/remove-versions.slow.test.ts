// Registers in the form of Jepsen's test of etcd, with [version value] throughout, compared with a brute-force check of that
// form.

import { describe, expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import type { Operation, Result } from '../../history/operation.ts';
import { type Json, sameValue } from '../../json.ts';
import { check } from '../../linearizability/check.ts';
import { everyOrder } from '../../linearizability/testing/brute-force.fixture.ts';
import { Dice, randomModelHistory } from '../../linearizability/testing/random-model-history.fixture.ts';
import { simulatedObjects } from '../../linearizability/testing/simulated-objects.fixture.ts';
import { illegal, legal, type Model } from '../../model.ts';
import { versionedRegister } from '../../objects/register/versioned-register-model.ts';
import { HistoryFileError, parseHistory, type ReadOptions } from '../read-history-file.ts';

const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 310_000_000);
const histories = process.env['FAULTLINE_LONG'] === '1' ? 100_000 : 200;

type Pair = readonly [Json, Json];

/** The model of this form: reported versions and read values must match the current state. */
const recorded: Model<Pair> = {
  ...(versionedRegister() as unknown as Model<Pair>),
  init: () => [0, null],
  step(state, call, result) {
    const [version, value] = state;
    const [, asked] = call.value as Pair;
    const told = (result?.value ?? [null, null]) as Pair;
    if (call.f === 'read') {
      const saw = told[1] === null ? [0, null] : told;
      return result === undefined || sameValue(saw, state) ? legal(state) : illegal(() => 'it read another');
    }
    const made = (version as number) + 1;
    if (told[0] !== null && told[0] !== made) return illegal(() => 'it made another version');
    if (call.f === 'write') return legal([made, asked]);
    const [from, to] = asked as Pair;
    if (sameValue(value, from)) return legal([made, to]);
    return result === undefined ? legal(state) : illegal(() => 'it did not match');
  },
};

/** The call and the result in this form. Failed cas calls have no result. */
function inPairs(operation: Operation, dice: Dice): Operation {
  const { call, result } = operation;
  const value = [null, call.f === 'read' ? null : (call.value as Json)];
  const told = result === undefined ? undefined : { result: toldInPairs(call.value, result, dice) };
  return { ...operation, call: { ...call, value }, ...told };
}

function toldInPairs(asked: Json | undefined, result: Result, dice: Dice): Result {
  if (result.mismatch === true) return result;
  const version = (result.value as Pair | undefined)?.[0] ?? null;
  if (asked !== undefined) return { value: [version, asked] };
  return { value: result.value ?? (dice.chance(0.5) ? [0, null] : [null, null]) };
}

type Line = (type: string, operation: Operation, value: Json) => string;

const edn = (json: Json): string =>
  Array.isArray(json) ? `[${json.map(edn).join(' ')}]` : json === null ? 'nil' : JSON.stringify(json);

const lines: readonly (readonly [name: string, line: Line])[] = [
  [
    'EDN',
    (type, { process, call: { f } }, value) =>
      `{:type :${type} :process ${process} :f :${f} :value ${edn(value)}}`,
  ],
  [
    'EDN with keys',
    (type, { process, call: { f } }, value) =>
      `{:type :${type} :process ${process} :f :${f} :value [7 ${edn(value)}]}`,
  ],
  [
    'JSON lines',
    (type, { process, call: { f } }, value) =>
      JSON.stringify({ type, process, f, ...(f === 'read' && type === 'invoke' ? {} : { value }) }),
  ],
];

function textOf(operations: readonly Operation[], line: Line): string {
  const events = operations.flatMap((operation): [number, string][] => {
    const { call, result, invokedAt, completedAt } = operation;
    const asked = call.value as Json;
    const invoked: [number, string] = [invokedAt, line('invoke', operation, asked)];
    if (result === undefined) return [invoked];
    const isRefused = result.mismatch === true;
    return [
      invoked,
      [completedAt, line(isRefused ? 'fail' : 'ok', operation, isRefused ? asked : (result.value as Json))],
    ];
  });
  return `${events
    .sort(([a], [b]) => a - b)
    .map(([, text]) => text)
    .join('\n')}\n`;
}

const checked = async (text: string, options: ReadOptions): Promise<string> => {
  const { history } = parseHistory(text, 'h', options);
  return (await check(history, versionedRegister(), budget({}), { threads: 0 })).validity;
};

describe.each(lines)('values with versions in %s', (_, line) => {
  it('get the same verdict as by brute force on the original form', { timeout: 3_600_000 }, async () => {
    const seen = { valid: 0, invalid: 0, either: 0 };
    for (let seed = firstSeed; seed < firstSeed + histories; seed++) {
      const dice = new Dice(seed);
      const object = simulatedObjects['versioned-register']?.(dice);
      if (object === undefined) throw new Error('there is no such object');
      const shape = {
        operations: 2 + dice.below(6),
        processes: 3,
        crashed: 0.15,
        wrong: 0.1 * dice.below(3),
      };
      const operations = randomModelHistory(object, dice, shape).map((operation) => inPairs(operation, dice));
      const happened = operations.filter(({ result }) => result?.mismatch !== true);
      if (happened.every(({ result }) => result === undefined)) continue;
      const due = everyOrder(recorded, happened).linearizable ? 'valid' : 'invalid';
      const text = textOf(operations, line);
      seen[due]++;
      expect(
        await checked(text, { versioned: true, keyed: line === lines[1]?.[1] }),
        `seed ${seed}\n${text}`,
      ).toBe(due);
      try {
        expect(await checked(text, { versioned: 'detect' }), `seed ${seed}, as it looks\n${text}`).toBe(due);
      } catch (error) {
        if (!(error instanceof HistoryFileError)) throw error;
        expect(error.message, `seed ${seed}\n${text}`).toMatch(/pass --(?:versioned|keyed) or --no-/u);
        seen.either++;
      }
    }
    expect(seen.valid).toBeGreaterThan(histories / 4);
    expect(seen.invalid).toBeGreaterThan(histories / 20);
    expect(seen.either).toBeLessThan(histories / 4);
  });
});

const call = (f: string, value: Json | undefined, told: Json | undefined, type = 'ok'): string =>
  `${JSON.stringify({ type: 'invoke', process: 0, f, value })}\n${JSON.stringify({ type, process: 0, f, value: told })}\n`;
const read = (text: string, options: ReadOptions = { versioned: 'detect' }) =>
  parseHistory(text, 'h', options);
const complaint = (text: string): string => {
  try {
    read(text);
    return 'none';
  } catch (error) {
    if (error instanceof HistoryFileError) return error.message;
    throw error;
  }
};

describe('the detection of versions', () => {
  it('adds a note with the reason, and changes nothing unless requested', () => {
    const text = call('write', [null, 1], [1, 1]) + call('cas', [null, [1, 2]], [2, [1, 2]]);
    const { history, notes } = read(text);
    expect([...history].map(({ value }) => value)).toEqual([1, [1, 1], [1, 2], [2, [1, 2]]]);
    expect(notes.at(-1)).toBe(
      'operation 0 is a write of [null,1] that returned [1,1], so all values are treated as [version value] pairs; pass --no-versioned if they are not',
    );
    for (const options of [{}, { versioned: false }]) {
      expect([...read(text, options).history][0]?.value).toEqual([null, 1]);
    }
  });

  it('accepts every form of a read before the first write', async () => {
    for (const nothing of [[0, null], [null, null], undefined]) {
      const text = call('read', undefined, nothing) + call('write', 7, [1, 7]);
      expect(await checked(text, { versioned: 'detect' })).toBe('valid');
      expect(await checked(text + call('read', undefined, nothing), { versioned: 'detect' })).toBe('invalid');
    }
  });

  it('leaves written lists unchanged', () => {
    const lists = [
      call('write', [null, 1], [1, [null, 1]]) + call('read', undefined, [1, [null, 1]]),
      call('write', [null, 1], [null, 1]) + call('write', 3, [2, 3]),
      call('write', 7, [1, 7]) + call('cas', [null, [7, 8]], [2, [7, 8]]),
    ];
    for (const text of lists) expect([...read(text).history]).toEqual([...read(text, {}).history]);
  });

  it('rejects ambiguous values', () => {
    expect(complaint(call('cas', [null, [7, 8]], [5, [7, 8]]))).toBe(
      'h: operation 0 is a cas: its value [null,[7,8]] could be a [version value] pair or a list; pass --versioned or --no-versioned',
    );
    expect(complaint(call('write', ['k', [null, 7]], ['k', [4, 7]]))).toContain(
      'its value ["k",[null,7]] could be a [key [version value]] pair; pass --keyed or --no-keyed',
    );
    expect(complaint(call('write', [null, 7], [4, 7]) + call('write', 8, [5, 8]))).toContain(
      'operation 2 is a write: its value is 8, but operation 0 is a write of [null,7] that returned [4,7]',
    );
  });

  it.each([
    ['a read that knows half', call('read', undefined, [3, null]), 'it saw [3,null]'],
    ['a read without a version', call('read', undefined, [null, 3]), 'it saw [null,3]'],
    [
      'a write that is told another value',
      call('write', [null, 7], [3, 8]),
      'it returned [3,8] for [null,7]',
    ],
  ])('rejects %s', (_, text, message) => {
    expect(complaint(call('write', [null, 1], [1, 1]) + text)).toContain(message);
  });
});
