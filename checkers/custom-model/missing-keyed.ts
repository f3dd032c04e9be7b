// A model that omits `keyed` may describe one key or the whole store. A history with several keys gets a verdict only if both agree.

import type { CheckResult } from '../checker.ts';

/** The search over all keys at once may take very long, and the user can settle the question in less time. */
export const unsplitTimeoutMs = 3_000;

export const keyedQuestion =
  'the model does not say whether each key is a separate object; set keyed: true in it if so, and keyed: false if not';

/** `byKey` is the result with each key on its own, and `unsplit` the validity with all keys as one object. */
export function reconcileKeyings(byKey: CheckResult, unsplit: CheckResult['validity']): CheckResult {
  if (byKey.validity === unsplit) return byKey;
  const verdicts = `The history is ${byKey.validity} with keyed: true, and ${unsplit} with keyed: false`;
  return { validity: 'unknown', summary: `${keyedQuestion}. ${verdicts}` };
}
