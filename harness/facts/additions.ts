// What Faultline has added to a test, as its run saves it. The table in harness/plan/additions/table.ts decides that.

export type AdditionName =
  | 'laps'
  | 'failover'
  | 'early-timeouts'
  | 'late-faults'
  | 'growing-intervals'
  | 'quiet-waits'
  | 'write-once-keys'
  | 'deletes'
  | 'mixed-deletes'
  | 'size-search'
  | 'recovery-wait'
  | 'replica-wait'
  | 'last-look'
  | 'raft-stop'
  | 'control-run'
  | 'rerun';

export interface PlannedAdditions {
  readonly additions: readonly AdditionName[];
  /** Those that the test would have had, but for `--without`. */
  readonly turnedOff?: readonly AdditionName[];
}

export function adds({ additions = [] }: Partial<PlannedAdditions>, name: AdditionName): boolean {
  return additions.includes(name);
}
