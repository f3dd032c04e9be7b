import { expect, it } from 'vitest';
import { parseJsonc } from './parse-jsonc.ts';

it('skips comments and trailing commas, but not inside a string', () => {
  const text = '// A\n{ "a": [1, /* 2, */ 3,], "b": "ssh://x,] /* y */", }';
  expect(parseJsonc(text, 'x')).toStrictEqual({ a: [1, 3], b: 'ssh://x,] /* y */' });
});

it('a field named __proto__ is an ordinary field', () => {
  expect(Object.keys(Object(parseJsonc('{"__proto__": {"a": 1}}', 'x')))).toEqual(['__proto__']);
});

it.each([
  ['', 'line 1: found the end; expected a value'],
  ['{\r\n"a": 1\r\n"b": 2}', String.raw`line 3: found "\"b\""; expected a comma before it`],
  ['{\r“a”: 1}', 'line 2: found "“a”"; expected text in straight double quotes'],
  ['[1,,2]', 'line 1: found ","; expected a value'],
  ['{"a": 1', 'line 1: found the end; expected "}"'],
  [String.raw`["C:\data"]`, String.raw`expected \\ for a backslash`],
  ['{"t": {"a": 1,\n"a": 2}}', 'x: line 2: "a" appears twice in one object'],
])('%j is refused with its line and cause', (text, message) => {
  expect(() => parseJsonc(text, 'x')).toThrow(message);
});
