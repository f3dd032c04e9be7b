// The library gives a file the verdict that `faultline check` gives it.

import { rm, writeFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { randomNumbers } from '../../checkers/random-numbers.ts';
import { kvChecker } from '../../checkers/recorded/library-kv-checker.ts';
import { parseHistory } from '../../checkers/recorded/library-readers.ts';
import * as api from '../checker.ts';
import { writers } from './awkward-files.fixture.ts';
import { awkwardHistory, pick, type Random } from './awkward-history.fixture.ts';
import { checkPath, jsonLines, type Line, temporaryFile } from './recorded-file.fixture.ts';

const _ = undefined;
const files = process.env['FAULTLINE_LONG'] === '1' ? 200 : 5;
const timeout = files * 2_000;

const models: Readonly<Record<string, (initial?: api.Json) => api.Model<unknown>>> = {
  'cas-register': api.casRegister,
  'strict-cas-register': api.strictCasRegister,
  'versioned-register': api.versionedRegister,
  counter: api.counter,
  queue: api.queue,
  set: api.set,
};

interface Request {
  readonly model?: string;
  readonly initial?: api.Json | undefined;
  readonly assume?: readonly string[];
}

/** A file that is rejected counts as unknown. */
async function commandVerdict(path: string, { model = 'cas-register', initial, assume = [] }: Request) {
  const flags = [
    `--model ${model}`,
    initial === undefined ? '' : `--initial ${JSON.stringify(initial)}`,
    assume.length === 0 ? '' : `--assume ${assume.join()}`,
  ];
  return /^(?:VALID|INVALID)/.exec(await checkPath(path, flags.join(' ')))?.[0].toLowerCase() ?? 'unknown';
}

async function libraryVerdict(path: string, { model = 'cas-register', initial, assume }: Request) {
  const { history } = await api.readHistoryFile(path, { assume });
  const result =
    model === 'kv'
      ? await kvChecker().check(history, api.budget({}))
      : await api.check(history, models[model]!(initial), api.budget({}));
  return result.validity;
}

function table(...rows: string[]): string {
  const timed = rows.map((row, at) => `k,${row},${2 * at},${2 * at + 1}`);
  return ['key,f,value,type,error,start_ms,end_ms', ...timed].join('\n');
}

const read = (value?: unknown): Line => ['read', _, value];
const notFound = table('write,1,200,', 'read,1,200,', 'read,,404,');
const lookup = table('write,1,ok,', 'read,1,ok,', 'read,,fail,no rows');
const timedOut = jsonLines(['write', 1], ['write', 2, _, { type: 'fail', error: 'timeout' }], read(2));
const preloaded = jsonLines(read(7), ['write', 1], read(1));

it.each<[string, string, string, Request?]>([
  ['a read with 404 after a write', 'invalid', notFound],
  [
    'a get with 404 after a put',
    'invalid',
    notFound.replace('write', 'put').replaceAll('read', 'get'),
    { model: 'kv' },
  ],
  ['an unclear error', 'unknown', lookup],
  ['an error that is assumed to be an answer', 'invalid', lookup, { assume: ['answer:no-rows'] }],
  ['an error that is assumed to be a failure', 'valid', lookup, { assume: ['errors-are-failures'] }],
  ['a failed write that timed out and was read', 'unknown', timedOut],
  ['a timeout that is assumed to be indefinite', 'valid', timedOut, { assume: ['indefinite:timeout'] }],
  ['a cas that returned false', 'invalid', jsonLines(['write', 1], ['cas', [1, 2], false], read(2))],
  [
    'a delete of an absent key',
    'invalid',
    jsonLines(['write', 1], read(1), ['delete', _, 1], ['delete', _, 0], ['delete', _, 1]),
  ],
  ['a value that no call wrote', 'unknown', preloaded],
  ['an initial value', 'valid', preloaded, { initial: 7 }],
  ['an empty start', 'invalid', preloaded, { assume: ['starts-empty'] }],
  ['writes that nothing reads', 'unknown', jsonLines(['write', 1], ['write', 2])],
  ['a truncated last line', 'unknown', `${jsonLines(['write', 1], read(1))}{"type":"inv`],
  ['a condition that no model checks', 'unknown', jsonLines(['write', 1, 1, {}, { ttl: 5 }], read())],
  ['results of an unknown form', 'unknown', jsonLines(['add', 1], read({ a: 1 })), { model: 'set' }],
])('a file with %s is %s for both', async (_name, verdict, text, request = {}) => {
  const path = await temporaryFile('h', text);
  expect([await commandVerdict(path, request), await libraryVerdict(path, request)]).toEqual([
    verdict,
    verdict,
  ]);
});

it('shows the calls as they were recorded, and names the question that they leave open', async () => {
  const { history } = parseHistory(lookup, 'lookup.csv');
  expect(history.op(5)).toMatchObject({ type: 'fail', error: { code: 'no rows' } });
  const { summary } = await api.linearizable({ model: api.register() }).check(history, api.budget({}));
  expect(summary).toMatch(/"no rows".* invalid with --assume errors-are-answers/);
});

describe('a custom model', () => {
  const text = 'f,value,term,start_ms,end_ms\nwrite,1,2,0,1\nwrite,2,1,2,3\n';
  const risingTerms: api.CustomModel<number> = {
    init: () => 0,
    step(state, call, result) {
      const { term = state } = { ...call, ...result } as { term?: number };
      return term < state ? api.illegal(() => 'the term fell') : api.legal(term);
    },
  };

  it('gets every column', async () => {
    const { history } = await api.readHistoryFile(await temporaryFile('h', text));
    expect(await api.check(history, risingTerms, api.budget({}))).toMatchObject({ validity: 'invalid' });
  });

  it('gives no verdict if columns are missing and the file is gone', async () => {
    const path = await temporaryFile('h', text);
    const [plain, whole] = [
      await api.readHistoryFile(path),
      await api.readHistoryFile(path, { keepsFields: true }),
    ];
    await rm(path);
    expect((await api.check(plain.history, risingTerms, api.budget({}))).summary).toMatch(
      /keepsFields: true/,
    );
    expect(await api.check(whole.history, risingTerms, api.budget({}))).toMatchObject({
      validity: 'invalid',
    });
  });
});

/** Correct histories. */
const originals: Readonly<Record<string, readonly Line[]>> = {
  'cas-register': [
    ['write', 1],
    read(1),
    ['cas', [1, 2], true],
    read(2),
    ['delete'],
    read(),
    ['write', 3],
    read(3),
  ],
  'strict-cas-register': [
    ['put', 1],
    ['get', _, 1],
    ['cas', [7, 8], false],
    ['cas', [1, null]],
    ['get', _, null],
  ],
  'versioned-register': [['write', 1, [1, 1]], read([1, 1]), ['write', 2, [2, 2]], read([2, 2])],
  counter: [['inc'], read(1), ['add', 2], read(3)],
  queue: [['push', 1], ['push', 2], ['pop', _, 1], ['pop', _, 2], ['pop']],
  set: [['add', 1, true], read([1]), ['insert', 2], read([1, 2])],
  kv: [['put', 1], ['get', _, 1], ['delete'], ['get'], ['put', 2], ['get', _, 2]],
};

const endings: readonly object[] = [
  ...[404, 412, 'timeout', 'no rows', 'empty', 'not leader', _].map((error) => ({ type: 'fail', error })),
  ...[null, false, true, 0, 9, '', { value: 1 }].map((value) => ({ value })),
  { type: 'info' },
  { type: 'fail', status: 404 },
  { success: false },
  { matchedCount: 0 },
  { type: 'fail', slow: true },
];

/** Some calls end differently, and the first may be missing. */
function mutated(lines: readonly Line[], random: Random): readonly Line[] {
  return lines
    .slice(random() < 0.2 ? 1 : 0)
    .map(([f, argument, result]) => [f, argument, result, random() < 0.25 ? pick(endings, random) : {}]);
}

it.each(Object.entries(originals))(
  'both agree on mutated histories of a %s',
  { timeout },
  async (model, lines) => {
    const path = await temporaryFile('h', '');
    const random = randomNumbers(lines.length);
    for (let count = 0; count < files; count++) {
      const text = jsonLines(...mutated(lines, random)).replaceAll('{"type"', '{"key":"k","type"');
      const initial = model === 'cas-register' ? pick([_, _, null, 1], random) : _;
      await writeFile(path, text);
      const request = { model, initial };
      expect.soft(await libraryVerdict(path, request), text).toBe(await commandVerdict(path, request));
    }
  },
);

it('both agree in every format, once the questions about the text are answered', { timeout }, async () => {
  const path = await temporaryFile('h', '');
  const random = randomNumbers(1);
  for (let count = 0; count < files; count++) {
    const { text, answers, flags } = pick(Object.values(writers), random)(awkwardHistory(random), random);
    if (flags !== undefined) continue;
    await writeFile(path, text);
    const request = { assume: answers };
    const verdict = await libraryVerdict(path, request).catch((error: unknown) => {
      if (!(error instanceof api.HistoryFileError)) throw error;
    });
    if (verdict !== undefined) expect.soft(verdict, text).toBe(await commandVerdict(path, request));
  }
});
