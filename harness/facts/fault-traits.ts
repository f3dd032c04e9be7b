// The facts about a fault on which planning, consent, fuzzing and reports depend. All are required, so that a new fault cannot be
// forgotten anywhere.

import type { Capability } from '../core/environment.ts';
import type { RoleSystem } from '../core/system.ts';

export interface FaultTraits {
  /** Capabilities of the environment, besides those that every one has: cutting links, sending signals and starting processes. */
  readonly needs: readonly Capability[];
  /** Why the system cannot have this fault, as a clause that follows the fault's name; undefined if it can. */
  readonly whyUnsupported: (system: RoleSystem) => string | undefined;
  /** The smallest cluster in which it takes effect. */
  readonly minNodes: 1 | 2 | 3;
  /** What may follow the colon in `--nemesis NAME:…`. `processes`: nodes, or one of the processes on them. `links`: nodes, or the links between two roles. */
  readonly targets: 'nodes' | 'processes' | 'links' | 'partitions' | 'versions' | 'none';
  /** What it does to the nodes that it hits. `isolates`: they keep running, but their peers stop hearing from them in time. */
  readonly effect: 'kills' | 'pauses' | 'isolates' | 'other';
  /**
   * What a correct store must guarantee. `recovery`: it stays safe, and is available again after the heal. `safety`: it
   * stays safe, but may need an operator. `nothing`: the fault is outside most stores' fault model, so `fuzz` uses it only
   * on request.
   */
  readonly storeOwes: 'recovery' | 'safety' | 'nothing';
  /** What it changes in a cluster that other tooling has started, as `--dry-run` prints it, or why it is refused there. */
  readonly onRunningCluster:
    | { readonly changes: string; readonly alsoNeeds?: readonly Capability[] }
    | { readonly refused: string };
}

/** Whether the fault leaves the nodes themselves alone, so that it may reach a stand-in. */
export function hitsOnlyLinks({ targets }: Pick<FaultTraits, 'targets'>): boolean {
  return targets === 'links' || targets === 'partitions';
}

/** For faults that need nothing from the system. */
export const anySystem: FaultTraits['whyUnsupported'] = () => undefined;

export const firewallRules = 'firewall rules (iptables, chain FAULTLINE)';

/** For faults that kill a process again while it recovers. */
export const startsTooSlowly = {
  refused: 'processes there start too slowly to be killed during recovery; use kill or power',
} as const;

/** The traits of an administrative command. `needed`: what a system must have, as a noun phrase. */
export function commandTraits(
  isSupported: (system: RoleSystem) => boolean,
  needed: string,
): Omit<FaultTraits, 'minNodes' | 'effect'> {
  return {
    needs: [],
    whyUnsupported: (system) =>
      isSupported(system) ? undefined : `is not supported by ${system.name}; it needs ${needed}`,
    targets: 'none',
    storeOwes: 'recovery',
    onRunningCluster: {
      refused: 'Faultline does not send administrative commands to a cluster that it did not start',
    },
  };
}
