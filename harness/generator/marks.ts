// Marks the calls that Faultline adds to a test. The mark travels beside the call, so that clients never see it.

import type { AddedMark } from '../../checkers/history/added-calls.ts';
import { type Next, type Planned, type Wrapper, wrapper } from './generator.ts';

export interface MarkedCall extends Planned {
  readonly added?: AddedMark;
}

/** A call that has a mark keeps it. */
export function marked(next: Next, added: AddedMark): Next {
  if (next.kind !== 'op') return next;
  const op: MarkedCall = { added, ...next.op };
  return { ...next, op };
}

export function markedAs(added: AddedMark): Wrapper {
  return wrapper(undefined, { next: (self, context) => marked(self.pass(self.inner.next(context)), added) });
}
