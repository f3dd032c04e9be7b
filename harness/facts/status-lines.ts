// The samples of the nodes' status that a run records.

import type { NodeStatus } from '../core/system.ts';

interface Stamp {
  /** Nanoseconds since the start of the history. */
  readonly time: number;
  readonly node: string;
}

export type StatusSample = Stamp & NodeStatus;

export type StatusLine = StatusSample | (Stamp & { readonly error: string });

export function isSample(line: StatusLine): line is StatusSample {
  return !('error' in line);
}
