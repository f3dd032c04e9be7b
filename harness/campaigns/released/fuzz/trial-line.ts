// Adds to a trial line of versions up to 0.2.0 what they wrote only in sentences. The patterns are their wording, so they never
// change.

import { stableLine } from '../../../core/crash-logs/crash-site.ts';
import { reasonOf } from '../../../verdict/verdict-sentence.ts';
import type { TrialLine, TrialViolation } from '../../fuzz/trial-line.ts';

/** Returns a current line unchanged. */
export function migrateReleasedLine(line: TrialLine): TrialLine {
  const { finding, violations, note, cause } = line;
  if (violations !== undefined) return { ...line, violations: violations.map(withEvent) };
  const sentence = finding?.summary ?? note;
  if (sentence === undefined || cause !== undefined) return line;
  const reason = reasonOf({ sentence });
  if (finding === undefined || finding.kind === 'harness')
    return reason === sentence ? line : { ...line, note: reason, cause: reason.split('; ')[0] ?? '' };
  const signature = stableLine(reason.split(/: | on key /)[0] ?? '');
  return { ...line, violations: [{ signature, sentence: reason }] };
}

function withEvent(violation: TrialViolation): TrialViolation {
  const { signature, sentence, event } = violation;
  if (event !== undefined || !signature.startsWith('watch: ')) return violation;
  if (sentence.includes('reported progress')) return { ...violation, event: { type: 'progress' } };
  const [, type, revision] = /skipped (?:the|a) (put|delete) [^;]*? at revision (\d+)/.exec(sentence) ?? [];
  if (revision === undefined) return violation;
  return { ...violation, event: { type: type === 'put' ? 'put' : 'delete', revision } };
}
