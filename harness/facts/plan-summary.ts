// The plan of a run as plain data. A member that is declared here is not part of the library's types.

import type * as api from '../api/run.ts';
import type { PlannedAdditions } from './additions.ts';

/** The run's plan, as written to run.json. */
export interface PlanSummary extends api.PlanSummary, PlannedAdditions {
  /** Present if a scenario takes the place of the main phase. `workload` is the name or the path of what runs around it. */
  readonly scenario?: {
    readonly name: string;
    readonly workload?: string;
    /** It was typed as `faultline cluster` commands, so other clients may have used the store too. */
    readonly isByHand?: true;
  };
  /** The functions whose success shows that the system has recovered. */
  readonly progressCalls?: readonly string[];
  /** The functions whose outcomes the laps count. */
  readonly lapCalls?: readonly string[];
  /** Parts of the errors that count as refusals, although they are not definite. */
  readonly backgroundErrors?: readonly string[];
  /** The length of the opening lap, if the warm-up was too short for it. It then comes on top of the warm-up and the time limit. */
  readonly addedWarmUpMs?: number;
  /** The nodes with `syncsLater`, if the test has power losses. */
  readonly unsyncedNodes?: readonly string[];
  /** The size to which the values of some keys were padded. */
  readonly largeValueBytes?: number;
  /** Some nodes declare that they implement Raft. */
  readonly declaresRaft?: true;
  /** The system is built in or bundled, and is held to Raft's rules as far as its messages can be read. */
  readonly isKnownRaft?: true;
  /** The adapter declares that no node ever takes over from the primary. */
  readonly hasFixedPrimary?: true;
  /** Present if the test can show a failover: how long its first one waits, or 0 if it begins with none. */
  readonly failoverTimeoutMs?: number;
  /** How long a healthy majority may serve nothing. */
  readonly recoveryTimeoutMs?: number;
  /** The nodes of the roles that declare `availableWithMajority`. */
  readonly nodesAvailableWithMajority?: readonly string[];
  /** The nodes of the roles that declare `availableWithMajority: false`. */
  readonly indispensableNodes?: readonly string[];
  /** Other tooling has started the cluster. */
  readonly isAttached?: true;
}
