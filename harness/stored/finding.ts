// Migrates a saved finding, and a fault schedule. Pure.

import { isJsonObject, type Json } from '../../checkers/json.ts';
import { migrateCommand, needsFirstStartLoss } from './test-settings.ts';

/** These members chose among the tests of several versions. Every test now gets the same additions and rules. */
function withoutVersion(stored: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  const { writtenFor: _a, hasDeletes: _b, isOfRecovery: _c, durableStart: _d, ...members } = stored;
  return members;
}

/** Turns format 1 into format 2. Anything else is left to the schema. */
export function migrateFinding(stored: Json): unknown {
  if (!isJsonObject(stored) || stored['format'] !== 1) return stored;
  const finding = { ...withoutVersion(stored), format: 2 };
  const { test: command, faults, durableStart } = stored;
  if (typeof command !== 'string' || !Array.isArray(faults)) return finding;
  const flag = needsFirstStartLoss({ command, faults, durableStart }) ? ' --first-start-loss' : '';
  return { ...finding, test: migrateCommand(command) + flag };
}

/** People write these files too, so their format number stays 1. */
export function migrateSchedule(stored: Json): unknown {
  return isJsonObject(stored) ? withoutVersion(stored) : stored;
}
