// Tells apart what an action or a property can throw: a failed assertion, a bug in the test, or an error of the system.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { inspect, stripVTControlCharacters } from 'node:util';
import type { Failure } from '../../../checkers/actions/steps.ts';
import { isInPackage, placesOf, type SourceLine } from '../../../harness/core/error-place.ts';
import { causes, errorText } from '../../../harness/core/error-text.ts';
import { isFailedAssertion } from '../../../harness/core/failed-assertion.ts';
import { isOutageError, isOutageText } from '../../../harness/core/outage-errors.ts';
import { ResultError } from '../clients/call-results.ts';

interface Comparison {
  readonly expected?: unknown;
  readonly actual?: unknown;
}

interface AssertionError extends Comparison {
  readonly message?: string;
  /** Set by `node:assert`. */
  readonly operator?: string;
  readonly generatedMessage?: boolean;
  /** Set by Jest. */
  readonly matcherResult?: Comparison & { readonly name?: string; readonly pass?: boolean };
}

const maxSummaryLength = 240;
const maxDetailLength = 2_000;
const equalities = ['==', 'strictEqual', 'deepEqual', 'deepStrictEqual', 'toBe', 'toEqual', 'toStrictEqual'];
/** For `resolves` and `rejects`, Jest and Vitest keep the promise's error only as text, after these words. */
const quotedRejection = /^(?:promise rejected|Rejected to value:|Received message:) (.*)/m;

/** Undefined unless an assertion failed. Helpers for retries and transactions may have wrapped it in another error. */
export function failureOf(error: unknown): Failure | undefined {
  const assertion: AssertionError | undefined = causes(error).find(
    (each) => isFailedAssertion(each) && (each === error || placeInTest(each) !== undefined),
  );
  // `assert.rejects` and `assert.ifError` also fail for an error that says nothing about the system.
  if (assertion === undefined || (assertion.actual instanceof Error && isOutageError(assertion.actual)))
    return undefined;
  const message = stripVTControlCharacters(assertion.message ?? '').trim();
  if (quotesOutage(assertion, message)) return undefined;
  const { expected, actual } = assertion.matcherResult ?? assertion;
  const place = placeInTest(assertion);
  const source = place && sourceAt(place);
  return {
    summary: oneLine(summaryOf(assertion, message, source)),
    ...(message.includes('\n') && { message: cut(message, maxDetailLength) }),
    ...(hasValues(assertion) && { expected: detailOf(expected), actual: detailOf(actual) }),
    ...(place && { location: locationOf(place) }),
    ...(source && { source }),
  };
}

function summaryOf(assertion: AssertionError, message: string, source: string | undefined): string {
  const { generatedMessage, operator = '', matcherResult } = assertion;
  if (matcherResult?.pass === false && equalities.includes(matcherResult.name ?? ''))
    return valuesText(matcherResult);
  if (generatedMessage === undefined || !equalities.includes(operator)) return message;
  if (!hasValues(assertion)) return generatedMessage ? (source ?? message) : message;
  const values = valuesText(assertion);
  return generatedMessage ? values : `${message.split('\n')[0]}: ${values}`;
}

function valuesText({ expected, actual }: Comparison): string {
  return `expected ${briefOf(expected)}, got ${briefOf(actual)}`;
}

/** `assert.ok` compares with `true`, which says nothing. */
function hasValues(assertion: AssertionError): boolean {
  const { expected, actual } = assertion.matcherResult ?? assertion;
  if (assertion.operator === '==' && expected === true) return false;
  return expected !== undefined || actual !== undefined;
}

function quotesOutage(assertion: AssertionError, message: string): boolean {
  const rejection = quotedRejection.exec(message)?.[1];
  return rejection !== undefined && (isOutageText(rejection) || isOutageError(Object(assertion).cause));
}

/** The error with its line, if it is a bug in the test. */
export function testBugOf(error: unknown): string | undefined {
  return isTestBug(error) ? errorWithLocation(error) : undefined;
}

export function errorWithLocation(error: unknown): string {
  const place = placeInTest(error);
  return `${errorText(error)}${place === undefined ? '' : ` (${locationOf(place)})`}`;
}

/** A broken connection can cause a TypeError in `fetch` or inside a driver, and a cut-off reply a SyntaxError. */
function isTestBug(error: unknown): boolean {
  if (error instanceof ResultError || error instanceof ReferenceError) return true;
  if (!(error instanceof TypeError || error instanceof RangeError)) return false;
  if (error.cause !== undefined) return Object(error.cause).code === 'ERR_INVALID_URL';
  const [thrownAt] = placesOf(error);
  return thrownAt !== undefined && !isInPackage(thrownAt);
}

function placeInTest(error: unknown): SourceLine | undefined {
  return placesOf(error).find((place) => !isInPackage(place));
}

function locationOf({ file, line }: SourceLine): string {
  return `${basename(file)}:${line}`;
}

function sourceAt({ file, line }: SourceLine): string | undefined {
  try {
    return oneLine(readFileSync(file, 'utf8').split('\n')[line - 1] ?? '');
  } catch {
    return undefined;
  }
}

function briefOf(value: unknown): string {
  return cut(
    inspect(value, { maxArrayLength: 5, breakLength: Infinity, compact: true }),
    maxSummaryLength / 2,
  );
}

function detailOf(value: unknown): string {
  return cut(inspect(value, { depth: 6 }), maxDetailLength);
}

export function oneLine(text: string): string {
  return cut(text.trim().replaceAll(/\s+/g, ' '), maxSummaryLength);
}

function cut(text: string, maxLength: number): string {
  return text.length <= maxLength ? text : `${text.slice(0, maxLength - 1)}…`;
}
