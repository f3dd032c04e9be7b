import { describe, expect, it } from 'vitest';
import { plural } from '../../checkers/plural.ts';
import { countText, safeLine, safeText, shortened, singleLine, withoutLogCommands } from './safe-text.ts';

describe('safe text', () => {
  it('shows control characters and direction marks as codes, and replaces lone surrogates', () => {
    expect(safeText('a\u0000b\u001b[2J\u007f\u009b')).toBe('a␀b␛[2J␡\\u009b');
    expect(safeText('\u202eabc\u2066\u200b\ufeff\uffff')).toBe('\\u202eabc\\u2066\\u200b\\ufeff\\uffff');
    expect(safeText('\ud800 \udc00 \u{1f600}')).toBe('\ufffd \ufffd \u{1f600}');
  });

  it('keeps line feeds and tabs, unlike safeLine', () => {
    expect(safeText('a\n\tb')).toBe('a\n\tb');
    expect(safeLine(' a\n\tb\r\n')).toBe('a b␍');
  });

  it('is shortened with its total length, never within a character', () => {
    expect(shortened('x'.repeat(100_000), 3)).toBe('xxx… (100,000 characters)');
    expect(shortened('ab\u{1f600}', 3)).toBe('ab… (4 characters)');
    expect(shortened('abc', 3)).toBe('abc');
  });

  it('formats counts with separators and the right noun', () => {
    expect([0, 999, 1000, 12_480, 1_234_567].map(countText)).toEqual([
      '0',
      '999',
      '1,000',
      '12,480',
      '1,234,567',
    ]);
    expect([plural(1, 'key'), plural(2, 'key')]).toEqual(['1 key', '2 keys']);
  });
});

it('a command or path stays on one line and keeps its blanks', () => {
  expect(singleLine('a  b\n::error::c\u001b[31m')).toBe('a  b\u240a::error::c\u241b[31m');
});

it("breaks up GitHub's older commands, and keeps the value of JSON", () => {
  expect(singleLine('a ##[error]b')).toBe('a ##\\u005berror]b');
  expect(singleLine('##vso[task.complete] ##teamcity[message]')).toBe(
    '##vso\\u005btask.complete] ##teamcity\\u005bmessage]',
  );
  const json = withoutLogCommands(JSON.stringify(['###[a', '\\##[b']));
  expect(json).not.toContain('##[');
  expect(JSON.parse(json)).toEqual(['###[a', '\\##[b']);
});
