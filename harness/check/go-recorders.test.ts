// What Go programs write for Porcupine. Each recorder below writes the same calls in its own way.

import { describe, expect, it } from 'vitest';
import { checkText, temporaryFile } from './recorded-file.fixture.ts';

interface Call {
  readonly client: number;
  readonly op: 'get' | 'put' | 'cas';
  /** The argument, or what a get returned. */
  readonly value: string;
  readonly expected?: string;
  readonly isRefused?: boolean;
  readonly timedOut?: boolean;
}
type Timed = Call & { readonly id: number; readonly start: number; readonly end: number };

/** The write of c times out, and takes effect after a later read. */
function calls(last: string, { hasCas = false } = {}): Timed[] {
  const cas: Call[] = [
    { client: 0, op: 'cas', expected: 'a', value: 'z', isRefused: true },
    { client: 0, op: 'cas', expected: 'b', value: 'd' },
    { client: 1, op: 'get', value: 'd' },
    { client: 0, op: 'put', value: 'b' },
  ];
  const all: Call[] = [
    { client: 1, op: 'get', value: '' },
    { client: 0, op: 'put', value: 'a' },
    { client: 1, op: 'get', value: 'a' },
    { client: 0, op: 'put', value: 'b' },
    ...(hasCas ? cas : []),
    { client: 2, op: 'put', value: 'c', timedOut: true },
    { client: 3, op: 'get', value: '', timedOut: true },
    { client: 1, op: 'get', value: 'b' },
    { client: 1, op: 'get', value: 'c' },
    { client: 1, op: 'get', value: last },
  ];
  return all.map((call, id) => ({ ...call, id, start: 100 * id + 100, end: 100 * id + 150 }));
}

const lines = (records: readonly object[]) => records.map((record) => `${JSON.stringify(record)}\n`).join('');
const omitEmpty = (record: object) => Object.fromEntries(Object.entries(record).filter(([, value]) => value));
const input = (call: Call) => (call.op === 'get' ? '' : call.value);
const output = (call: Call) => (call.op === 'get' ? call.value : '');
const times = ({ start, end }: Timed) => ({ call_ns: start, return_ns: end });
const flat = (call: Timed) => ({
  client: call.client,
  op: call.op,
  key: 'x',
  value: call.value,
  ...times(call),
});
const operations = (all: Timed[], op: (call: Call) => unknown) =>
  JSON.stringify(
    all.map((call) => ({
      ClientId: call.client,
      Input: { Op: op(call), Key: 'x', Value: input(call) },
      Call: call.start,
      Output: { Value: output(call) },
      Return: call.timedOut ? 'MAX' : call.end,
    })),
  ).replaceAll('"MAX"', '9223372036854775807');

