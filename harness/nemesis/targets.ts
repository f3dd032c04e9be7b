// Chooses the nodes that a fault hits. Pure: the leaders and the randomness are arguments.

import * as v from 'valibot';
import type { Trigger } from '../../checkers/faults/trigger.ts';
import type { Json } from '../../checkers/json.ts';
import type { NodeName } from '../core/environment.ts';
import type { Random } from '../core/random.ts';
import { rareCodeTarget } from '../core/rare-code.ts';

export const targetWords = ['one', 'minority', 'majority', 'minority-third', 'primaries', 'all'] as const;

export const triggerTarget = 'trigger';

/** These targets are not drawn by weight. */
export const namedOnly = ['follower', 'followers', 'last-writer', rareCodeTarget, triggerTarget] as const;

type TargetWord = (typeof targetWords | typeof namedOnly)[number];

/** A word, node names, or a word that applies to one role. */
export type TargetSpec =
  TargetWord | readonly NodeName[] | { readonly role: string; readonly target: TargetWord };

export interface Targets {
  /** In the order of the cluster; empty if none of the names exists. */
  readonly nodes: readonly NodeName[];
  /** Set if these are not the nodes that were requested. */
  readonly note?: string;
  /** How the leader was inferred, if the target depends on it. With `none`, the choice was random. */
  readonly leaderBasis?: 'appends' | 'writes' | 'traffic' | 'none';
  /** For `rare-code`: where the node is. */
  readonly reached?: string;
  readonly trigger?: Trigger;
  /** How long it took until a node got to either. */
  readonly waitedMs?: number;
}

const wordSchema = v.picklist([...targetWords, ...namedOnly]);
export const targetSchema = v.union([
  wordSchema,
  v.array(v.string()),
  v.strictObject({ role: v.string(), target: wordSchema }),
]);

/** Undefined if the value is neither a keyword nor a list of names. An absent value means `fallback`. */
export function parseTargets(value: Json | undefined, fallback?: TargetSpec): TargetSpec | undefined {
  if (value === undefined) return fallback;
  const parsed = v.safeParse(targetSchema, value);
  return parsed.success ? parsed.output : undefined;
}

const forcedSchema = v.strictObject({ targets: targetSchema, force: v.boolean() });

/** With `force`, a call is made even if a correct store could lose data. Undefined for a value of any other form. */
export function parseForced(value: Json | undefined): v.InferOutput<typeof forcedSchema> | undefined {
  const parsed = v.safeParse(forcedSchema, value);
  return parsed.success ? parsed.output : undefined;
}

/**
 * `minority` is the largest number of nodes that leaves a majority, `majority` the smallest majority, `minority-third` the
 * largest number below a third, which Byzantine systems tolerate. Each is at least one node. `primaries` are all nodes that claim
 * to lead, since a deposed leader is as interesting as the current one. For `last-writer`, they are the node that acknowledged the last
 * write. Random choices are made among the eligible nodes, those that the fault can affect, unless there are none.
 */
export function chooseTargets(
  spec: TargetSpec,
  nodes: readonly NodeName[],
  primaries: readonly NodeName[],
  random: Random,
  isEligible: (node: NodeName) => boolean = () => true,
): Targets {
  const shuffled = (candidates: readonly NodeName[]) => preferring(isEligible, random.shuffle(candidates));
  const some = (count: number): Targets => inOrder(nodes, shuffled(nodes).slice(0, Math.max(1, count)));
  switch (spec) {
    case 'one':
    case rareCodeTarget:
    case triggerTarget:
      return some(1);
    case 'minority':
      return some(Math.ceil(nodes.length / 2) - 1);
    case 'majority':
      return some(Math.floor(nodes.length / 2) + 1);
    case 'minority-third':
      return some(Math.ceil(nodes.length / 3) - 1);
    case 'primaries':
      if (primaries.length > 0) return inOrder(nodes, primaries);
      return { ...some(1), note: 'no leader is known, so a random node was chosen' };
    case 'last-writer':
      if (primaries.length > 0) return inOrder(nodes, primaries);
      return { ...some(1), note: 'no write has been acknowledged yet, so a random node was chosen' };
    case 'follower': {
      const followers = nodes.filter((node) => !primaries.includes(node));
      return { nodes: shuffled(followers.length === 0 ? nodes : followers).slice(0, 1) };
    }
    case 'followers': {
      if (primaries.length > 0) return { nodes: nodes.filter((node) => !primaries.includes(node)) };
      // The leader may be a node that cannot answer.
      const others = shuffled(nodes).slice(0, Math.max(1, nodes.length - 1));
      return { ...inOrder(nodes, others), note: 'no leader is known, so one node was left out' };
    }
    case 'all':
      return { nodes };
    default: {
      // The caller has already narrowed `nodes` to the role.
      if ('role' in spec) return chooseTargets(spec.target, nodes, primaries, random, isEligible);
      const unknown = spec.filter((name) => !nodes.includes(name));
      const note = `no such node: ${unknown.join(', ')}`;
      return { ...inOrder(nodes, spec), ...(unknown.length > 0 ? { note } : {}) };
    }
  }
}

/** The eligible nodes; all of them if none is, so that the fault reports why it skips them. */
export function preferring(
  isEligible: (node: NodeName) => boolean,
  nodes: readonly NodeName[],
): readonly NodeName[] {
  return nodes.some(isEligible) ? nodes.filter(isEligible) : nodes;
}

function inOrder(nodes: readonly NodeName[], chosen: readonly NodeName[]): Targets {
  return { nodes: nodes.filter((node) => chosen.includes(node)) };
}
