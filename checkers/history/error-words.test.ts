import { expect, it } from 'vitest';
import { covers, errorFamily, errorWord, wordOfText } from './error-words.ts';

it.each([
  'proxy said #',
  'HTTP #',
  'code=#',
  'E#',
  '#',
  'Upstream 10.0.0.1:80 replied "#", attempt 2',
  'k1 was refused with #',
  'the gateway in front of the storage service gave up on this request, and answered with #',
])('a number in %j covers only itself, and n covers all', (template) => {
  const text = (number: string): string => template.replace('#', number);
  const covered = (word: string): string[] =>
    ['597', '401', '59', '5970'].filter((number) => covers(word, { code: text(number) }, 'k1'));
  expect(covered(wordOfText(text('597')))).toEqual(['597']);
  expect(covered(errorWord({ code: text('597') }, 'k1'))).toEqual(['597']);
  expect(covered(wordOfText(text('n')))).toHaveLength(4);
});

it('a word can keep one number, and leave the key and another number open', () => {
  const word = 'key-error-1213-at-n';
  expect(covers(word, { code: 'k7: error 1213 at 10.0.0.1:80' }, 'k7')).toBe(true);
  expect(covers(word, { code: 'k7: error 1205 at 10.0.0.1:80' }, 'k7')).toBe(false);
  expect(errorFamily({ code: 'k7: error 1205' }, 'k7')).toBe('key-error-n');
});

it('so can the shortened word of a long error', () => {
  const error = (code: number, port: string) => ({
    code: `ERROR ${code}: the transaction could not be committed, because the server on port ${port} went away`,
  });
  const word = errorWord(error(1213, 'N'));
  expect([1213, 1205].map((code) => covers(word, error(code, '80')))).toEqual([true, false]);
});