const recorders: Record<string, (all: Timed[]) => string> = {
  "Porcupine's operations": (all) => operations(all, ({ op }) => op),
  "Porcupine's events": (all) =>
    JSON.stringify(
      all.flatMap((call) => [
        {
          ClientId: call.client,
          Kind: false,
          Value: { Op: call.op, Key: 'x', Value: input(call) },
          Id: call.id,
        },
        ...(call.timedOut
          ? []
          : [{ ClientId: call.client, Kind: true, Value: { Value: output(call) }, Id: call.id }]),
      ]),
    ),
  'events with times': (all) =>
    lines(
      all.flatMap((call) => [
        { type: 'invoke', client: call.client, op: call.op, key: 'x', value: input(call), ts_ns: call.start },
        { type: call.timedOut ? 'info' : 'ok', client: call.client, value: output(call), ts_ns: call.end },
      ]),
    ),
  'one column for outcomes and results': (all) =>
    `op_type,value,req_time,res_time,result\n${all
      .map((call) =>
        [
          call.op,
          input(call),
          call.start,
          call.timedOut ? '' : call.end,
          call.op === 'get' || call.timedOut ? output(call) : 'ok',
        ].join(),
      )
      .join('\n')}`,
  'kind and ret': (all) =>
    lines(
      all.map(({ client, op, value, start, end, timedOut }) => ({
        client,
        kind: op.toUpperCase(),
        value,
        call: start * 3e6 + 1e9,
        ret: timedOut ? 0 : end * 3e6 + 1e9,
      })),
    ),
  'an array in an object': (all) =>
    JSON.stringify(
      {
        version: 1,
        faults: [{ kind: 'kill', start: 5, end: 9 }],
        ops: all.map((call) => ({ ...flat(call), outcome: call.timedOut ? 'error' : 'ok' })),
      },
      undefined,
      2,
    ),
  'an array in an object on one line': (all) =>
    lines([{ run: { history: all.map((call) => ({ ...flat(call), err: call.timedOut ? {} : null })) } }]),
  'a result under an unknown name': (all) =>
    lines(
      all.map((call) =>
        omitEmpty({ ...flat(call), value: input(call), saw: output(call), pending: call.timedOut }),
      ),
    ),
  'an outcome under an unknown name': (all) =>
    lines(all.map((call) => ({ ...flat(call), st: call.timedOut ? 'info' : 'ok' }))),
  'a flag for completed calls': (all) =>
    lines(all.map((call) => ({ completed: !call.timedOut, ...flat(call) }))),
  'a failure that may have taken effect': (all) =>
    lines(
      all.map((call) => ({ ...flat(call), status: call.timedOut ? 'fail' : 'ok', uncertain: call.timedOut })),
    ),
  'a value in the input of reads, and a tagged result': (all) =>
    lines(
      all.map((call) => ({
        input: { op: call.op, key: 'x', value: input(call) || 'a' },
        result: call.timedOut
          ? { type: 'err' }
          : output(call)
            ? { type: 'value', value: call.value }
            : { type: 'nil' },
        existed: call.id === 1,
        ...times(call),
      })),
    ),
  'random client IDs and OK for no error': (all) =>
    lines(
      all.map((call) => ({
        input: { client_id: `ID${call.client}`, op: call.op, key: 'x', value: input(call) },
        output: { value: output(call), err: call.timedOut ? 'ErrMaybe' : 'OK' },
        ...times(call),
      })),
    ).replaceAll(/"ID(\d)"/g, '867466522308215355$1'),
};

const casRecorders: typeof recorders = {
  'input_val and output_val': (all) =>
    lines(
      all.map((call) =>
        omitEmpty({
          client_id: call.client + 1,
          kind: call.op,
          key: 'x',
          input_val: input(call),
          expected_val: call.expected,
          output_val: output(call),
          cas_applied: call.op === 'cas' && !call.isRefused,
          indeterminate: call.timedOut,
          ...times(call),
        }),
      ),
    ),
  'from and to': (all) =>
    lines(
      all.map((call) => ({
        process: call.client,
        kind: call.op,
        ...(call.op === 'put' && { value: call.value }),
        ...(call.op === 'get' && { observed: call.value }),
        ...(call.op === 'cas' && { from: call.expected, to: call.value, swapped: !call.isRefused }),
        outcome: call.timedOut ? 'unknown' : 'ok',
        ...times(call),
      })),
    ),
  'an ok for the request, and another in its output': (all) =>
    lines(
      all.map((call) => ({
        op: { kind: call.op, key: 'x', expect: call.expected, value: input(call) },
        ok: !call.timedOut,
        out: call.op === 'get' ? { value: call.value } : { ok: !call.isRefused },
        ...times(call),
      })),
    ),
  'an ok that writes do not set': (all) =>
    lines(
      all.map((call) => ({
        client: call.client,
        input: { kind: call.op, key: 'x', value: input(call), expected: call.expected ?? '' },
        output: {
          value: output(call),
          ok: call.op === 'cas' ? !call.isRefused : output(call) !== '',
          unknown: call.timedOut === true,
        },
        ...times(call),
      })),
    ),
};

