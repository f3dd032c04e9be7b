// How the controller reaches nodes on other machines: through ssh or kubectl.

import type { ForeignUndo } from '../../../core/clean-up/ledger.ts';
import type { Address, Link, NodeName } from '../../../core/environment.ts';
import type { Greeting } from './greeting.ts';
import type { GuardedShell, ShellEvents } from './guarded-shell.ts';

/** For one run. Disposing ends what it has started on this machine. */
export interface HostAccess extends AsyncDisposable {
  /** How another process undoes what the run has changed on the node. */
  undo(node: NodeName): ForeignUndo;
  /** Waits for a node that is coming back. Throws EnvironmentError. */
  open(node: NodeName, events: ShellEvents): Promise<GuardedShell>;
  /** Prepares probes from this node to the others, once all are open. Returns why there can be none. */
  prepareProbes(node: NodeName): Promise<string | undefined>;
  /** Reads the banner from the probe's receiver. */
  greet(link: Link, timeoutMs: number): Promise<Greeting>;
  /** The address by which the controller reaches a port of the node. */
  reach(node: NodeName, port: number): Promise<Address>;
  /** Stops the process so that it stays down. */
  stop(node: NodeName): Promise<void>;
}
