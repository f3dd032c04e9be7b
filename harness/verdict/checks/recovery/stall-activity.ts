// Adds to the sentence of a stall what the nodes sent each other during it.

import type { RaftFindings } from '../../../../checkers/raft/check-raft.ts';
import type { Outcome } from '../../outcomes/outcome.ts';

/** The clause comes last, so that the headline stays the same. */
export function withActivity(outcome: Outcome, check: string, findings: RaftFindings | undefined): Outcome {
  const result = outcome.parts?.[check];
  const stall = findings?.stalls?.find((each) => each.check === check);
  if (stall === undefined || result?.validity !== 'invalid') return outcome;
  const sentence = `${result.summary}; ${stall.text}`;
  const violations = result.violations?.map((violation) => ({ ...violation, sentence }));
  return {
    parts: { [check]: { ...result, summary: sentence, ...(violations && { violations }) } },
    items: outcome.items.map((item) => (item.status === 'violated' ? { ...item, detail: sentence } : item)),
  };
}
