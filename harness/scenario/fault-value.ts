// Turns the arguments of a fault's verb into the value of its call. A fault that cannot read its value would fail, which blames the
// harness, or hit a random node.

import { isJsonObject, type Json } from '../../checkers/json.ts';
import type { NodeName } from '../core/environment.ts';
import { allowedInstead } from '../core/nearest-word.ts';
import type { FaultTraits } from '../facts/fault-traits.ts';
import { isJson, shown } from '../generator/validate.ts';
import { callValue } from '../nemesis/call-targets.ts';
import { targetWordsOf } from '../nemesis/fault-targets.ts';
import { parseShape } from '../nemesis/network/partition-shapes.ts';
import { faultTraits } from '../nemesis/registry.ts';
import { ImpossibleStep, parseNodes } from './impossible-step.ts';
import type { FaultCallName } from './verb-names.ts';

interface FaultArguments {
  readonly target: unknown;
  readonly options: unknown;
}

/** Throws ImpossibleStep or UsageError. */
export function faultValue(
  name: FaultCallName,
  { target, options }: FaultArguments,
  nodes: readonly NodeName[],
): Json | undefined {
  const targets = parseTarget(name, target, nodes);
  if (options === undefined) return targets;
  if (!isJson(options) || !isJsonObject(options as Json))
    throw new ImpossibleStep(
      `its options must be an object, but are ${shown(options)}; pass several nodes as a list`,
    );
  const value = { targets: targets ?? 'all', ...(options as object) };
  return callValue({ flag: 'its options', faults: [name.fault], nodes }, name.f, value);
}

function parseTarget(
  { fault, isHeal }: FaultCallName,
  target: unknown,
  nodes: readonly NodeName[],
): Json | undefined {
  const kind = faultTraits(fault).targets;
  const words = wordsOf(kind, isHeal);
  if (target === undefined) {
    if (isHeal || kind === 'none' || kind === 'versions') return undefined;
    throw new ImpossibleStep(
      `its target is missing; ${kind === 'partitions' ? 'give a shape, or use cut' : 'give a node'}`,
    );
  }
  if (typeof target === 'string' && Object.hasOwn(words, target) && !nodes.includes(target))
    return words[target];
  if (kind === 'partitions') {
    if (isJson(target) && parseShape(target as Json) !== undefined) return target as Json;
    throw new ImpossibleStep(`${shown(target)} is not a shape; to isolate nodes, use cut`);
  }
  if (typeof target === 'string' && !nodes.includes(target))
    throw new ImpossibleStep(
      `unknown target '${target}'; ${allowedInstead(target, [...nodes, ...Object.keys(words)])}`,
    );
  // Such as a role's target, or the links of a fault.
  if (
    isJson(target) &&
    (isJsonObject(target as Json) || (Array.isArray(target) && target.some(Array.isArray)))
  )
    return target as Json;
  return parseNodes(target, nodes);
}

/** A fault that takes no target in `--nemesis` knows only a few. */
function wordsOf(kind: FaultTraits['targets'], isHeal: boolean): Readonly<Record<string, string>> {
  if (isHeal) return { all: 'all' };
  return kind === 'none' ? { one: 'one', leader: 'primaries' } : targetWordsOf(kind);
}
