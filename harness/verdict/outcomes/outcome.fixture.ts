// A check's outcome in the form that tests compare.

import { listsOf } from '../../../checkers/items.ts';
import { nothingToSay, type Outcome } from './outcome.ts';

/** `result` is its first part. */
export function sorted({ items, parts = {} }: Outcome = nothingToSay) {
  const { checklist, excused = [], omissions = [] } = listsOf(items);
  return { result: Object.values(parts)[0], checklist, excused, omissions };
}
