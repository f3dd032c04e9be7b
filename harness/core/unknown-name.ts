// The error for a name that does not exist.

import { UsageError } from './errors.ts';
import { allowedInstead, didYouMean } from './nearest-word.ts';

const maxListed = 40;

/**
 * A one-line error with the unknown name, the allowed names and the closest match. `listedBy` is the command that lists
 * them.
 */
export function unknownName(
  what: string,
  name: string,
  allowed: readonly string[],
  listedBy = 'faultline list',
): UsageError {
  const isLong = allowed.length > maxListed;
  if (name === '') {
    const names = isLong ? `see ${listedBy}` : `allowed: ${allowed.join(', ')}`;
    return new UsageError(`${what}: a name is missing; ${names}`);
  }
  const suggestion = isLong ? `see ${listedBy}${didYouMean(name, allowed)}` : allowedInstead(name, allowed);
  return new UsageError(`${what}: unknown '${name}'; ${suggestion}`);
}

/** The entry with this name. Throws UsageError if there is none. */
export function entryNamed<T extends { readonly name: string }>(
  what: string,
  name: string,
  entries: readonly T[],
): T {
  const found = entries.find((entry) => entry.name === name);
  if (found !== undefined) return found;
  const names = entries.map((entry) => entry.name);
  throw unknownName(what, name, names, `faultline list${what === '--mutant' ? ' mutants' : ''}`);
}
