// What a pair with nil, such as `[3 nil]`, says about a history in Jepsen's notation.

import { NO_PAIR } from '../../history/columns.ts';
import type { History } from '../../history/history.ts';
import { invocationsWhere } from '../../history/operation-kinds.ts';
import { bare } from '../../json-errors.ts';

/** The first read whose value is `[key nil]`, or `[key [nil nil]]` with versions. */
export function firstKeyedRead(history: History): number | undefined {
  const { dictionary } = history.raw;
  const nil = dictionary.intern(null);
  return firstCall(history, 'read', (value) => {
    const [first, second] = [dictionary.member(value, 0), dictionary.member(value, 1)];
    if (first === NO_PAIR || first === nil) return false;
    const isNilPair = dictionary.member(second, 0) === nil && dictionary.member(second, 1) === nil;
    return second === nil || isNilPair;
  });
}

/** Nil alone is an absent value. Within a pair its meaning is unknown, so the history cannot be checked. */
export function findAmbiguousNil(
  history: History,
): { readonly index: number; readonly message: string } | undefined {
  const { dictionary } = history.raw;
  const nil = dictionary.intern(null);
  const cas = firstCall(history, 'cas', (value) => {
    const second = dictionary.member(value, 1);
    const isAmbiguous = second === nil || dictionary.member(second, 0) !== NO_PAIR;
    return dictionary.member(value, 0) === nil && isAmbiguous;
  });
  const read = firstCall(
    history,
    'read',
    (value) => dictionary.member(value, 0) === nil && dictionary.member(value, 1) === nil,
  );
  const index = Math.min(cas ?? Infinity, read ?? Infinity);
  if (index === Infinity) return undefined;
  const message =
    index === cas
      ? `cas has the value ${bare(JSON.stringify(history.value(index)))}, where nil could mean an absent key or a version; record it as [old new] without nil, or put versions in all values and use the versioned-register model`
      : 'read has the value [nil nil], which suggests a versioned register; put versions in all values and use the versioned-register model';
  return { index, message };
}

/** The first invocation of `f` whose value, a dictionary number, is an array that may contain nil and satisfies `test`. */
function firstCall(history: History, f: string, test: (value: number) => boolean): number | undefined {
  const { value } = history.raw.columns;
  return invocationsWhere(history, (kind) => kind.f === f && kind.argument === 'array').find((id) =>
    test(value[id]!),
  );
}
