// The adapter interface for testing a system with plain assertions.

import type { StoreNode } from './adapter.ts';
import type { StoreWithRoles } from './adapter-roles.ts';

/** Where the test reaches a node. Network faults between nodes do not cut these connections. */
export interface NodeAddress {
  readonly name: string;
  readonly host: string;
  readonly port: number;
  /** `host:port` */
  readonly client: string;
  /** `http://host:port` */
  readonly url: string;
}

type Addresses = readonly [NodeAddress, ...NodeAddress[]];

export interface ActionContext<State = unknown> {
  /** A positive integer that no other call of the run has. */
  readonly id: number;
  /** What `state` returned for this run. All calls share it. */
  readonly state: State;
  /** Like `Math.random`, but determined by the run's seed. */
  readonly random: () => number;
  /** The node that this call's client is connected to. */
  readonly node: NodeAddress;
  readonly nodes: Addresses;
  /** The nodes of each role, such as `roles.db[0].port`. */
  readonly roles: Readonly<Record<string, Addresses>>;
}

export type ActionFunction<Connection = StoreNode, State = unknown> = (
  connection: Connection,
  context: ActionContext<State>,
  signal: AbortSignal,
) => unknown;

type FailurePattern = number | string | RegExp;

/** A test program, which passes by exiting with 0. */
export interface ActionCommand<State = unknown> {
  /** It runs in the adapter's directory. */
  readonly command: readonly string[];
  /** The failures that are violations: exit codes, or patterns in the output. Any other failure is an unknown outcome. */
  readonly violation: FailurePattern | readonly FailurePattern[];
  /** Environment variables besides `FAULTLINE_URL` and the other addresses. */
  readonly env?: (context: ActionContext<State>) => Readonly<Record<string, string | number>>;
  /** Default: one minute. */
  readonly timeoutMs?: number;
  /** Set if the program reaches the system without the addresses that it is given. Faultline then does not check that it uses them. */
  readonly direct?: boolean;
}

type Steps<Connection, State> = Readonly<
  Record<string, ActionFunction<Connection, State> | ActionCommand<State>>
>;

export interface ActionFields<Connection = StoreNode, State = unknown> {
  /** Creates what the test remembers, once for each run. Default: an empty object. */
  readonly state?: () => State | Promise<State>;
  /**
   * The errors that are outages besides the built-in ones, as codes, HTTP statuses, substrings and regular expressions. With this
   * list, even an empty one, any other error of an action or a property is a violation.
   */
  readonly outageErrors?: readonly (string | number | RegExp)[];
  /** What clients do, concurrently and under faults. */
  readonly actions?: Steps<Connection, State>;
  /** Properties that are checked throughout the run, and at its end. */
  readonly always?: Steps<Connection, State>;
  /** Properties that are retried after the last heal, until they hold or `--final-timeout` has passed. */
  readonly eventually?: Steps<Connection, State>;
}

declare const isAdapter: unique symbol;

/** Stands for every `Adapter` in a union with `System`, whose functions have the same names and other parameters. */
export interface AnyAdapter {
  /** Exists only in the type. */
  readonly [isAdapter]?: true;
}

/** An adapter with any of the fields: those of a store, roles, and actions. */
export interface Adapter<Connection = StoreNode, State = unknown>
  extends StoreWithRoles<Connection>,
    ActionFields<Connection, State>,
    AnyAdapter {}
