// The same records get the same verdict and the same question in every format, and after `convert`. Failures name the seed.

import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { isJsonObject, type Json } from '../../checkers/json.ts';
import { Dice } from '../../checkers/linearizability/testing/random-model-history.fixture.ts';
import { sampleSize } from '../../checkers/sample-size.fixture.ts';
import { budget, check, readHistoryFile, register } from '../checker.ts';
import { runIn } from '../cli/end-to-end/tool-in-process.fixture.ts';
import { checkPath, checkText, temporaryFile } from './recorded-file.fixture.ts';

type Fields = Readonly<Record<string, Json | undefined>>;

const jsonLines = (records: readonly Fields[]): string =>
  records.map((each) => `${JSON.stringify(each)}\n`).join('');

function table(records: readonly Fields[], separator = ','): string {
  const names = [...new Set(records.flatMap((each) => Object.keys(each)))];
  const cell = (value: Json = null): string => {
    const text = typeof value === 'string' ? value : (JSON.stringify(value ?? undefined) ?? '');
    return /[",]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  const rows = [names, ...records.map((each) => names.map((name) => cell(each[name])))];
  return rows.map((row) => `${row.join(separator)}\n`).join('');
}

function edn(record: Fields): string {
  const entries = Object.entries(record).flatMap(([name, value]) => {
    if (value === undefined) return [];
    const isKeyword = typeof value === 'string' && /^(?:op|status|outcome)$/.test(name);
    const text = isJsonObject(value) ? edn(value) : JSON.stringify(value).replaceAll('null', 'nil');
    return `:${name} ${isKeyword ? `:${value}` : text}`;
  });
  return `{${entries.join(', ')}}`;
}

const formats: Readonly<Record<string, { write: (records: readonly Fields[]) => string; isMapped?: true }>> =
  {
    JSON: { write: (records) => JSON.stringify(records, undefined, 1) },
    'wrapped JSON': { write: (ops) => JSON.stringify({ ops }) },
    EDN: { write: (records) => records.map((each) => `${edn(each)}\n`).join('') },
    CSV: { write: table },
    TSV: { write: (records) => table(records, '\t') },
    'mapped CSV': { write: table, isMapped: true },
    'mapped and wrapped JSON': { write: (ops) => JSON.stringify({ ops }), isMapped: true },
  };

/** How a recorder marks its calls. `isOdd`: the call did not simply succeed. */
const habits: Readonly<Record<string, (isOdd: boolean, f: string, dice: Dice) => Fields>> = {
  'a flag for success': (isOdd) => ({ ok: !isOdd }),
  'a flag that is omitted if false': (isOdd) => ({ ok: !isOdd || undefined }),
  'a flag that no write sets': (isOdd, f) => ({ ok: f !== 'put' && !isOdd }),
  'an unknown flag': (isOdd) => ({ gave_up: isOdd }),
  'a flag for timeouts': (isOdd) => ({ timed_out: isOdd }),
  'a flag named like a time': (isOdd) => ({ completed: !isOdd }),
  'an outcome under any name': (isOdd) => ({ phase: isOdd ? 'fail' : 'ok' }),
  errors: (isOdd, _, dice) =>
    isOdd ? { status: 'fail', error: dice.pick(['timed out', 'no rows', 'mismatch']) } : { status: 'ok' },
  'two outcomes': (isOdd, _, dice) => ({
    status: isOdd ? dice.pick([200, 409, 412, 503]) : 200,
    outcome: isOdd ? dice.pick(['ok', 'fail', 'timeout']) : 'ok',
  }),
  'a count': (isOdd, f) => ({ status: 'ok', modified: f === 'get' ? undefined : Number(!isOdd) }),
};

/** Sequential calls on a register. An odd one may or may not take effect. */
function recordsOf(dice: Dice, habit: (typeof habits)[string]): Fields[] {
  const [hasClients, hasPairs] = [dice.chance(0.8), dice.chance(0.5)];
  let stored = 0;
  return ['put', 'get', dice.pick(['put', 'cas']), 'get', dice.pick(['put', 'cas', 'get']), 'get'].map(
    (op, at) => {
      const isOdd = at > 1 && dice.chance(op === 'get' ? 0.15 : 0.7);
      const [from, to] = [stored, at + 1];
      if (op !== 'get' && (!isOdd || dice.chance(0.5))) stored = to;
      const cas = hasPairs ? { value: [from, to] } : { value: to, expected: from };
      const data = op === 'cas' ? cas : { value: op === 'put' ? to : isOdd ? undefined : stored };
      const client = hasClients && { client: at % 2 };
      return {
        ...client,
        op,
        key: 'k',
        ...data,
        ...habit(isOdd, op, dice),
        start_ms: 2 * at,
        end_ms: 2 * at + 1,
      };
    },
  );
}

/** The verdict with its question. Lines and formats differ, and a converted file has lost the columns that were not converted. */
const gist = (output: string): string =>
  (output.split('\n')[0] ?? '')
    .replace(/^refused: h[:\d]*/, 'refused:')
    .replace(/; not checked: .*| \(read as .*| \(\d+ operations? recorded\)/, '');

it.each(Object.keys(habits))('records with %s', { timeout: 120_000 }, async (habit) => {
  const map = await temporaryFile('map.mjs', 'export default (record) => ({ ...record });');
  const verdicts = new Set<string>();
  const firstSeed = Object.keys(habits).indexOf(habit);
  for (let seed = firstSeed; seed < firstSeed + sampleSize(2, 8, 200); seed++) {
    const records = recordsOf(new Dice(seed), habits[habit]!);
    const expected = gist(await checkText(jsonLines(records)));
    const about = (what: string): string => `seed ${seed}, ${what}:\n${jsonLines(records)}`;
    verdicts.add(expected.split(':')[0]!);
    for (const [name, { write, isMapped }] of Object.entries(formats))
      expect(gist(await checkText(write(records), isMapped ? `--map ${map}` : '')), about(name)).toBe(
        expected,
      );
    const source = await temporaryFile('h', seed % 2 === 0 ? table(records) : jsonLines(records));
    const out = `out.${['jsonl', 'edn', 'json'][seed % 3]}`;
    const asked = await runIn(dirname(source), ['convert', 'h', out]);
    // A question about the records themselves has to be answered first.
    const answer = /Assume \S+ or ([\w-]+)/.exec(asked.stderr.replaceAll(/\s+/g, ' '))?.[1];
    const flags = answer === undefined ? [] : ['--assume', answer];
    if (answer !== undefined) await runIn(dirname(source), ['convert', 'h', out, ...flags]);
    const original = answer === undefined ? expected : gist(await checkPath(source, flags.join(' ')));
    expect(gist(await checkPath(join(dirname(source), out))), about(out)).toBe(original);
  }
  expect(verdicts).not.toContain('refused');
});

const calls = (...all: readonly Fields[]): Fields[] =>
  all.map((each, at) => ({ client: at, key: 'k', ...each, start_ms: 2 * at, end_ms: 2 * at + 1 }));
const put = (value: Json, more: Fields = {}): Fields => ({ op: 'put', value, ...more });
const get = (value: Json | undefined, more: Fields = {}): Fields => ({ op: 'get', value, ...more });
const cas = (value: Json, more: Fields = {}): Fields => ({ op: 'cas', value, ...more });
const append = (value: Json): Fields => ({ op: 'append', value });
const [yes, no] = [{ ok: true }, { ok: false }];
const said = (status: Json, outcome: string): Fields => ({ status, outcome });
const fine = said(200, 'ok');

it.each<[string, Fields[], RegExp]>([
  [
    'a cas with ok false that should match',
    calls(put(5, yes), cas([5, 6], no), get(5, yes)),
    /^UNKNOWN: a call has ok false: .* invalid with --assume false-is-answer/,
  ],
  ['a cas with ok false that should not', calls(put(5, yes), cas([4, 6], no), get(5, yes)), /^VALID/],
  [
    'a failed write that is read',
    calls(put(5, fine), put(6, said(503, 'fail')), get(6, fine)),
    /^UNKNOWN: one put is recorded as info, but has outcome "fail": .* invalid with --assume second-outcome/,
  ],
  ['a failed write that is not read', calls(put(5, fine), put(6, said(503, 'fail')), get(5, fine)), /^VALID/],
  [
    'a stale read that may have succeeded',
    calls(put(5, fine), put(6, fine), get(5, said(500, 'ok')), get(6, fine)),
    /^UNKNOWN: one get is recorded as info, but has outcome "ok"/,
  ],
  [
    'a fresh read that may have succeeded',
    calls(put(5, fine), put(6, fine), get(6, said(500, 'ok')), get(6, fine)),
    /^VALID/,
  ],
  [
    'an error status beside fail',
    calls(put(5, { type: 'ok' }), put(6, { type: 'fail', status: 503 }), get(6, { type: 'ok' })),
    /^INVALID/,
  ],
  [
    'a refusal that came with 200',
    calls(put(5, { type: 'ok' }), cas([4, 6], { type: 'fail', status: 200 }), get(5, { type: 'ok' })),
    /^VALID/,
  ],
  [
    'a refusal that came with status ok',
    calls(put(5, { type: 'ok' }), cas([4, 6], { type: 'fail', status: 'ok' }), get(5, { type: 'ok' })),
    /^VALID/,
  ],
  [
    'a refusal that came with success',
    calls(put(5, { type: 'ok' }), cas([4, 6], { type: 'fail', success: true }), get(5, { type: 'ok' })),
    /^VALID/,
  ],
  [
    '404 beside info',
    calls(put(5, { type: 'ok' }), put(6, { type: 'info', status: 404 }), get(6, { type: 'ok' })),
    /^VALID/,
  ],
  [
    'a stale read with 304',
    calls(put(5, { type: 'ok' }), put(6, { type: 'ok' }), get(5, { type: 'ok', status: 304 })),
    /^INVALID/,
  ],
  ['"not found" beside ok', calls(get(undefined, said(404, 'ok')), put(5, fine), get(5, fine)), /^VALID/],
  ['a return code in every call', calls(put(5, { ret: 0 }), get(5, { ret: 0 })), /^refused/],
  [
    'a get that misses a cas of a string',
    calls(put('x'), append('y'), cas(['xy', 'z']), get('xy')),
    /^INVALID/,
  ],
  [
    'a get that shows a cas of a string',
    calls(put('x'), append('y'), cas(['xy', 'z']), append('w'), get('zw')),
    /^VALID/,
  ],
  [
    'a refused cas of the stored string',
    calls(append('x'), cas(['x', 'z'], { status: 412 }), get('x')),
    /^INVALID/,
  ],
  [
    'a refused cas of another string',
    calls(append('x'), cas(['y', 'z'], { status: 412 }), get('x')),
    /^VALID/,
  ],
  [
    'a refused cas of the empty string',
    calls(cas(['', 'z'], { status: 412 }), append('x'), get('x')),
    /^VALID/,
  ],
  [
    'an error that only the response has',
    calls(
      put(5, { outcome: 'ok', error: null, response: { ok: true } }),
      put(6, { outcome: 'fail', error: null, response: { error: 'no quorum' } }),
      get(undefined, { outcome: 'ok', error: null, response: { value: 5 } }),
    ),
    /^VALID/,
  ],
  [
    'a status that the response contradicts',
    calls(
      put(5, { status: 200, response: { status: 'ok' } }),
      put(6, { status: 200, response: { status: 'rejected' } }),
      get(undefined, { status: 200, response: { status: 'ok', value: 6 } }),
    ),
    /^UNKNOWN: one put is recorded as ok, but has output_status "rejected"/,
  ],
])('%s', async (_, records, expected) => {
  expect(await checkText(jsonLines(records))).toMatch(expected);
  expect(await checkText(table(records))).toMatch(expected);
});

it.each([
  [
    'marks that may be timeouts',
    jsonLines(calls(put(5), put(6, { lapsed: true }), get(5))),
    /^UNKNOWN: the field lapsed/,
  ],
  [
    'a truncated end',
    `${jsonLines([{ type: 'invoke', process: 0, f: 'write', value: 1 }])}{"type":"o`,
    /^UNKNOWN.*(?:truncated|partial|incomplete)/s,
  ],
  [
    'numbered functions',
    jsonLines(calls({ op: 1, value: 'a' }, { op: 0, output: 'a' })),
    /--model is required/,
  ],
])('a converted file still has %s', async (_, text, expected) => {
  const directory = dirname(await temporaryFile('h', text));
  await runIn(directory, ['convert', 'h', 'out.jsonl']);
  expect(await checkPath(join(directory, 'out.jsonl'))).toMatch(expected);
});

it('events whose fields disagree get that question too, also from the library', async () => {
  const events = [put(5), put(6, { status: 'rejected' }), get(6)].flatMap(
    ({ op: f, value, status }, process) => [
      { process, type: 'invoke', f, value: f === 'get' ? undefined : value, time: 2 * process },
      { process, type: 'ok', f, value, status, time: 2 * process + 1 },
    ],
  );
  const question = 'one put is recorded as ok, but has status "rejected": which of the two is its outcome?';
  for (const text of [jsonLines(events), table(events)]) {
    expect(await checkText(text)).toContain(`UNKNOWN: ${question}`);
    expect(await checkText(text, '--assume first-outcome')).toMatch(/^VALID/);
    expect(await checkText(text, '--assume second-outcome')).toMatch(/^INVALID/);
    const { history } = await readHistoryFile(await temporaryFile('h', text));
    expect((await check(history, register(), budget({}))).summary).toContain(question);
  }
});

it('reads the mark of a converted file as it was stored', async () => {
  const events = calls(put(5), put(6, { lapsed: true }), get(5)).flatMap(
    ({ op: f, value, lapsed }, process) =>
      ['invoke', 'ok'].map((type) => ({
        type,
        process,
        f,
        value: f === 'get' && type !== 'ok' ? undefined : value,
        lapsed,
      })),
  );
  const mark = { 'faultline/source': { 'assumed-successes': true, 'whole-operations': true } };
  expect(await checkText(jsonLines(events))).toMatch(/^INVALID/);
  expect(await checkText(jsonLines([{ ...events[0], ...mark }, ...events.slice(1)]))).toMatch(/^UNKNOWN/);
});

it.each([jsonLines, table])('says when the unit of the times is a guess (%#)', async (write) => {
  const timed = (start: string, end: string, offset = 0): string =>
    write(
      [put(1), get(1)].map((each, at) => ({
        ...each,
        [start]: offset + at + 0.25,
        [end]: offset + at + 0.5,
      })),
    );
  expect(await checkText(timed('sent_at', 'done_at'))).toContain('sent_at has no unit, so ms is a guess');
  expect(await checkText(timed('sent_s', 'done_s'))).not.toContain('guess');
  expect(await checkText(timed('sent_at', 'done_at', 1_700_000_000))).not.toContain('guess');
});
