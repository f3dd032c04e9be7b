import { describe, expect, it } from 'vitest';
import * as fc from '../../fast-check.fixture.ts';
import { FormatError } from '../../history/history-file-error.ts';
import { canonicalJson, type Json } from '../../json.ts';
import { isQuick, sampleSize } from '../../sample-size.fixture.ts';
import { json } from '../random-operations.fixture.ts';
import { readHistory } from '../read-history-file.ts';
import { readEdn } from './read-edn.ts';
import { ednText } from './write-edn.ts';

function complaint(text: string): string {
  try {
    readEdn(text);
  } catch (error) {
    expect(error).toBeInstanceOf(FormatError);
    const { place, message } = error as FormatError;
    return `${place?.line}:${place?.column}: ${message}`;
  }
  throw new Error('it was not refused');
}

describe('readEdn', () => {
  it.each<[string, Json]>([
    ['nil', null],
    ['-7', -7],
    ['+7N', 7],
    ['-0', 0],
    ['0x1F', 31],
    ['9007199254740993', { 'edn/integer': '9007199254740993' }],
    ['+9007199254740993N', { 'edn/integer': '9007199254740993' }],
    ['-9223372036854775808', { 'edn/integer': '-9223372036854775808' }],
    ['1.5', 1.5],
    ['3.0', { 'edn/double': '3.0' }],
    ['1e3', { 'edn/double': '1000.0' }],
    ['0.1234567890123456789', { 'edn/decimal': '0.1234567890123456789' }],
    ['1.50M', { 'edn/decimal': '1.50' }],
    ['1/2', { 'edn/ratio': [1, 2] }],
    ['##-Inf', { 'edn/double': '##-Inf' }],
    [':jepsen.client/timeout', ':jepsen.client/timeout'],
    ['n1', { 'edn/symbol': 'n1' }],
    ['-', { 'edn/symbol': '-' }],
    [String.raw`"a\"\\\n\u00e9"`, 'a"\\\né'],
    ['":looks-like-a-keyword"', { 'edn/string': ':looks-like-a-keyword' }],
    [String.raw`\a`, { 'edn/character': 'a' }],
    [String.raw`\newline`, { 'edn/character': '\n' }],
    [String.raw`\(`, { 'edn/character': '(' }],
    [String.raw`\u0041`, { 'edn/character': 'A' }],
    ['[1, 2,,3]', [1, 2, 3]],
    ['(1 (2))', [1, [2]]],
    ['#{3 1 2}', { 'edn/set': [1, 2, 3] }],
    ['{:a 1, "b" #{:x}}', { ':a': 1, b: { 'edn/set': [':x'] } }],
    ['{1 0, 0 100}', { 'edn/map': [[0, 100], [1, 0]] }], // biome-ignore format: a table
    ['#inst "2020"', { 'edn/tagged': ['inst', '2020'] }],
    ['#object[a.B 0x1f "x"]', { 'edn/tagged': ['object', [{ 'edn/symbol': 'a.B' }, 31, 'x']] }],
    ['#:a{:b 1 :_/c 2 :d/e 3 "f" 4}', { ':a/b': 1, ':c': 2, ':d/e': 3, f: 4 }],
    ['; comment\n1 ; end', 1],
    ['#_ #_ 1 2 3 #_[x]', 3],
    ['[1 #_ {2 3} 4]', [1, 4]],
    ['#a #_ b 1', { 'edn/tagged': ['a', 1] }],
  ])('reads %s', (text, form) => {
    expect(readEdn(text)).toEqual([form]);
  });

  it.each([
    ['[1\n 2', '2:3: unexpected end of input; expected the rest of the form that starts at line 1, column 1'],
    ['[1\n 2)', '2:3: found ")"; expected a form, or "]" to close the bracket at line 1, column 1'],
    [']', '1:1: found an unmatched "]"; expected an EDN form'],
    ['{:a}', '1:4: found "}" after a key; expected its value'],
    ['{:a 1 :a 2}', '1:11: the key ":a" appears twice; duplicates are not allowed'],
    ['#{[1] (1)}', '1:10: the item "[1]" appears twice; duplicates are not allowed'],
    ['"a\nb', '1:1: unterminated string; expected a closing quote'],
    ['"a\n" :', '2:3: found ":"; expected a keyword such as :read or :name/timeout'],
    ['::a', '1:1: found "::a"; expected a keyword such as :read or :name/timeout'],
    ['1e999', '1:1: the number 1e999 is too large for a double'],
    ['017', '1:1: found "017"; expected a number such as 3, -1, 2.5 or 1/2'],
    ['1/0', '1:1: found "1/0"; expected a number such as 3, -1, 2.5 or 1/2'],
    [
      String.raw`"\q"`,
      String.raw`1:1: invalid escape "\\q" in a string; expected \" \\ \n \t \r \b \f or \u with four digits`,
    ],
    [String.raw`\abc`, String.raw`1:1: found "\\abc"; expected a character such as \a, \newline or \u0041`],
    ['##Nope', '1:1: found "##Nope"; expected an EDN form'],
    ['#(f)', `1:1: found "#(f)"; after "#", expected {, ", ', _, #Inf, :namespace{ or a tag`],
    ['#"re', '1:1: unterminated string; expected a closing quote'],
    ["#'1", `1:1: found "#'1"; expected an EDN form`],
    ['[#a]', '1:4: found "]" after "the tag #a"; expected an EDN form'],
    ['\u0000', String.raw`1:1: found "\u0000"; expected an EDN form`],
  ])('rejects %j with its place', (text, message) => {
    expect(complaint(text)).toBe(message);
  });

  it.skipIf(isQuick)('survives a million brackets, and tokens and strings of a million characters', () => {
    for (const bracket of ['[', '(', '{', '#{', '#_', '#a ', '{:a ']) {
      expect(complaint(bracket.repeat(1_000_000))).toMatch(/nested deeper than 100 levels$/);
    }
    expect(complaint('9'.repeat(1_000_000))).toMatch(/^1:1: the number 9{40}… is too long/);
    expect(readEdn(`"${'\\n'.repeat(500_000)}"`)).toEqual(['\n'.repeat(500_000)]);
  });
});

