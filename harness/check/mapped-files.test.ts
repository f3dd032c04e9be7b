// `--map` loses nothing.

import { expect, it } from 'vitest';
import { checkText, temporaryFile } from './recorded-file.fixture.ts';

const whole = '({ f, value, start_ms: at, end_ms: +at + 1 })';
const byName = `({ what: f, data: value, when: at }) => ${whole}`;
const byLine = `({ line }) => { const [, at, f, value] = /(\\d+)\\W+(read|write) ?(\\w*)/.exec(line) ?? []; return f ? ${whole} : []; }`;

it.each<[name: string, text: string, code: string, expected: RegExp]>([
  [
    'the first row without a header',
    'write,8,3\nwrite,7,1\nread,7,5\n',
    `({ 0: f, 1: value, 2: at }) => ${whole}`,
    /^INVALID: stale read/,
  ],
  [
    'empty cells and numbers',
    'what,data,when\nread,,1\nread,NULL,3\nwrite,7.0,5\nread,7,7\n',
    byName,
    /^VALID/,
  ],
  ['amounts', 'what;data;when\nadd;7;1\nread;7;3\n', byName, /^VALID[^]*checked as a counter/],
  ['a title', 'My export\nwhat,data,when\nwrite,7,1\nread,7,3\n', byName, /^VALID.*record above the header/],
  [
    'an unread column',
    'what,data,when,guard\nwrite,7,1,\nwrite,8,3,x\n',
    byName,
    /not checked: field guard \(1 time\)/,
  ],
  [
    'a repeated column name',
    'what,data,data,when\nwrite,6,7,1\n',
    byName,
    /not checked: field data \(column 2\)/,
  ],
  [
    'strings in a pair',
    'f,a,b,at\nwrite,7,,1\ncas,7,8,3\nread,8,,5\n',
    `(row) => { const { f, a, b, at } = structuredClone(row); const value = b ? [a, b] : a; return ${whole}; }`,
    /^VALID/,
  ],
  [
    'long integers',
    '{"what":"write","data":9007199254740993,"when":1}\n{"what":"read","data":9007199254740992,"when":3}\n',
    byName,
    /^INVALID/,
  ],
  [
    'a row as a list',
    'write,8,1,x\nread,8,3,y\n',
    `([f, value, at]) => ${whole}`,
    /^VALID.*not checked: field 3 /,
  ],
  [
    'an unread member',
    '{"request":{"f":"write","value":{"a":1},"headers":{"guard":1}},"at":1}\n',
    `({ request: { f, value }, at }) => ${whole}`,
    /not checked: field request.headers \(1 time\) \(/,
  ],
  [
    'long times in EDN',
    '{:do "read" :from 1700000000000000003 :to 1700000000000000004}\n{:do "write" :v 7 :from 1700000000000000001 :to 1700000000000000002}\n',
    '(r) => ({ f: r.do, value: r.v, start_ns: r.from, end_ns: r.to })',
    /^INVALID: stale read/,
  ],
  [
    'a log that looks like a table',
    'INFO|at 1 write 7\nINFO|at 3 read 7\n',
    byLine,
    /left out every record.*--format text/,
  ],
  ['a log', 'starting, please wait\n[1] write 7\n[3] read\n', byLine, /^INVALID.*not checked/],
  ['a log with brackets', '[1] write 7\n[3] read 7', byLine, /^VALID(?!.*not checked)/],
  ['a log with commas', '10:00:00,001 write 7\n10:00:00,003 read 7\n', byLine, /^VALID(?!.*not checked)/],
])('%s', async (_, text, code, expected) => {
  expect(await checkText(text, `--map ${await temporaryFile('map.mjs', `export default ${code}`)}`)).toMatch(
    expected,
  );
});

it('lines of text need a function', async () => {
  expect(await checkText('write 7\n', '--format text')).toMatch(/^refused: .*needs --map/);
});

const steps = [
  { what: 'write', data: 7, when: 1 },
  { what: 'read', data: 7, when: 3 },
];

it.each<[name: string, file: object, code: string, expected: RegExp]>([
  ['each element of the only array', { name: 'run', steps }, byName, /^VALID.*field name/],
  ['each element of a nested array', { run: { name: 'a', steps } }, byName, /^VALID/],
  [
    'the object if it has several arrays',
    { steps, faults: [{ at: 2 }] },
    `({ steps }) => steps.map(${byName})`,
    /^VALID/,
  ],
  [
    'the object if its operations are arrays',
    { nodes: [{ id: 'n1' }], log: steps.map(Object.values) },
    `({ log }) => log.map(([what, data, when]) => ({ what, data, when })).map(${byName})`,
    /^VALID/,
  ],
  [
    'the object, and is told so',
    { nodes: [{ id: 'n1' }], steps },
    '({ what }) => ({ f: what })',
    /or fix the function of --map; it was called with \{ nodes, steps \}/,
  ],
  [
    'no wrapper, and is told so',
    { steps },
    `({ steps }) => steps.map(${byName})`,
    /it gets each element of steps/,
  ],
])('in a wrapper, the function gets %s', async (_, file, code, expected) => {
  const map = await temporaryFile('map.mjs', `export default ${code};`);
  for (const indent of [0, 2])
    expect(await checkText(JSON.stringify(file, undefined, indent), `--map ${map}`)).toMatch(expected);
});

it('a record among others is no wrapper, even after one that was left out', async () => {
  const map = await temporaryFile('map.mjs', `export default ({ steps = [] }) => steps.map(${byName});`);
  const lines = (...records: object[]): string => records.map((each) => JSON.stringify(each)).join('\n');
  expect(await checkText(lines({ name: 'run' }, { steps }), `--map ${map}`)).toMatch(/^VALID/);
  expect(await checkText(lines({ steps: [steps[0]] }, { steps: [steps[1]] }), `--map ${map}`)).toMatch(
    /^VALID/,
  );
});
