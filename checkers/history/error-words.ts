// The words that name errors in `--assume`. A number in a word stands for itself, and `n` in its place for any number.

import { errorName, numbers, withoutNumbers } from './error-meanings.ts';
import type { OpError } from './operation.ts';

const maxWordLength = 60;
/** In a shortened word, only so many numbers can stand for themselves while others are `n`, because each choice has to be tried. */
const maxNumbersOfDigest = 6;

/** `proxy-said-597` for `Proxy said: 597`. */
export function wordOfText(text: string): string {
  return dashed(text).replaceAll(/^-|-$/g, '') || 'error';
}

/** The word for this error alone. Errors that differ only in the call's key share it. */
export function errorWord(error: OpError, key = ''): string {
  return shortened(wordOfText(withoutKey(errorName(error), key)));
}

/** The word for all errors with this text, whatever their numbers, such as `sqlstate-n`. */
export function errorFamily(error: OpError, key = ''): string {
  return generalWord(withoutNumbers(errorName(error)), key);
}

export function covers(word: string, error: OpError, key = ''): boolean {
  const name = errorName(error);
  return (
    fits(word, name) ||
    fits(word, withoutKey(name, key)) ||
    word === errorWord(error, key) ||
    word === errorFamily(error, key) ||
    isVariantOf(word, name, key)
  );
}

/** Whether the word spells the text, with `n` for any of its numbers. */
function fits(word: string, text: string): boolean {
  const [start = '', ...literals] = wordOfText(text.replaceAll(numbers, '0')).split('0');
  const spelled = (text.match(numbers) ?? []).reduce(
    (sofar, number, i) => sofar + (word[sofar.length] === 'n' ? 'n' : dashed(number)) + literals[i],
    start,
  );
  return spelled === word;
}

/** The word with `n` in place of the numbers that are not kept, which are counted from 0. */
export function partialWord(text: string, key: string, isKept: (position: number) => boolean): string {
  let position = 0;
  return generalWord(
    text.replaceAll(numbers, (number) => (isKept(position++) ? number : 'N')),
    key,
  );
}

/** Such a word may be shortened, or have `key` for the call's key, so it need not spell the text. */
function isVariantOf(word: string, text: string, key: string): boolean {
  if (!/^.{20}-[a-z\d]{1,7}$|\bkey\b/.test(word)) return false;
  const count = Math.min(text.match(numbers)?.length ?? 0, maxNumbersOfDigest);
  for (let kept = 1; kept < 2 ** count; kept++)
    if (partialWord(text, key, (i) => i < count && ((kept >> i) & 1) === 1) === word) return true;
  return false;
}

/** A key without a letter stays, since it could as well be an error code. */
function withoutKey(text: string, key: string): string {
  if (!/\p{L}/u.test(key)) return text;
  for (let at = text.indexOf(key); at !== -1; at = text.indexOf(key, at + 1)) {
    const end = at + key.length;
    if (!/[\p{L}\p{N}]/u.test(text.charAt(at - 1) + text.charAt(end)))
      return `${text.slice(0, at)}key${text.slice(end)}`;
  }
  return text;
}

/** For a text in which the key's numbers are `N` already. */
function generalWord(text: string, key: string): string {
  const [words, keyWords] = [dashed(`-${text}-`), dashed(`-${withoutNumbers(key)}-`)];
  return shortened(wordOfText(keyWords === '-' ? words : words.replace(keyWords, '-key-')));
}

function dashed(text: string): string {
  return text.toLowerCase().replaceAll(/[^\p{L}\p{N}]+/gu, '-');
}

/** Wrapped errors differ at either end, so the rest becomes a hash. */
function shortened(word: string): string {
  if (word.length <= maxWordLength) return word;
  let hash = 0;
  for (let i = 0; i < word.length; i++) hash = Math.imul(hash ^ word.charCodeAt(i), 0x01000193);
  return `${word.slice(0, 20)}-${(hash >>> 0).toString(36)}`;
}
