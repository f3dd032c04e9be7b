// The steps of a scenario, as data. Nodes appear only as the names of variables.

import type { Json } from '../../../../checkers/json.ts';

export type Argument =
  /** One node. */
  | { readonly node: string }
  | { readonly nodes: readonly string[] }
  /** All nodes but these. */
  | { readonly except: readonly string[] }
  /** For each node, the senders that it does not hear. */
  | { readonly grudge: readonly (readonly [string, readonly string[]])[] }
  /** The scenario's key, which is new in each round. */
  | { readonly isKey: true }
  /** The options of a trigger. `to` is a node. */
  | { readonly wait: { readonly to?: string; readonly timeoutMs: number } }
  | { readonly json: Json };

export type Step =
  /** Waits for a leader. */
  | { readonly kind: 'leader'; readonly name: string }
  /** Names any node but these. */
  | { readonly kind: 'other node'; readonly name: string; readonly except: readonly string[] }
  /** Names the node at this position. */
  | { readonly kind: 'fixed node'; readonly name: string; readonly index: number }
  | { readonly kind: 'sleep'; readonly ms: number }
  /** A trigger, a fault, a heal or a client's call. One that overlaps the next steps is awaited at the end of the round. */
  | {
      readonly kind: 'verb';
      readonly verb: string;
      readonly args: readonly Argument[];
      readonly overlaps?: true;
    };

export interface Script {
  readonly steps: readonly Step[];
  /** How many times the steps are taken. */
  readonly rounds: number;
  readonly hasWorkload: boolean;
}
