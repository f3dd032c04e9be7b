// Tells apart what an action or a property can throw: a failed assertion, a bug in the test, or an error of the system.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { inspect, stripVTControlCharacters } from 'node:util';
import type { Failure } from '../../../checkers/actions/steps.ts';
import { isInPackage, placesOf, type SourceLine } from '../../../harness/core/error-place.ts';
import { causes, errorText } from '../../../harness/core/error-text.ts';
import { isFailedAssertion, receivedErrors } from '../../../harness/core/failed-assertion.ts';
import { isOutageError } from '../../../harness/core/outage-errors.ts';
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

type OutageTest = (error: unknown) => boolean;

/** Undefined unless an assertion failed. Helpers for retries and transactions may have wrapped it in another error. */
export function failureOf(error: unknown, isOutage: OutageTest = isOutageError): Failure | undefined {
  const assertion: AssertionError | undefined = causes(error).find(
    (each) => isFailedAssertion(each) && (each === error || placeInTest(each) !== undefined),
  );
  if (assertion === undefined || isAboutOutage(assertion, isOutage)) return undefined;
  const message = stripVTControlCharacters(assertion.message ?? '').trim();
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

/** An assertion about a rejection or an HTTP status also fails for an outage, which a fault may have caused. */
export function isAboutOutage(assertion: AssertionError, isOutage: OutageTest): boolean {
  return [...receivedErrors(assertion), ...receivedStatus(assertion)].some(isOutage);
}

/** Only the line of code tells `equal(reply.status, 200)` from a comparison of two counts. */
function receivedStatus(assertion: AssertionError): readonly { readonly status: number }[] {
  const { expected, actual } = assertion.matcherResult ?? assertion;
  if (typeof actual !== 'number' || typeof expected !== 'number') return [];
  if (actual < 100 || expected < 100 || expected >= 500 || actual === expected) return [];
  const place = placeInTest(assertion);
  const isStatus = /\bstatus(?:Code)?(?:\(\))?\s*[,)]/.test((place && sourceAt(place)) ?? '');
  return isStatus ? [{ status: actual }] : [];
}

/** For an adapter under which any error but an outage is a violation. */
export function failureOfError(error: unknown): Failure {
  const place = placeInTest(error);
  const source = place && sourceAt(place);
  return {
    summary: oneLine(`it threw an error that is not an outage: ${errorText(error)}`),
    ...(place && { location: locationOf(place) }),
    ...(source && { source }),
  };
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
