// Finds the steps that nodes seldom take, such as a vote or the installation of a snapshot. Only the simulator for Linux binaries can.

import type { Link, NodeName } from './environment.ts';

/** It ends with a message on this link. */
export interface Step extends Link {
  /** The sender has used its disk in this step, and a power loss would now take something from it. */
  readonly isUnsynced: boolean;
}

export interface StepWatch {
  /** Counts the steps between these nodes from now on. A link that carries nothing for `quietMs` is quiet. */
  watch(nodes: readonly NodeName[], quietMs: number): void;
  /**
   * The alarm goes off once, as a node sends to a peer. That takes `delayMs` on average, and a rare kind of step is as likely as a
   * frequent one. Replaces any earlier alarm.
   */
  setAlarm(delayMs: number): void;
  /** Like `setAlarm`, but it goes off as this node next changes its disk. The node is both ends of that step. */
  setDiskAlarm(node: NodeName): void;
  onAlarm(listener: (step: Step) => void): void;
}
