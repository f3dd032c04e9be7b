// Migrates a saved trial of the built-in register: an entry of a corpus, or a saved finding. Pure.

import { isJsonObject, type Json } from '../../checkers/json.ts';
import { currentMutantName } from './mutant-names.ts';

type Members = Readonly<Record<string, Json | undefined>>;

/** A trial that used a setting or a triggered fault that is gone gets the nearest one of today, and so replays as a different run. */
function migrateSettings({ draws: _draws, ...trial }: Members, eventFaults: readonly string[]): Members {
  const { workload, leases, core, mutant, events } = trial;
  const isEventFault = (name: Json): boolean => eventFaults.some((known) => known === name);
  return {
    ...trial,
    ...(workload === 'counter' && { workload: 'list' }),
    ...(leases === 'some' && { leases: 'all' }),
    ...(core === 'hearing' && { core: 'any' }),
    ...(typeof mutant === 'string' && { mutant: currentMutantName(mutant) }),
    ...(Array.isArray(events) && { events: events.filter(isEventFault) }),
  };
}

/** Versions up to 0.2.0 named a broken rule only at the beginning of the summary. */
function withRule(finding: Members): Members {
  const { kind, summary } = finding;
  if (kind !== 'invariant' || typeof summary !== 'string') return finding;
  const [rule] = summary.split(':');
  return { rule, ...finding };
}

/**
 * A file's format number only says whether it has a scenario, so this takes every file, and leaves today's as they are.
 * `eventFaults` names the triggered faults of today.
 */
export function migrateTrial(stored: Json, eventFaults: readonly string[]): unknown {
  if (!isJsonObject(stored)) return stored;
  const { trial, finding } = stored;
  return {
    ...stored,
    ...(isJsonObject(trial) && { trial: migrateSettings(trial, eventFaults) }),
    ...(isJsonObject(finding) && { finding: withRule(finding) }),
  };
}
