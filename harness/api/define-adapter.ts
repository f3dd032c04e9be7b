// `defineAdapter`, and the types with which it infers the names of an adapter's ports and settings.

import type { StoreNode } from './adapter.ts';
import type { Adapter } from './adapter-actions.ts';
import type { SettingValue } from './system.ts';

/** Other names stay allowed, because a program may compute them. */
type Named<Name extends string, Value> = string extends Name ? unknown : { readonly [Each in Name]: Value };

type NodeWith<Port extends string, Setting extends string> = StoreNode & {
  readonly [Member in 'listen' | 'advertise' | 'ports']: Named<Port, string>;
} & { readonly settings: Named<Setting, SettingValue> };

type NodeFunction =
  | 'start'
  | 'files'
  | 'logFiles'
  | 'setUp'
  | 'join'
  | 'prepare'
  | 'afterEveryStart'
  | 'finishJoin'
  | 'prepareLeader'
  | 'isComplete'
  | 'leads'
  | 'status'
  | 'leave'
  | 'rejoin'
  | 'finishRejoin'
  | 'members'
  | 'takeSnapshot'
  | 'logEnd'
  | 'client';

/** A method, so that a function for a narrower node fits, as it does in `Adapter`. */
type WithNode<Method, Node> = Method extends (node: never, ...others: infer Others) => infer Result
  ? { method(node: Node, ...others: Others): Result }['method']
  : never;

/** Inferred from a string, without limiting it. */
type Noted<Name> = Name | (string & {});

/** Roles and Compose services have ports of their own. `Name` is `never` if the caller has given type arguments, so that nothing is inferred. */
type KnownNode<Name, Port extends string, Setting extends string, Parts> = [Name] extends [never]
  ? StoreNode
  : NodeWith<[Parts] extends [never] ? Port : string, Setting>;

/** The type of `this`, through which an adapter's functions call each other. A type parameter here would be fixed before it is inferred. */
// oxlint-disable-next-line typescript/no-explicit-any, typescript/no-generated-empty-object-type -- `ThisType` is an empty marker
type OwnFunctions = ThisType<Adapter<any, any>>;

/** Accepts every `Adapter`. */
type InferredAdapter<
  Connection,
  State,
  Name,
  Port extends string,
  Setting extends string,
  Parts extends string,
> = Omit<Adapter<Connection, State>, NodeFunction | 'connect' | 'name' | 'ports' | 'compose'> & {
  readonly name: Noted<Name>;
  readonly ports?: readonly Noted<Port>[];
  readonly settings?: { readonly [Each in Setting]?: unknown };
  readonly roles?: { readonly [Each in Parts]?: unknown };
  readonly compose?: Noted<Parts> | readonly Noted<Parts>[];
  connect?(
    node: KnownNode<Name, Port, Setting, Parts>,
    signal: AbortSignal,
  ): Connection | Promise<Connection>;
} & {
  [Each in NodeFunction]?: WithNode<Adapter[Each], KnownNode<Name, Port, Setting, Parts>>;
} & OwnFunctions;

/**
 * Returns the adapter unchanged. TypeScript infers the connection's type from `connect`, the state's from `state`, and the names of a
 * node's addresses and settings from `ports` and `settings`.
 */
export function defineAdapter<
  Connection = StoreNode,
  State = Record<string, unknown>,
  Name extends string = never,
  Port extends string = never,
  Setting extends string = never,
  Parts extends string = never,
>(adapter: InferredAdapter<Connection, State, Name, Port, Setting, Parts>): Adapter<Connection, State> {
  return adapter;
}
