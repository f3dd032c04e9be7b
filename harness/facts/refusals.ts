// Reads from the outcome of a call which nodes have refused it. Pure.

import { assertedOutageCode, listedOutageCode } from '../../checkers/actions/steps.ts';
import { isAnsweredNo } from '../../checkers/history/answers-no.ts';
import type { Op } from '../../checkers/history/operation.ts';
import type { NodeName } from '../core/environment.ts';

/** Many adapters list no definite errors, so a follower's "not the leader" is an ordinary error. */
const refusalCodes: readonly unknown[] = [
  'refused',
  'not-acknowledged',
  'store-error',
  assertedOutageCode,
  listedOutageCode,
];

/** The member of a timeout's `ext` with the nodes that had refused the call before its last node got it. */
export const passedOnField = 'passedOnBy';

/** The nodes that turned a call away. A client may have passed it on from its own node to others. */
export function refusingNodes(invocation: Op, { node, error, ext }: Op): readonly NodeName[] {
  if (Array.isArray(ext?.['refusedBy'])) return ext['refusedBy'].map(String);
  const own = node === invocation.node ? [] : [invocation.node];
  const isRefusal = refusalCodes.includes(error?.code) && !isAnsweredNo(error);
  return [...own, ...(isRefusal ? [node] : [])].flatMap((each) => each ?? []);
}
