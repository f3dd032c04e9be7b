// Reads an error with the table of wordings. An error that fits no row is not interpreted.

import { quoted } from '../json-errors.ts';
import {
  infrastructureWords,
  timeoutWords,
  type Wording,
  type WordingForm,
  type WordingMeaning,
  wordings,
} from './error-wordings.ts';
import type { OpError } from './operation.ts';

export type ErrorMeaning =
  | WordingMeaning
  /** "Not found" as part of a longer error, where it may be about something other than the key. */
  | 'not-found'
  /** Words of both kinds, as in "no messages before the timeout". */
  | 'nothing-or-unanswered';

/** An error in each form that a pattern can ask for. */
type Forms = Readonly<Record<WordingForm, readonly string[]>>;

const wholeCode = ({ source }: RegExp): RegExp => new RegExp(`^(${source})(exception|error)?$`);

const rows = wordings.map(
  ([meaning, example, form, pattern]): Wording => [
    meaning,
    example,
    form,
    form === 'code' ? wholeCode(pattern) : pattern,
  ],
);
const rowsOf = (...meanings: readonly WordingMeaning[]): readonly Wording[] =>
  rows.filter(([meaning]) => meanings.includes(meaning));
const outageRows = rowsOf('unanswered', 'unserved');
const absentRows = rowsOf('absent');
const nothingRows = rowsOf('nothing');
const vagueRows = rowsOf('maybe-unanswered');

const timeoutCode = wholeCode(
  /(request|socket|read|net)?(timeout|timedout)|etimedout|(context)?deadlineexceeded/,
);

/** A code may have a prefix or details, as in `nats: wrong last sequence: 7`. */
function formsOf({ code, message }: OpError): Forms {
  // A data frame writes a status as 404.0.
  const plainCode = code.replace(/^(\d{3})[.,]0+$/, '$1');
  const [first = '', ...details] = plainCode
    .toLowerCase()
    .replaceAll(/[^a-z\d:]/g, '')
    .split(':');
  return {
    text: message === undefined ? [plainCode] : [plainCode, message],
    words: wordsOf(`${code}:${message ?? ''}`).split(':'),
    // A number among the details is no status code.
    code: [first, ...details.filter((part) => /\D/.test(part))],
  };
}

function wordsOf(text: string): string {
  return text
    .replaceAll(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replaceAll(/[^a-z\d:]+/g, ' ');
}

function matches([meaning, , form, pattern]: Wording, forms: Forms): boolean {
  // After a prefix, as in `leaders: empty`, the word may be about something else.
  if (meaning === 'empty') return pattern.test(forms.code.join('').replaceAll(/\d/g, ''));
  return forms[form].some((part) => pattern.test(meaning === 'nothing' ? wordsAboutData(part) : part));
}

/** An "empty reply" says nothing about the data. */
function wordsAboutData(words: string): string {
  if (infrastructureWords.test(words)) return '';
  return vagueRows.reduce(
    (rest, [, , form, pattern]) => (form === 'words' ? rest.replace(pattern, '') : rest),
    words,
  );
}

/** Equal errors of a history are one object, so each is read once. */
const knownMeanings = new WeakMap<OpError, ErrorMeaning | undefined>();

export function meaningOf(error: OpError | undefined): ErrorMeaning | undefined {
  if (error === undefined) return undefined;
  if (!knownMeanings.has(error)) knownMeanings.set(error, readMeaning(error));
  return knownMeanings.get(error);
}

function readMeaning(error: OpError): ErrorMeaning | undefined {
  const forms = formsOf(error);
  const [first = ''] = forms.code;
  const colon = error.code.indexOf(':');
  if (first === 'casfailed' && colon !== -1) {
    // A client may put these words before any error of a cas, as in `cas failed: timeout`.
    const cause = readMeaning({ code: error.code.slice(colon + 1) });
    if (saysNothingOfData(cause)) return cause;
  }
  const [meaning] = rows.find((row) => matches(row, forms)) ?? [];
  if (meaning === 'absent') {
    const isAbsent = (part: string): boolean =>
      absentRows.some(([, , , pattern]) => pattern.test(part.toLowerCase().replaceAll(/[^a-z\d]/g, '')));
    const isAboutKey = /key|node|blob|object/.test(first) || error.code.split(':').slice(1).every(isAbsent);
    return isAbsent(first) && isAboutKey ? 'absent' : 'not-found';
  }
  const isBoth =
    mayBeUnanswered(meaning) &&
    nothingRows.some((row) => matches(row, forms)) &&
    !forms.code.some((part) => timeoutCode.test(part));
  return isBoth ? 'nothing-or-unanswered' : meaning;
}

/** Whether any part of the text says that a service could not be reached in time. */
export function isOutageText(text: string): boolean {
  const forms = formsOf({ code: text });
  return outageRows.some((row) => matches(row, forms));
}

export function mentionsTimeout({ code, message = '' }: OpError): boolean {
  return timeoutWords.test(wordsOf(`${code} ${message}`));
}

/** Whether the store was not reached, did not answer, or would not take up the call. */
export function saysNothingOfData(meaning: ErrorMeaning | undefined): boolean {
  return (
    meaning === 'unanswered' ||
    meaning === 'maybe-unanswered' ||
    meaning === 'unserved' ||
    meaning === 'declined'
  );
}

/** Whether a cas was told that the value differs. An error about a version says only that something changed since the client's read. */
export function refusesValue(error: OpError | undefined): boolean {
  if (error === undefined || meaningOf(error) !== 'rejected') return false;
  return !/version|revision|sequence|generation|etag|exists/i.test(`${error.code} ${error.message ?? ''}`);
}

export function mayBeUnanswered(meaning: ErrorMeaning | undefined): boolean {
  return meaning === 'unanswered' || meaning === 'maybe-unanswered' || meaning === 'nothing-or-unanswered';
}

export function isNotFound(meaning: ErrorMeaning | undefined): boolean {
  return meaning === 'absent' || meaning === 'not-found';
}

/** Whether a query may have found nothing. */
export function mayBeNothing(meaning: ErrorMeaning | undefined): boolean {
  return (
    isNotFound(meaning) || meaning === 'empty' || meaning === 'nothing' || meaning === 'nothing-or-unanswered'
  );
}

/** The code, or the text of an error that was recorded without one. */
export function errorName({ code, message }: OpError): string {
  return code === 'error' ? (message ?? code) : code;
}

/** `the error "no rows"`. */
export function errorText(error: OpError): string {
  return `the error ${quoted(errorName(error))}`;
}

/** An address, a decimal or a hexadecimal ID is one number. */
export const numbers = /\b0x[\da-f]+|\b(?=[a-f]*\d)[\da-f]{8,}(?:-[\da-f]{4,})*\b|\d+(?:[.:]\d+)*/gi;

/** Errors that differ only in numbers, such as ports, are one error. A status code alone stays as it is. */
export function withoutNumbers(name: string): string {
  return /^(?:http\W?)?\d+$/i.test(name) ? name : name.replaceAll(numbers, 'N');
}
