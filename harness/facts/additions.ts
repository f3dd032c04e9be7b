// What Faultline has added to a test, as its run saves it. The table in harness/plan/additions/table.ts decides that.

import type { PinnedVersion } from '../core/pinned-versions.ts';

export type AdditionName =
  | 'laps'
  | 'error-sample'
  | 'failover'
  | 'growing-intervals'
  | 'quiet-waits'
  | 'write-once-keys'
  | 'deletes'
  | 'mixed-deletes'
  | 'size-search'
  | 'witness-key'
  | 'recovery-wait'
  | 'replica-wait'
  | 'last-look'
  | 'raft-stop'
  | 'control-run'
  | 'rerun';

/** A test without a pin counts as written for one of the two versions before pins. */
export type TestVersion = '0.6' | '0.7' | PinnedVersion;

/** Versions up to 0.7.0 stored none of these. */
export interface PlannedAdditions {
  readonly additions?: readonly AdditionName[];
  /** Those that the test would have had, but for `--without`. */
  readonly turnedOff?: readonly AdditionName[];
  /** Its deletes are turned off by a hand-written schedule, and not by the user's flags. */
  readonly scheduleDropsDeletes?: true;
  /** Absent for the built-in register. */
  readonly writtenFor?: TestVersion;
  readonly isPinned?: true;
  readonly marksAddedCalls?: true;
}

export function adds({ additions = [] }: PlannedAdditions, name: AdditionName): boolean {
  return additions.includes(name);
}
