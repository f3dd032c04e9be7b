// Tells which of a fault's calls were aimed at a target that the user named. Pure.

import { affectedTargets, type FaultCall } from '../faults/fault-spans.ts';
import { isJsonObject, type Json, sameValue } from '../json.ts';

export interface NamedTarget {
  /** As the user wrote it, such as `kill:db:leader`. */
  readonly name: string;
  readonly fault: string;
  /** The value of the calls that aim at it. */
  readonly value: Json;
}

/** The schedule narrows a role down to a target within it, and a target such as `majority` down to one role. */
export function isAimedAt({ value: wanted }: NamedTarget, called: Json | undefined): boolean {
  if (sameValue(wanted, called)) return true;
  // A fault that acts within one role leaves the role out of its calls.
  if (typeof called === 'string') return isJsonObject(wanted) && wanted['target'] === called;
  if (!isJsonObject(called) || called['role'] === undefined) return false;
  // A role that is too small for the target, or has no leader, gets `one`.
  if (typeof wanted === 'string') return called['target'] === wanted || called['target'] === 'one';
  return sameValue(wanted, { role: called['role'] });
}

/** The nodes of a target such as `n1+n2` that all of these calls skipped. */
export function sparedNodes({ value }: NamedTarget, calls: readonly FaultCall[]): readonly string[] {
  const nodes = Array.isArray(value) ? value.filter((node) => typeof node === 'string') : [];
  const wasSkipped = (node: string, { outcome }: FaultCall): boolean =>
    outcome.evidence.targets?.includes(node) === true && !affectedTargets(outcome)?.includes(node);
  return nodes.filter((node) => calls.every((call) => wasSkipped(node, call)));
}
