// testdata/thrown-errors.jsonl has what real clients threw against servers that refused, reset, closed, hung or rejected a call,
// and what assertion libraries made of those errors.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { causes } from '../../../harness/core/error-text.ts';
import { isFailedAssertion } from '../../../harness/core/failed-assertion.ts';
import { type ErrorLists, outcomeOfError } from './error-outcomes.ts';

interface Row {
  readonly is: 'outage' | 'hidden outage' | 'assertion' | 'other';
  readonly by: string;
  readonly when: string;
  readonly error: unknown;
}

function revive(_key: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || !('class' in value)) return value;
  const {
    class: name,
    base,
    frames = [],
    ...members
  } = value as { class: string; base?: string; frames?: string[] };
  const Class = Object.defineProperty(class extends (base === undefined ? Error : TypeError) {}, 'name', {
    value: name,
  });
  const stack = frames.map((file) => `\n    at /app/${file}:1:1`).join('');
  return Object.assign(
    new Class(),
    members,
    { stack },
    'matcherResult' in members && { matcherResult: members.matcherResult ?? undefined },
  );
}

const rows = readFileSync(new URL('testdata/thrown-errors.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line, revive) as Row);

const step = { name: 'p', kind: 'always' } as const;

function kindOf(error: unknown, lists: ErrorLists = {}): string | undefined {
  const outcome = outcomeOfError(error, step, lists);
  return outcome.type === 'ok' ? 'violation' : outcome.error?.code;
}

function thrownBy(work: () => void): unknown {
  try {
    return work();
  } catch (error) {
    return error;
  }
}

/** A schema may have been applied to an error reply, and `toPass` does not say what kind of error it has retried. */
function expectedKind({ is, by, error }: Row): string {
  if (is === 'outage') return causes(error).some(isFailedAssertion) ? 'asserted-outage' : 'store-error';
  if (by === 'zod') return 'invalid-reply';
  return is === 'assertion' || by === 'playwright' ? 'violation' : 'unrecognized-error';
}

describe.each([...new Set(rows.map(({ by }) => by))])('the errors of %s', (library) => {
  const own = rows.filter(({ by }) => by === library);
  const wrong = (isRight: (row: Row) => boolean): readonly string[] =>
    own.filter((row) => !isRight(row)).map(({ when }) => when);

  it('are told apart', () => {
    expect(wrong((row) => kindOf(row.error) === expectedKind(row))).toEqual([]);
  });

  it('are outages or violations if the adapter lists its outages', () => {
    const strictKind = (row: Row): string => (row.is.endsWith('outage') ? expectedKind(row) : 'violation');
    expect(wrong((row) => kindOf(row.error, { outageErrors: [] }) === strictKind(row))).toEqual([]);
  });
});

it('knows the outages that an adapter lists, also as causes and inside assertions', () => {
  const busy = Object.assign(new Error('slow down'), { status: 429 });
  const errors = [busy, new Error('failed', { cause: busy }), thrownBy(() => assert.ifError(busy))];
  expect(errors.map((error) => kindOf(error, { outageErrors: [429] }))).toEqual([
    'listed-outage',
    'listed-outage',
    'asserted-outage',
  ]);
  expect(errors.map((error) => kindOf(error, { outageErrors: [428] }))).toEqual(
    errors.map(() => 'violation'),
  );
  expect(kindOf(busy, { outageErrors: [], definite: [429] })).toBe('refused');
  expect(outcomeOfError(busy, step, { outageErrors: [] }, true).type).toBe('info');
});

it("knows a status in a Node.js response, and nginx's words for 503", () => {
  const withStatus = (statusCode: number) => Object.assign(new Error('failed'), { response: { statusCode } });
  const errors = [withStatus(500), new Error('503 Service Temporarily Unavailable'), withStatus(404)];
  expect(errors.map((error) => kindOf(error, { outageErrors: [] }))).toEqual([
    'store-error',
    'store-error',
    'violation',
  ]);
});

it('knows a listed status that is only in the message, but no other number', () => {
  const errors = [new Error('HTTP 429'), new Error('order 429 is gone')];
  expect(errors.map((error) => kindOf(error, { outageErrors: [429] }))).toEqual([
    'listed-outage',
    'violation',
  ]);
});

it('tells a comparison of HTTP statuses from one of counts', () => {
  const [reply, count] = [{ status: 503 }, 503];
  expect(kindOf(thrownBy(() => assert.equal(reply.status, 200)))).toBe('asserted-outage');
  expect(kindOf(thrownBy(() => expect(reply.status).toBe(409)))).toBe('asserted-outage');
  expect(kindOf(thrownBy(() => assert.equal(count, 200)))).toBe('violation');
  expect(kindOf(thrownBy(() => assert.ok(reply.status < 500)))).toBe('violation');
  reply.status = 404;
  expect(kindOf(thrownBy(() => assert.equal(reply.status, 200)))).toBe('violation');
});
