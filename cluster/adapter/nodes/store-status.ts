// Validates what an adapter's `status` returns.

import { UsageError } from '../../../harness/core/errors.ts';
import { misspelledWord } from '../../../harness/core/nearest-word.ts';
import type { NodeStatus } from '../../../harness/core/system.ts';
import { describeResult } from '../clients/call-results.ts';

type Reported = Omit<NodeStatus, 'generation' | 'incarnation'>;

const numberFields = ['term', 'commitIndex', 'appliedIndex'];
const fields = [...numberFields, 'matchIndex', 'role', 'hash', 'hashAt'];

/** Numbers may be strings, as many JSON APIs send them. Throws UsageError. */
export function parseStatus(result: unknown): Reported {
  if (typeof result !== 'object' || result === null || Array.isArray(result) || result instanceof Response)
    throw new UsageError(
      `status must return an object such as { term: 2, role: 'leader' }; it returned ${describeResult(result)}`,
    );
  refuseMisspelling(Object.keys(result));
  const given = Object.entries(result).filter(([, value]) => value !== undefined && value !== null);
  const entries = given.filter(([name]) => fields.includes(name));
  // A server that is starting may answer with an error, so this costs only the sample.
  if (entries.length === 0 && given.length > 0)
    throw new Error(`it returned ${describeResult(result)}, which has none of ${fields.join(', ')}`);
  const status: Reported = Object.fromEntries(
    entries.map(([name, value]) => [
      name,
      name === 'matchIndex' ? parseMatchIndex(value) : parseField(name, value),
    ]),
  );
  if (status.hash === undefined) {
    const { hashAt: _, ...others } = status;
    return others;
  }
  const hashAt = status.hashAt ?? status.appliedIndex;
  if (hashAt === undefined) throw new UsageError('status returned a hash without appliedIndex or hashAt');
  return { ...status, hashAt: String(hashAt) };
}

/** An adapter may pass on its server's reply with further fields, but a misspelled one would leave an invariant unchecked. */
function refuseMisspelling(names: readonly string[]): void {
  const absent = fields.filter((field) => !names.includes(field));
  for (const name of names) {
    const meant = fields.includes(name) ? undefined : misspelledWord(name, absent);
    if (meant !== undefined)
      throw new UsageError(`status returned the unknown field '${name}'; did you mean '${meant}'?`);
  }
}

function parseField(name: string, value: unknown): string | number {
  const isScalar = typeof value === 'string' || typeof value === 'number' || typeof value === 'bigint';
  const isNumber = numberFields.includes(name);
  if (isScalar && !isNumber && (name !== 'role' || typeof value === 'string')) return String(value);
  if (isNumber && isNumeric(value)) return Number(value);
  throw new UsageError(
    `status returned ${describeResult(value)} as ${name}; expected ${isNumber ? 'a number' : 'a string'}`,
  );
}

function parseMatchIndex(value: unknown): Readonly<Record<string, number>> {
  const entries: [unknown, unknown][] = value instanceof Map ? [...value] : Object.entries(Object(value));
  if (typeof value !== 'object' || !entries.every(([, index]) => isNumeric(index)))
    throw new UsageError(
      `status returned ${describeResult(value)} as matchIndex; expected an index for each follower, such as { n2: 7, n3: 5 }`,
    );
  return Object.fromEntries(entries.map(([follower, index]) => [String(follower), Number(index)]));
}

function isNumeric(value: unknown): boolean {
  return (
    ['string', 'number', 'bigint'].includes(typeof value) && value !== '' && Number.isFinite(Number(value))
  );
}
