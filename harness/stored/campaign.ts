// Migrates a campaign's campaign.json from format 1 to format 2, and the lines of its trials.jsonl, which have no format.

import { type Conclusion, itemFor } from '../../checkers/checklist.ts';
import { oneRun } from '../../checkers/item-evidence.ts';
import { stableLine } from '../core/crash-logs/crash-site.ts';
import { migrateItems, withMigratedItems } from './items.ts';
import { eachObject, elementsOf, ifObject, type Members, membersOf, update } from './members.ts';
import { migrateConfig } from './test-settings.ts';
import { reasonInSentence, withReason } from './verdict-sentence.ts';

export function migrateCampaign(stored: unknown): unknown {
  return withMigratedItems(inFormat2(stored));
}

function inFormat2(stored: unknown): unknown {
  const campaign = membersOf(stored);
  if (campaign['format'] !== 1) return stored;
  return update(
    { excused: [], ...campaign, format: 2 },
    {
      plan: (plan) => ifObject(plan, (members) => migratePlan(members, campaign['ineffectiveFaults'])),
      verdict: (verdict) => ifObject(verdict, (members) => withChecklist(withReason(members))),
      findings: (findings) => eachObject(findings, (finding) => ({ faults: {}, ...finding })),
      notes: withoutPinAdvice,
    },
  );
}

/** Following that advice would no longer change anything. */
export function withoutPinAdvice(notes: unknown): unknown {
  return Array.isArray(notes)
    ? notes.filter((note) => !String(note).includes('is not pinned to a version'))
    : notes;
}

/** A plan without goals required only those of the named faults that a trial had drawn. */
function migratePlan(plan: Members, ineffectiveFaults: unknown = []): Members {
  const flags = migrateConfig(membersOf(plan['flags']));
  const required = flags['nemesis'] === undefined ? [] : elementsOf(ineffectiveFaults);
  return { goals: required.map((name) => ({ kind: 'fault', name })), ...migrateConfig(plan), flags };
}

function withChecklist(verdict: Members): Members {
  const { conclusion, reason } = verdict;
  const item = itemFor({ kind: 'run', name: 'campaign' }, conclusion as Conclusion, String(reason), oneRun);
  return { checklist: [item], ...verdict };
}

export function migrateTrialLine(stored: unknown): unknown {
  return ifObject(stored, (line) =>
    update(migrateItems(withViolations(line)), {
      campaign: (plan) => ifObject(plan, migratePlan),
      violations: distinctViolations,
    }),
  );
}

/** Up to 0.2.0, a line had only the sentence of its verdict. */
function withViolations(line: Members): Members {
  const { kind, summary = line['note'] } = membersOf(line['finding']);
  if ((line['violations'] ?? line['cause']) !== undefined || typeof summary !== 'string') return line;
  const reason = reasonInSentence(summary);
  if (kind === undefined || kind === 'harness')
    return reason === summary ? line : { ...line, note: reason, cause: reason.split('; ')[0] };
  const signature = stableLine(reason.split(/: | on key /)[0] ?? '');
  return { ...line, violations: [{ signature, sentence: reason }] };
}

/** Up to 0.10.0, a line could repeat a signature for each name that earlier versions had given it. */
function distinctViolations(violations: unknown): unknown {
  if (!Array.isArray(violations)) return violations;
  const names = violations
    .map(membersOf)
    .map(({ signature, accepted }) => JSON.stringify([signature, !accepted]));
  return violations.filter((_, i) => names.indexOf(names[i] ?? '') === i);
}
