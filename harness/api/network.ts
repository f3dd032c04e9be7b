// The interface of the network between the nodes of an environment.

import type { Json } from '../../checkers/json.ts';
import type { NodeName } from './node.ts';

/** For each node, the nodes whose messages it does not receive. `n1 → {n2}` cuts messages from n2 to n1 and nothing else. */
export type Grudge = ReadonlyMap<NodeName, ReadonlySet<NodeName>>;

/** What happens to messages from one node to another. Without a rule they pass. */
export type LinkRule =
  /**
   * Drops traffic, including on established connections. As with a firewall's DROP rule, the bytes arrive once it is
   * lifted.
   */
  | { readonly kind: 'drop' }
  /** Resets both existing and new connections. */
  | { readonly kind: 'reset' }
  /** Delays by `delayMs`, plus or minus up to `jitterMs`. Order within a connection is preserved. */
  | { readonly kind: 'delay'; readonly delayMs: number; readonly jitterMs?: number }
  /** Limits the bandwidth, which all connections between the two nodes share. */
  | { readonly kind: 'limit'; readonly bytesPerSecond: number }
  /** Drops this fraction of packets at random. */
  | { readonly kind: 'loss'; readonly share: number }
  /** Duplicates this fraction of packets. */
  | { readonly kind: 'duplicate'; readonly share: number }
  /** Lets this fraction of packets overtake the others, which are delayed by `delayMs`. */
  | { readonly kind: 'reorder'; readonly share: number; readonly delayMs: number };

export interface Link {
  readonly from: NodeName;
  readonly to: NodeName;
}

/** The observed effect, not the request. */
export interface Evidence {
  /** True only if a probe saw the requested state on every link or node concerned. */
  readonly verified: boolean;
  /** Results of the probe, by node or link. */
  readonly seen: { readonly [subject: string]: Json };
  /**
   * Set if the rule cannot affect the system, and says why its nodes do not use these links. Probe traffic does not count.
   */
  readonly unused?: string;
}

/**
 * Rules are desired state: a second `cut` adds to the first, and they stay active across a node's restart. A link has one rule at
 * a time, the latest. Whether the system was using a link is observed before its rule takes effect.
 */
export interface Net {
  /** `clients`: nodes to be cut from all clients as well (capability 'cut-clients'). The evidence names such links `clients→n1`. */
  cut(grudge: Grudge, clients?: readonly NodeName[]): Promise<Evidence>;
  /** Sets the rule for messages on these links; undefined removes it. */
  shape(links: readonly Link[], rule: LinkRule | undefined): Promise<Evidence>;
  /** Removes every rule and probes every link. */
  heal(): Promise<Evidence>;
  /** The links on which the system has had traffic lately. Absent if unknown. */
  linksInUse?(): readonly Link[];
}
