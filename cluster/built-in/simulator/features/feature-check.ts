// What a feature check is, and how it fails.

import { isDeepStrictEqual } from 'node:util';
import type { CheckedCluster } from './checked-cluster.ts';

/** One claim of docs/reference/register-api.md, with a script that puts it to the test on a new cluster. */
export interface FeatureCheck {
  readonly claim: string;
  /** The initial voters are n1, n2 and so on. Default: 3. */
  readonly nodes?: number;
  /** Flags of the node server. */
  readonly flags?: readonly string[];
  readonly hasSlowDisks?: true;
  /** The script gets empty machines instead of a cluster that serves. */
  readonly startsNodes?: true;
  /** Throws if the claim is false. */
  readonly run: (cluster: CheckedCluster) => Promise<void>;
}

export class FeatureError extends Error {
  override name = 'FeatureError';
}

const maxExcerptLength = 160;

export function excerpt(text: string): string {
  return text.length > maxExcerptLength ? `${text.slice(0, maxExcerptLength)}…` : text;
}

export function ensure(condition: boolean, failure: string): asserts condition {
  if (!condition) throw new FeatureError(failure);
}

export function ensureEqual(what: string, actual: unknown, expected: unknown): void {
  if (isDeepStrictEqual(actual, expected)) return;
  const show = (value: unknown): string => excerpt(JSON.stringify(value) ?? 'absent');
  throw new FeatureError(`${what} was ${show(actual)} instead of ${show(expected)}`);
}

export function ensureAtMost(what: string, actual: number, max: number): void {
  ensure(actual <= max, `${what} was ${Math.round(actual)}, and must be at most ${max}`);
}
