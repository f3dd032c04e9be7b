// Reads the name and the target of a call in `--fault-calls` or `--faults` before the test, so that a wrong one costs no run.

import { callBegunBy } from '../../checkers/faults/fault-spans.ts';
import type { Trigger } from '../../checkers/faults/trigger.ts';
import { isJsonObject, type Json } from '../../checkers/json.ts';
import { UsageError } from '../core/errors.ts';
import { knownSpelling, withSpelledFields } from '../core/known-spelling.ts';
import { allowedInstead } from '../core/nearest-word.ts';
import type { FaultTraits } from '../facts/fault-traits.ts';
import { burstCall, stormFault } from '../facts/storm-conditions.ts';
import { awaitWriteCall } from './await-write.ts';
import { parseClockCall } from './clock/clock-amounts.ts';
import { targetWordsOf } from './fault-targets.ts';
import { parseShape } from './network/partition-shapes.ts';
import { parseProcessTarget } from './process/named-process-fault.ts';
import { faultBands, faultTraits } from './registry.ts';
import { twoRoles } from './roles/role-target.ts';
import { parseForced } from './targets.ts';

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

/** The fields that a call's value may have. */
const valueFields = ['targets', 'target', 'role', 'program', 'force', 'byMs', 'rate', 'strobe'];

/** The name of the call, in lower case as all are. Throws UsageError if none of the faults has it. */
export function callName({ flag, faults }: Cluster, typed: string): string {
  const f = typed.toLowerCase();
  const known = faultBands(faults).flatMap(({ from, to }) => [...from, ...to]);
  const isOfStorm = f === burstCall && faults.includes(stormFault);
  if (f === awaitWriteCall || isOfStorm || known.includes(callBegunBy(f) ?? f)) return f;
  const allowed = allowedInstead(f, known, known.join(', ') || 'none');
  throw new UsageError(`${flag}: no fault of this test has the call "${typed}"; ${allowed}`);
}

/** The value as the fault takes it: a target of `--nemesis`, such as `leader` or `n1`, works here too. Throws UsageError. */
export function callValue(
  { flag, faults, nodes }: Cluster,
  f: string,
  typed: Json | undefined,
): Json | undefined {
  const fault = faultBands(faults).find(({ from }) => from.includes(f))?.name;
  if (fault === undefined || typed === undefined) return typed;
  const kind = faultTraits(fault).targets;
  if (kind === 'versions') return typed;
  const value = withSpelledFields(typed, [...valueFields, ...nodes]);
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

/** Throws UsageError if the trigger names a node that the test lacks. */
export function checkTriggerNodes({ flag, nodes }: Cluster, f: string, trigger: Trigger | undefined): void {
  const unknown = [trigger?.node, trigger?.to].find((name) => name !== undefined && !nodes.includes(name));
  if (unknown !== undefined)
    throw new UsageError(
      `${flag}: the trigger of "${f}" has the unknown node '${unknown}'; ${allowedInstead(unknown, nodes)}`,
    );
}

function targetsValue(value: Json, place: Place): Json {
  if (typeof value === 'string') {
    const word = spelledWord(value, place);
    return place.kind !== 'partitions' && isNodeName(word, place) ? [word] : wordValue(word, place);
  }
  if (!isJsonObject(value)) return withNodeNames(value, place.nodes);
  if (typeof value['target'] === 'string')
    return { ...value, target: wordValue(spelledWord(value['target'], place), place) };
  // A grudge lists, for each node, those that it does not hear.
  const entries = Object.entries(value).map(([name, member]) => [
    name,
    place.nodes.includes(name) ? withNodeNames(member, place.nodes) : member,
  ]);
  return Object.fromEntries(entries) as Json;
}

function spelledWord(word: string, { kind, nodes }: Place): string {
  return knownSpelling(word, [...Object.entries(targetWordsOf(kind)).flat(), ...nodes]);
}

/** For a list of nodes, or the sides of a partition. */
function withNodeNames(value: Json, nodes: readonly string[]): Json {
  if (Array.isArray(value)) return value.map((each: Json) => withNodeNames(each, nodes));
  return typeof value === 'string' ? knownSpelling(value, nodes) : value;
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
