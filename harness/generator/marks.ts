// Marks the calls that Faultline adds to a test, and those of a script. The mark travels beside the call, so that clients never see it.

import type { AddedMark } from '../../checkers/history/added-calls.ts';
import type { Op } from '../../checkers/history/operation.ts';
import { type Next, type Planned, type Wrapper, wrapper } from './generator.ts';

export interface MarkedCall extends Planned {
  readonly added?: AddedMark;
  /** The call goes to the thread's own node, even if its client follows the leader. */
  readonly isDirect?: boolean;
  /** Present if a script has asked for the call. */
  readonly step?: StepHooks;
}

export interface StepHooks {
  /** The script's line, for the history. */
  readonly place: string | undefined;
  begin(): void;
  end(completion: Op): void;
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
