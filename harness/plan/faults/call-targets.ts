// Reads the target of a call in `--fault-calls` or `--faults` before the test, so that a wrong one costs no run.

import { isJsonObject, type Json } from '../../../checkers/json.ts';
import { UsageError } from '../../core/errors.ts';
import { allowedInstead } from '../../core/nearest-word.ts';
import type { FaultTraits } from '../../facts/fault-traits.ts';
import { parseClockCall } from '../../nemesis/clock/clock-amounts.ts';
import { targetWordsOf } from '../../nemesis/fault-targets.ts';
import { parseShape } from '../../nemesis/network/partition-shapes.ts';
import { parseProcessTarget } from '../../nemesis/process/named-process-fault.ts';
import { faultBands, faultTraits } from '../../nemesis/registry.ts';
import { twoRoles } from '../../nemesis/roles/role-target.ts';
import { parseForced } from '../../nemesis/targets.ts';

interface Cluster {
  readonly flag: string;
  readonly faults: readonly string[];
  readonly nodes: readonly string[];
}

interface Place {
  readonly flag: string;
  readonly f: string;
  readonly kind: FaultTraits['targets'];
  readonly nodes: readonly string[];
}

/** The value as the fault takes it: a target of `--nemesis`, such as `leader` or `n1`, works here too. Throws UsageError. */
export function callValue(
  { flag, faults, nodes }: Cluster,
  f: string,
  value: Json | undefined,
): Json | undefined {
  const fault = faultBands(faults).find(({ from }) => from.includes(f))?.name;
  if (fault === undefined || value === undefined) return value;
  const kind = faultTraits(fault).targets;
  if (kind === 'versions') return value;
  const place = { flag, f, kind, nodes };
  if (!isJsonObject(value) || value['targets'] === undefined) return targetsValue(value, place);
  const whole = { ...value, targets: targetsValue(value['targets'], place) };
  const isKnown =
    parseForced(whole) ?? parseProcessTarget(whole) ?? parseClockCall(whole) ?? parseShape(whole);
  if (isKnown !== undefined || kind === 'none') return whole;
  throw new UsageError(
    `${flag}: "${f}" cannot take ${JSON.stringify(value)}; expected an object such as {"targets":"leader","force":true}`,
  );
}

function targetsValue(value: Json, place: Place): Json {
  if (typeof value === 'string')
    return place.kind !== 'partitions' && isNodeName(value, place) ? [value] : wordValue(value, place);
  if (isJsonObject(value) && typeof value['target'] === 'string')
    return { ...value, target: wordValue(value['target'], place) };
  return value;
}

function isNodeName(word: string, { kind, nodes }: Place): boolean {
  return nodes.includes(word) && !Object.hasOwn(targetWordsOf(kind), word);
}

function wordValue(word: string, { flag, f, kind }: Place): string {
  const words = targetWordsOf(kind);
  const known = Object.hasOwn(words, word) ? words[word] : Object.values(words).find((each) => each === word);
  if (known !== undefined) return known;
  // A fault that takes no target in `--nemesis` may have words of its own.
  if (kind === 'none' || word === twoRoles) return word;
  throw new UsageError(
    `${flag}: "${f}" cannot target '${word}'; ${allowedInstead(word, Object.keys(words))}`,
  );
}
