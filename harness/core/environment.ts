// The environment interface as the harness sees it. A member that is declared here is not public.

import type * as api from '../api/environment.ts';
import type { NodeName, Node as PublicNode } from '../api/node.ts';
import type { MomentWatch } from './moment-watch.ts';
import type { FileSet } from './output-files.ts';
import type { TrafficTap } from './traffic-tap.ts';

export type * from '../api/environment.ts';
export type * from '../api/network.ts';
export type * from '../api/node.ts';

export interface Node extends PublicNode {
  /** A kill or a power loss may wait for a moment that puts data at risk, and takes no time after it. */
  readonly waitsToCrash?: true;
  /** Streams files into a directory on this machine, even if the node is frozen or powered off. */
  copyFiles?(files: FileSet, target: string): Promise<void>;
}

export interface UnexpectedExit extends api.UnexpectedExit {
  /** The error that ended it is among the adapter's `outageErrors`. */
  readonly hasListedOutage?: true;
  /** Set if it was not the node's own process but a descendant, whose death is reported this much later. */
  readonly child?: { readonly delayMs: number };
}

export interface EnvironmentOptions extends api.EnvironmentOptions {
  readonly onUnexpectedExit: (exit: UnexpectedExit) => void;
  /** Gets the progress of a slow start. A terminal does not keep it. If absent, that progress goes to `note`. */
  readonly onStep?: (text: string) => void;
  /** The variables that the user's files mention. Nodes on this machine inherit only these and the common ones. */
  readonly namedVariables?: readonly string[];
  /** The node to which each of these ports of localhost leads, from every node. */
  readonly localhostRoutes?: ReadonlyMap<number, NodeName>;
}

export interface EnvironmentProvider extends api.EnvironmentProvider {
  /** Where time is virtual, the system calls that the nodes have made so far. They are what waiting costs. */
  readonly systemCalls?: () => number;
  up(options: EnvironmentOptions): Promise<Environment>;
}

export interface Environment extends api.Environment {
  readonly nodes: readonly Node[];
  /** Absent if the environment cannot see what nodes send each other. */
  readonly trafficTap?: TrafficTap;
  readonly moments?: MomentWatch;
  /** Makes a crash that follows strike at once. Absent if crashes never wait for a moment of their own. */
  readonly strikeNow?: () => void;
  /** The nodes that were refused a connection or a name outside the run's network. Never rejects. */
  blockedNodes?(): Promise<readonly NodeName[]>;
}
