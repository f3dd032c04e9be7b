// Migrates a gate's gate.json from format 1 to format 2.

import { violated } from '../../checkers/checklist.ts';
import { defined } from '../core/defined.ts';
import { migrateCampaign, withoutPinAdvice } from './campaign.ts';
import { migrateItems, withMigratedItems } from './items.ts';
import { eachObject, elementsOf, ifObject, type Members, membersOf, update } from './members.ts';
import { migrateArgv, migrateConfig } from './test-settings.ts';
import { withReason } from './verdict-sentence.ts';

export function migrateGate(stored: unknown): unknown {
  return ifObject(inFormat2(stored), (gate) =>
    update(migrateItems(gate), {
      results: (results) => ifObject(results, withItemsOfAttempts),
      verdict: withMigratedItems,
      campaign: migrateCampaign,
    }),
  );
}

function withItemsOfAttempts(results: Members): Members {
  const attempts = (stored: unknown): unknown => eachObject(stored, migrateItems);
  const entries = Object.entries(results).map(([name, result]) => [
    name,
    ifObject(result, (members) => update(members, { attempts })),
  ]);
  return Object.fromEntries(entries) as Members;
}

function inFormat2(stored: unknown): unknown {
  const gate = membersOf(stored);
  if (gate['format'] !== 1) return stored;
  const tests = elementsOf(gate['cells']).map(membersOf);
  return update(
    { ...gate, format: 2 },
    {
      policy: (policy) => ifObject(policy, migratePolicy),
      cells: (cells) => eachObject(cells, migrateTest),
      results: (results) => ifObject(results, (members) => migrateResults(members, tests)),
      verdict: (verdict) => ifObject(verdict, withReason),
      fuzz: (flags) => ifObject(flags, migrateConfig),
      notes: withoutPinAdvice,
    },
  );
}

function migratePolicy({ leastAvailability, longestRecoveryMs, ...policy }: Members): Members {
  return { ...policy, ...defined({ minAvailability: leastAvailability, maxRecoveryMs: longestRecoveryMs }) };
}

function migrateTest(test: Members): Members {
  return update(test, {
    words: (words) => (Array.isArray(words) ? migrateArgv(words) : words),
  });
}

function migrateResults(results: Members, tests: readonly Members[]): Members {
  const entries = Object.entries(results).map(([name, result]) => {
    const workload = String(tests.find((test) => test['name'] === name)?.['workload']);
    const attempts = (stored: unknown) =>
      eachObject(stored, (each) => migrateAttempt(withReason(each), workload));
    return [name, ifObject(result, (members) => update(members, { attempts }))];
  });
  return Object.fromEntries(entries) as Members;
}

/** Up to 0.2.0, an invalid test had no checklist, and could lack its violation. */
function migrateAttempt(attempt: Members, workload: string): Members {
  if (attempt['conclusion'] !== 'violation') return attempt;
  const sentence = String(attempt['reason']);
  return update(
    { checklist: [violated({ kind: 'check', name: workload }, sentence)], ...attempt },
    { violations: (violations) => (elementsOf(violations).length > 0 ? violations : [{ sentence }]) },
  );
}
