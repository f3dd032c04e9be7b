// The moments at which a simulation can stand still for a fault. Only the simulator for Linux binaries has them.

import type { NodeName } from './environment.ts';

/** A message to a peer or a reply to Faultline leaves, or a sync begins or ends. In the order of the simulator's `MomentKind`. */
export const momentKinds = ['message', 'reply', 'sync', 'synced'] as const;

export type MomentKind = (typeof momentKinds)[number];

export interface ExactMoment {
  readonly number: number;
  readonly kind: MomentKind;
  readonly node: NodeName;
  /** The receiver of a message. */
  readonly peer?: NodeName;
  readonly size: number;
  /** Identifies which calls the node has made on which files since its last message. For a sync, only the last call. */
  readonly diskSites: string;
  /** A power loss would now take something from the node. */
  readonly isUnsynced: boolean;
  /** It is the first data on a connection that the node has accepted, since the node received some. */
  readonly isResponse: boolean;
  /** Its link is cut. */
  readonly isCut: boolean;
}

/** No node continues until the controller is idle. Only until then can a message's fate be decided. */
export interface MomentWatch {
  /** Replaces the earlier watch. The listener gets all moments of one instant. */
  watch(
    nodes: readonly NodeName[],
    kinds: readonly MomentKind[],
    listener: (moments: readonly ExactMoment[]) => void,
  ): void;
  /** `through`: the message arrives although its link is then cut. `unsent`: a crash or a pause of its sender stops it. */
  decide(moment: ExactMoment, fate: 'through' | 'unsent'): void;
  /** Holds back the message, and all that follows it on its connection. Returns its release, or undefined if it is too late. */
  hold(moment: ExactMoment): (() => void) | undefined;
}