describe.each([
  ...Object.entries(recorders).map(([name, write]) => [name, write, false] as const),
  ...Object.entries(casRecorders).map(([name, write]) => [name, write, true] as const),
])('a file with %s', (_, write, hasCas) => {
  it('is valid if the store is correct', async () => {
    expect(await checkText(write(calls('c', { hasCas })))).toMatch(/^VALID/);
  });

  it.each(['b', ''])('is invalid if the last read returns %j', async (last) => {
    expect(await checkText(write(calls(last, { hasCas })))).toMatch(/^INVALID/);
  });
});

describe('a field that may mark timeouts', () => {
  const marked = (last: string, mark: (timedOut: boolean) => object) =>
    lines(calls(last).map((call) => ({ ...flat(call), ...mark(call.timedOut === true) })));
  const marks: ((timedOut: boolean) => object)[] = [
    (timedOut) => ({ gave_up: timedOut }),
    (timedOut) => ({ heard_back: !timedOut }),
    (timedOut) => (timedOut ? { note: 'context deadline exceeded' } : {}),
    (timedOut) => ({ how: timedOut ? 'info' : 'acked' }),
    (timedOut) => ({ rpc_errno: timedOut ? 110 : 0 }),
  ];

  it.each(marks)('raises a question instead of a conviction (%#)', async (mark) => {
    expect(await checkText(marked('c', mark))).toMatch(/^UNKNOWN: the field .*fields-mark-timeouts/);
    expect(await checkText(marked('c', mark), '--assume fields-mark-timeouts')).toMatch(/^VALID/);
    expect(await checkText(marked('c', mark), '--assume fields-are-details')).toMatch(/^INVALID/);
    expect(await checkText(marked('a', mark))).toMatch(/^INVALID/);
  });

  it('is read in a table too', async () => {
    const table = (name: string) =>
      `client,op,value,call_ns,return_ns,${name}\n${calls('c')
        .map((call) =>
          [call.client, call.op, call.value, call.start, call.end, call.timedOut === true].join(),
        )
        .join('\n')}`;
    expect(await checkText(table('ambiguous'))).toMatch(/^VALID/);
    expect(await checkText(table('timeout'))).toMatch(/^VALID/);
    expect(await checkText(table('gave_up'))).toMatch(/^UNKNOWN/);
  });

  it('does not overrule an outcome of ok', async () => {
    expect(await checkText(marked('c', (timedOut) => ({ type: 'ok', gave_up: timedOut })))).toMatch(
      /^INVALID/,
    );
    expect(await checkText(marked('c', (timedOut) => ({ type: 'ok', pending: timedOut })))).toMatch(
      /^UNKNOWN: one put is recorded as ok, but has pending true/,
    );
  });
});

it('asks whether a read with ok false found nothing', async () => {
  const answered = calls('').filter(({ timedOut, value }) => !timedOut && value !== 'c');
  const text = JSON.stringify(answered.map((call) => ({ ...flat(call), ok: call.value !== '' })));
  expect(await checkText(text)).toMatch(/^UNKNOWN: a call has ok false/);
  expect(await checkText(text, '--assume false-is-answer')).toMatch(/^INVALID/);
});

describe('numbered functions', () => {
  const history = (...ops: [op: number, value: string, result: string][]) =>
    JSON.stringify(
      ops.map(([Op, Value, result], at) => ({
        Input: { Op, Key: 'x', Value },
        Output: { Value: result },
        Call: 2 * at,
        Return: 2 * at + 1,
      })),
    );

  it.each<(call: Call) => unknown>([({ op }) => (op === 'get' ? 0 : 1), ({ op }) => op === 'get'])(
    'are the gets and puts of a register (%#)',
    async (code) => {
      const check = (last: string) => checkText(operations(calls(last), code), '--model register');
      expect(await check('c')).toMatch(/^VALID/);
      expect(await check('b')).toMatch(/^INVALID/);
      expect(await check('')).toMatch(/^INVALID/);
    },
  );

  it('need a model, because a correct queue looks like a register with a stale read', async () => {
    expect(await checkText(history([1, 'a', ''], [1, 'b', ''], [0, '', 'a'], [0, '', 'b']))).toMatch(
      /^refused: --model is required.*if Op 0 is get, 1 is put, choose one; allowed: register/,
    );
  });

  it("are numbered as in Porcupine's key-value model", async () => {
    const check = (result: string) =>
      checkText(history([1, 'a', ''], [2, 'b', ''], [0, '', result]), '--model kv-append');
    expect(await check('ab')).toMatch(/^VALID/);
    expect(await check('a')).toMatch(/^INVALID/);
  });

  it('are refused if they may be anything', async () => {
    const refusal = /^refused: h:1: Op does not name the functions/;
    expect(await checkText(history([1, 'a', ''], [1, 'b', ''], [0, '', 'ab']))).toMatch(refusal);
    expect(await checkText(history([1, 'a', ''], [0, '', 'a']).replaceAll('"Key":"x",', ''))).toMatch(
      refusal,
    );
  });
});

