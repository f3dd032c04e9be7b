// What the nodes of one role need to know about the rest of their system.

import type { Command, Node } from '../../../harness/core/environment.ts';

export interface Placement {
  readonly role: string;
  /** The nodes of all roles. */
  roles(): ReadonlyMap<string, readonly Node[]>;
  servesClients(node: Node): boolean;
  /** Whether the node is known to listen on its `client` port. */
  listens(node: Node): boolean;
  /** Whether the adapter names the number of that port. */
  hasFixedPort(node: Node): boolean;
  /** Whether the run chooses that port, or the adapter or its Compose file tells it. */
  hasKnownPort(node: Node): boolean;
  /** The command with which the node starts. */
  command(node: Node, command: Command): Command;
}
