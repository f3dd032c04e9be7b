// What the error codes of common stores and clients say about a call. An error that fits none of these is not interpreted.

import { quoted } from '../json-errors.ts';
import type { OpError } from './operation.ts';

/** `rejected`: the condition of a write was false. `absent`: the key does not exist. `unanswered`: the store gave no answer. */
export type ErrorMeaning = 'rejected' | 'absent' | 'unanswered';

/** In lowercase, with letters and digits only. */
const phrases: Readonly<Record<ErrorMeaning, readonly string[]>> = {
  rejected: [
    '(http)?412(preconditionfailed)?',
    '(precondition|cas|compare|conditional(check|request))failed',
    'conditionnotmet',
    '(cas|version|revision|etag)(mismatch|conflict)',
    '(bad|wrong)(version|revision|lastsequence)',
    '(node|key|blob|object)(already)?exists|alreadyexists',
  ],
  absent: ['(http)?404(notfound)?', '(key|blob|object)?notfound', 'nosuchkey|nonode|keydoesnotexist'],
  unanswered: [
    '(request|socket|read|connect|net)?(timeout|timedout)|etimedout|(context)?deadlineexceeded',
    'connection(refused|lost|loss|reset|closed)|econn(refused|reset)|epipe',
    '(http)?503|(temporarily|service)?unavailable|unreachable|(no|not)leader|noquorum|overloaded',
    // Faultline's own clients, and the built-in register.
    'gaveup|notsent|notread|noclient|nodedown|clientmistake',
    'notforwarded|forwardlost|abandoned|transferring|shardmoving|tooearly|starting|shuttingdown',
  ],
};

const patterns = Object.entries(phrases).map(
  ([meaning, all]) =>
    [meaning as ErrorMeaning, new RegExp(`^(${all.join('|')})(exception|error)?$`)] as const,
);

/** A code may have a prefix or details, as in `nats: wrong last sequence: 7`. */
export function meaningOf(error: OpError | undefined): ErrorMeaning | undefined {
  const parts = (error?.code ?? '')
    .toLowerCase()
    .replaceAll(/[^a-z\d:]/g, '')
    .split(':');
  // A number among the details is no status code.
  const names = parts.filter((part, i) => i === 0 || /\D/.test(part));
  return patterns.find(([, pattern]) => names.some((name) => pattern.test(name)))?.[0];
}

/** The code, or the text of an error that was recorded without one. */
export function errorName({ code, message }: OpError): string {
  return code === 'error' ? (message ?? code) : code;
}

/** `the error "no rows"`. */
export function errorText(error: OpError): string {
  return `the error ${quoted(errorName(error))}`;
}

const maxSubjectLength = 60;

/** A word for the error on the command line, such as `no-rows`. Errors that differ only in numbers, or in the call's key, share one. */
export function errorSubject(error: OpError, key = ''): string {
  const wordsOf = (text: string): string => `-${text.toLowerCase().replaceAll(/[^\p{L}\p{N}]+/gu, '-')}-`;
  const name = withoutNumbers(errorName(error));
  const keyWords = wordsOf(withoutNumbers(key)).replaceAll(/-+/g, '-');
  const words = keyWords === '-' ? wordsOf(name) : wordsOf(name).replace(keyWords, '-key-');
  const subject = words.replaceAll(/^-+|-+$/g, '') || 'error';
  // Wrapped errors differ at either end.
  return subject.length <= maxSubjectLength ? subject : `${subject.slice(0, 20)}-${shortHash(subject)}`;
}

function shortHash(text: string): string {
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return (hash >>> 0).toString(36);
}

const numbers = /\b0x[\da-f]+|\b(?=[a-f]*\d)[\da-f]{8,}(?:-[\da-f]{4,})*\b|\d+(?:[.:]\d+)*/gi;

/** Errors that differ only in numbers, such as ports, are one error. A status code alone stays as it is. */
export function withoutNumbers(name: string): string {
  return /^(?:http\W?)?\d+$/i.test(name) ? name : name.replaceAll(numbers, 'N');
}

/** Whether the error can only mean that the key is absent. At the end of a longer error, "not found" may be about anything. */
export function saysAbsent(error: OpError): boolean {
  const [first = '', ...details] = error.code.split(':');
  const isAbsent = (code: string): boolean => meaningOf({ code }) === 'absent';
  return isAbsent(first) && (/key|node|blob|object/i.test(first) || details.every(isAbsent));
}

/** Whether the error mentions a timeout other than that of connecting, after which nothing was sent. */
export function mayMeanTimeout({ code, message = '' }: OpError): boolean {
  return /(?<!connect[\W_]?)time[d\W_]{0,2}out|deadline[\W_]?exceeded/i.test(`${code} ${message}`);
}

/** Whether the error says that a queue or a stack had no element. */
export function meansEmpty({ code }: OpError): boolean {
  return /^(?:err)?(?:(?:queue|stack)(?:is)?empty|empty(?:queue|stack)?|nosuchelement)(?:exception|error)?$/.test(
    code.toLowerCase().replaceAll(/[^a-z]/g, ''),
  );
}

const absence =
  /not ?found|no ?such|n[o ]?t (?:exist|present|set\b|find|be found)|non ?existent|unknown key|missing|\bmiss\b|absent|empty|nothing|\bno node for\b|\bno (?:jobs?|tasks?|objects?|match(?:es|ing)?|rows?|documents?|values?|data|items?|messages?|elements?|records?|results?|entry|key)\b|\b(?:enoent|404|nil)\b|key error|^exhausted\b/;
const infrastructure =
  /\b(?:host|leader|primary|route|peer|server|session|connection|quorum|pointer|reply|getaddrinfo|enotfound|404 m?s)\b/;

/** Whether the error can be read as "nothing is there", unlike "no such host". */
export function mayMeanNothing(error: OpError): boolean {
  const meaning = meaningOf(error);
  if (meaning !== undefined) return meaning === 'absent';
  return `${error.code}:${error.message ?? ''}`
    .replaceAll(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replaceAll(/[^a-z\d:]+/g, ' ')
    .split(':')
    .some((part) => absence.test(part) && !infrastructure.test(part));
}
