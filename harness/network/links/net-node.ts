// A node as the network of its environment sees it: its addresses and its helper.

import type { Address, NodeName } from '../../core/environment.ts';
import type { HelperConnection } from '../helper/helper-connection.ts';
import type { AskOf, HelperProtocol } from '../helper/protocol.ts';

export interface NetNode {
  readonly name: NodeName;
  readonly addresses: { readonly v4: string; readonly v6?: string };
  readonly helper: Pick<HelperConnection, 'ask' | 'hello'>;
  /** True while the node has no network. `reapply` restores its rules. */
  readonly isOff?: boolean;
  /** The published address of the helper's `probePort`. Without it clients cannot be cut off. */
  readonly clientProbe?: Address;
}

/** The answer of the node's helper; undefined if the node has no network, or loses it meanwhile. */
export async function askIfOn<Kind extends keyof HelperProtocol>(
  node: NetNode,
  ask: AskOf<Kind>,
): Promise<HelperProtocol[Kind]['reply'] | undefined> {
  if (node.isOff === true) return undefined;
  return node.helper.ask(ask).catch((error: unknown) => {
    if (node.isOff === true) return undefined;
    throw error;
  });
}
