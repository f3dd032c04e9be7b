// Decides whether a valid verdict rests on too few answers. Refusals by nodes under a fault are expected, and a failed comparison
// is an answer, so a low share of ok operations alone is no reason to doubt it.

import { countText } from '../../text/safe-text.ts';

/** With fewer answers than this, most operations must have got one. */
const minAnswers = 100;
/** Below this share, the system hardly served, however long the run was. */
const minShare = 0.1;

/** Undefined if the evidence is sufficient. */
export function thinEvidenceText(answers: number, operations: number): string | undefined {
  if (answers >= operations * (answers < minAnswers ? 0.5 : minShare)) return undefined;
  return `Only ${countText(answers)} of ${countText(operations)} operations got an answer`;
}
