// Recognizes the errors of assertion libraries, and finds the error that such an assertion was about.

import { stripVTControlCharacters } from 'node:util';
import { placesOf } from './error-place.ts';

interface Thrown extends Error {
  readonly code?: unknown;
  readonly actual?: unknown;
  readonly matcherResult?: { readonly name?: string };
}

/** Whether `node:assert`, Chai, supertest, or the `expect` of Vitest, Jest or Playwright threw this error. */
export function isFailedAssertion(error: unknown): boolean {
  const thrown = Object(error) as Thrown;
  if (hidesRejection(thrown)) return false;
  return (
    thrown.code === 'ERR_ASSERTION' ||
    thrown.name === 'AssertionError' ||
    'matcherResult' in thrown ||
    thrown.constructor?.name === 'JestAssertionError' ||
    isMatcherError(thrown) ||
    isOfSupertest(thrown)
  );
}

/** Jest's `toMatchObject` may keep nothing of an error that lacks the compared members, so that it could be an outage. */
export function hidesRejection(error: unknown): boolean {
  const message = messageOf(Object(error) as Thrown);
  if (!message.startsWith('expect(received).rejects.toMatchObject')) return false;
  const members = message.match(/^\+ +".*/gm) ?? [];
  return members.length > 0 && members.every((member) => member.endsWith(': undefined,'));
}

/** A matcher got a value of the wrong type, such as `null` for a record that is lost. */
function isMatcherError(thrown: Thrown): boolean {
  const message = messageOf(thrown);
  // A misuse of `rejects` or `resolves` says nothing about the system.
  if (/must be a promise|must provide a Promise/.test(message)) return false;
  if (/^expect\(.*\n\nMatcher error: /.test(message)) return true;
  return thrown instanceof TypeError && /\/@vitest\/(?:expect|utils)\//.test(placesOf(thrown)[0]?.file ?? '');
}

function isOfSupertest(thrown: Thrown): boolean {
  return (
    messageOf(thrown).startsWith('expected ') &&
    placesOf(thrown).some(({ file }) => file.includes('/node_modules/supertest/'))
  );
}

/** Whether a schema library, such as zod or Valibot, rejected a value. */
export function isSchemaError(error: unknown): boolean {
  return /^(?:\$?Zod|Vali)Error$/.test(String(Object(error).name));
}

/** The error or HTTP status that a failed assertion got, in every form that it has kept: as an object, or only as text. */
export function receivedErrors(assertion: unknown): readonly unknown[] {
  const thrown = Object(assertion) as Thrown;
  const { actual, cause, matcherResult } = thrown;
  const message = messageOf(thrown);
  return [
    actual instanceof Error ? actual : undefined,
    cause,
    ...quotedErrors(message, actual),
    matcherResult?.name === 'toPass' ? retriedError(message) : undefined,
    isOfSupertest(thrown) ? statusIn(message) : undefined,
  ].filter((each) => each !== undefined);
}

function quotedErrors(message: string, actual: unknown): readonly unknown[] {
  // Vitest and chai-as-promised
  if (/^expected (?:.* to throw .* but |promise to be .* but (?:got|it was rejected with) )/.test(message))
    return [actual];
  // Vitest's `toMatchObject` keeps the start of the error's message, and the members that it compared.
  const start = /^expected ((?:\w*Error|error|DOMException)\b.*) to match object /.exec(message)?.[1];
  if (start !== undefined)
    return [start, actual instanceof Error ? undefined : membersText(JSON.stringify(actual) ?? '')];
  // Jest and Playwright
  const quoted = /^(?:Rejected to value|Received message): (.*)/m.exec(message)?.[1];
  if (quoted !== undefined || !message.startsWith('expect(received).rejects.')) return [quoted];
  return [membersText(message.match(/^(?:\+|Received:) .*/gm)?.join('\n') ?? '')];
}

/** Without its message, an error may be left with only the number that gRPC or MongoDB gives to an outage. */
function membersText(json: string): string {
  return json
    .replaceAll(/"(\w+)": ?"?/g, '$1: ')
    .replace(/\bcode: (?:1|4|14|91|11600)\b/, 'code: UNAVAILABLE');
}

/** Playwright's `toPass` keeps the message of the last error, which may come from another assertion. */
function retriedError(message: string): string | undefined {
  const [last = ''] = message.split('\n\nCall Log:');
  return /^expect(?:ed\b|\()/i.test(last) ? statusIn(last) : last;
}

/** The status in supertest's message, such as `HTTP 503`. */
function statusIn(message: string): string | undefined {
  return /^expected \d+ ".*", got (\d+) ".*"$/.exec(message)?.[1]?.replace(/^/, 'HTTP ');
}

function messageOf({ message }: Thrown): string {
  return typeof message === 'string' ? stripVTControlCharacters(message) : '';
}

/** The error code of a call to a store whose adapter function failed an assertion. */
export const failedAssertionCode = 'client-assertion';
