// Migrates a saved finding, and a fault schedule. Pure.

import { elementsOf, ifObject, type Members, membersOf, omit } from './members.ts';
import { migrateCommand, needsFirstStartLoss } from './test-settings.ts';

/** These members chose among the tests of several versions. */
function withoutVersion(stored: Members): Members {
  return omit(stored, 'writtenFor', 'hasDeletes', 'isOfRecovery', 'durableStart');
}

/** From format 1 to format 2. People edit these files, so either format may name a version. */
export function migrateFinding(stored: unknown): unknown {
  const { format, test: command, faults, durableStart } = membersOf(stored);
  if (format !== 1) return ifObject(stored, withoutVersion);
  const finding = { ...withoutVersion(membersOf(stored)), format: 2 };
  if (typeof command !== 'string') return finding;
  const losesFirstStart = needsFirstStartLoss({ command, faults: elementsOf(faults), durableStart });
  return { ...finding, test: migrateCommand(command) + (losesFirstStart ? ' --first-start-loss' : '') };
}

/** People write these files too, so their format stays 1. */
export function migrateSchedule(stored: unknown): unknown {
  return ifObject(stored, withoutVersion);
}
