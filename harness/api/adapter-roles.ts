// The adapter interface for systems whose nodes differ.

import type { Store, StoreNode } from './adapter.ts';

/** Fields that describe the clients or the whole system, and so cannot differ by role. */
export const systemFields = [
  'faultline',
  'name',
  'settings',
  'egress',
  'debian',
  'usualFaults',
  'fixedPrimary',
  'connect',
  'disconnect',
  'alwaysReconnect',
  'answeredBy',
  'client',
  'clientsFollowLeader',
  'definite',
  'read',
  'write',
  'cas',
  'strictCas',
  'delete',
  'maxValueBytes',
  'objects',
] as const satisfies readonly (keyof Store)[];

/** A group of identical nodes. Its fields replace the adapter's. */
export interface StoreRole extends Partial<Omit<Store, (typeof systemFields)[number] | 'ports'>> {
  /** The number of nodes. One is named `db`, and several `app-1`, `app-2` and so on. Default: 1. */
  readonly count?: number;
  /** With `compose`: the services that form the role. Default: those inferred from their names. */
  readonly services?: readonly string[];
  /** Names of extra ports, or the numbers on which the nodes always listen, such as `{ client: 5432 }`. */
  readonly ports?: readonly string[] | Readonly<Record<string, number>>;
  /** Roles that must be ready, or must have exited if they are `oneShot`, before these nodes start. */
  readonly dependsOn?: readonly string[];
  /** Set if the nodes do their work and exit before clients start, as a migration does. */
  readonly oneShot?: boolean;
  /** Set if the nodes stand in for an outside service, such as a mail catcher. Faults then hit only their links. */
  readonly standIn?: boolean;
}

/** An adapter for a whole system, such as application servers with their database. */
export interface StoreWithRoles<Connection = StoreNode>
  extends Omit<Store<Connection>, 'start'>,
    Partial<Pick<Store, 'start'>> {
  readonly roles?: Readonly<Record<string, StoreRole>>;
  /** A Compose file, or several that are merged, relative to the adapter. Its services replace `start`. */
  readonly compose?: string | readonly string[];
  /** The roles, services or nodes to which clients connect. With `compose`, each has a port: `app:8080`. */
  readonly clients?: string | readonly string[];
}
