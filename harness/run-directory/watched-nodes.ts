// Observations of nodes besides the history, for reports and never for a verdict. A run may lack all of it.

import type { Breach } from '../../checkers/raft/rule-names.ts';
import type { Scene } from '../../checkers/raft/story.ts';
import type { LeaderLine } from '../facts/leader-claims.ts';
import type { StatusSample } from '../facts/status-lines.ts';
import type { Explanation, Minimized } from './explanation.ts';
import type { ParentPage } from './parent-page.ts';
import type { PointOfNoReturn } from './point-of-no-return.ts';

export interface WatchedNodes {
  /** The run directory from which this was read, relative to the working directory if it is below that. */
  readonly directory?: string;
  /** In order of time; empty where the nodes were not asked. */
  readonly leaders: readonly LeaderLine[];
  readonly logs: readonly NodeLog[];
  /** In order of time; absent if the system has no `status`. */
  readonly statuses?: readonly StatusSample[];
  /** The messages that concern the first violation, in order of their arrival or loss. */
  readonly messages?: readonly SeenMessage[];
  /** The first breach of Raft's rules, and what led to it. */
  readonly raft?: { readonly breach: Breach; readonly scenes: readonly Scene[] } | undefined;
  readonly marks?: readonly NodeMark[];
  /** Only in a run that `faultline why` has minimized. */
  readonly explanation?: Explanation;
  readonly pointOfNoReturn?: PointOfNoReturn;
  /** Only in a run whose cause `faultline why` has found. */
  readonly minimized?: Minimized;
  /** Only in a run that is part of another result. */
  readonly parent?: ParentPage;
}

/** A moment or period that the adapter marked with `node.mark()`. Times are nanoseconds since the start of the history. */
export interface NodeMark {
  readonly node: string;
  readonly text: string;
  readonly from: number;
  readonly to: number;
}

/** A message between nodes, or to a service. Times are nanoseconds since the start of the history. */
export interface SeenMessage {
  readonly from: string;
  readonly to: string;
  readonly time: number;
  /** Absent: it was lost. */
  readonly arrived?: number;
  readonly text: string;
}

/** Parts of a node's log, in its order. */
export interface NodeLog {
  readonly node: string;
  /** Below the run directory. */
  readonly file: string;
  readonly lines: readonly LogLine[];
  /** Lines of the chosen parts that were left out because there were too many. */
  readonly leftOut: number;
  /** The log is short, so it was not cut down to the time around the violations. */
  readonly isWhole?: true;
}

export interface LogLine {
  /** Nanoseconds since the start of the history, corrected for any known clock skew. */
  readonly time: number;
  /** The assumed offset of the node's clock, in milliseconds ahead; absent: none. */
  readonly skewMs?: number;
  readonly text: string;
}