describe("what Clojure's prn writes beyond EDN", () => {
  const forms: [string, Json][] = [
    [String.raw`#"timed? out\d+"`, { 'edn/regex': String.raw`timed? out\d+` }],
    [String.raw`#"\Qa\E\"\Qb\E\\"`, { 'edn/regex': String.raw`\Qa\E\"\Qb\E\\` }],
    ['#"[a) ]"', { 'edn/regex': '[a) ]' }],
    ['#""', { 'edn/regex': '' }],
    ["#'clojure.core/map", { 'edn/var': 'clojure.core/map' }],
    ["#'clojure.core//", { 'edn/var': 'clojure.core//' }],
    [':rabbit@n1', { 'edn/keyword': ':rabbit@n1' }],
    [':http://n1:2379/', { 'edn/keyword': ':http://n1:2379/' }],
    ['-1/12345678901234567890', { 'edn/ratio': [-1, '12345678901234567890'] }],
  ];

  it.each(forms)('%s is read, and written back', (text, form) => {
    expect(readEdn(text)).toEqual([form]);
    expect(ednText(form)).toBe(text);
  });

  it.each(forms)('%s is read as a value and in an exception', async (text, form) => {
    const lines = `{:process 0, :type :invoke, :f :write, :value ${text}}
{:process 0, :type :info, :f :write, :value ${text}, :exception {:data {:pattern ${text}}}}\n`;
    const { history } = await readHistory([Buffer.from(lines)], 'history.edn');
    expect([...history].map(({ value }) => value)).toEqual([form, form]);
  });

  it('a pattern with a line break is written on one line', () => {
    const forms = readEdn('#"a\nb"');
    expect(forms).toEqual([{ 'edn/regex': 'a\nb' }]);
    expect(ednText(forms)).not.toContain('\n');
    expect(readEdn(ednText(forms))).toEqual([forms]);
  });
});

it('any JSON value that is written reads back equal', async () => {
  await fc.assert(
    fc.property(json, (value) => {
      expect(readEdn(`; a comment\n\n ${ednText(value)} `).map(canonicalJson)).toEqual([
        canonicalJson(value),
      ]);
    }),
    { numRuns: sampleSize(100, 1000) },
  );
});

it('writes deeply nested tags back', () => {
  const text = `${'#x '.repeat(45)}1`;
  expect(readEdn(text).map(ednText)).toEqual([text]);
});

it.each(['%', '#{%}', '{% 1, 2 3}', '{1 %}'])(
  'rejects %s with tags that are too deep for a value',
  async (form) => {
    const line = form.replace('%', `${'#x '.repeat(60)}1`);
    const bytes = Buffer.from(`{:process 0, :type :invoke, :f :read, :value nil}\n${line}\n`);
    await expect(readHistory([bytes], 'h')).rejects.toThrow(/^h:2:\d+: .*nested deeper/);
  },
);
