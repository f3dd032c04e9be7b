// Says which calls a node leaves without an answer.

import { errorOf, isReply, isTimeout } from '../record/call-errors.ts';
import type { Loss } from './losses.ts';

const maxOtherErrors = 2;

/** `when` is a phrase such as `in the closing laps`. */
export function describeLoss({ of, example, others = [], failures, calls }: Loss, when: string): string {
  const how = isTimeout(example) ? 'time out' : `fail: ${errorOf(example)}`;
  if (of === 'service')
    return `its clients got answers to "${example.f}" in the warm-up, but ${when} these calls ${how}`;
  const subject = of === 'kind' ? `calls of "${example.f}"` : 'calls to it';
  const besides = others
    .slice(0, maxOtherErrors)
    .map((call) => `, or: ${errorOf(call)}`)
    .join('');
  const mayBeRefusal = example.ending === 'error' && isReply(example);
  const advice = mayBeRefusal
    ? '; if the store refuses them by design, and they have no effect, list that error in `definite`'
    : '';
  return `${when}, ${failures} of ${calls} ${subject} ${how}${besides}${advice}`;
}