describe('puts that expect a version', () => {
  type Op = [op: number, value: string, expected: number, result: string, version: number, err?: string];
  const history = (...ops: Op[]) =>
    JSON.stringify(
      ops.map(([Op, Value, Version, result, version, Err = 'OK'], at) => ({
        Input: { Op, Key: 'x', Value, Version },
        Output: { Value: result, Version: version, Err },
        Call: 2 * at,
        Return: 2 * at + 1,
      })),
    );
  const start: Op[] = [
    [0, '', 0, '', 0, 'ErrNoKey'],
    [1, 'a', 0, '', 0],
    [0, '', 0, 'a', 1],
    [1, 'b', 1, '', 0],
    [0, '', 0, 'b', 2],
  ];

  it.each<[string, Op, RegExp]>([
    ['a refused put', [1, 'c', 1, '', 0, 'ErrVersion'], /^VALID/],
    ['a second put from one version', [1, 'c', 1, '', 0], /^INVALID/],
    ['a stale read', [0, '', 0, 'a', 1], /^INVALID/],
    ['a lost key', [0, '', 0, '', 0, 'ErrNoKey'], /^INVALID/],
  ])('with %s', async (_, last, verdict) => {
    expect(await checkText(history(...start, last), '--model kv')).toMatch(verdict);
  });
});

it('asks about an unknown flag that may say whether a cas was refused', async () => {
  const records = calls('c', { hasCas: true }).map((call) => ({
    ...flat(call),
    type: call.timedOut ? 'info' : 'ok',
    ...(call.op === 'cas' && { expected: call.expected, won: !call.isRefused }),
  }));
  expect(await checkText(lines(records))).toMatch(/^UNKNOWN: the field won/);
});

it("passes Porcupine's events to a custom model", async () => {
  const source = `export default { keyed: true, init: () => '', step: (state, { value: input }, result) =>
    input.Op === 'put' ? { ok: true, state: input.Value } : { ok: !result || result.value.Value === state, state } };`;
  const flags = `--model ${await temporaryFile('model.mjs', source)}`;
  const write = recorders["Porcupine's events"]!;
  expect(await checkText(write(calls('c')), flags)).toMatch(/^VALID/);
  expect(await checkText(write(calls('b')), flags)).toMatch(/^INVALID/);
});

it('names the arrays of an object that has several histories', async () => {
  const ops = calls('c').map(flat);
  expect(await checkText(JSON.stringify({ first: ops, second: ops }))).toContain(
    'operations in first, second',
  );
});

describe('advice to rename a column', () => {
  const table = (header: string, rows = ['put,x,a,,1,2', 'put,x,b,,3,4', 'get,x,,a,5,6']) =>
    [header, ...rows].join('\n');

  it.each(['op,key,payload,output,start,end', 'op,key,value,saw,start,end'])(
    'works for %s',
    async (header) => {
      const [, from = '', to = ''] =
        /but (\w+) may be it; rename it to (\w+)/.exec(await checkText(table(header))) ?? [];
      expect(await checkText(table(header.replace(from, to)))).toMatch(/^INVALID: stale read/);
    },
  );

  it('is not given if several columns are unknown', async () => {
    expect(await checkText(table('op,key,sent_data,saw,start,end'))).toMatch(
      /but sent_data or saw may be it; convert the records with --map/,
    );
  });
});
