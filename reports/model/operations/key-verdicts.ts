// The verdict of each key, from the lists of the checks and from the counterexamples.

import { type CheckResult, gravity, type Validity } from '../../../checkers/checker.ts';
import type { Json } from '../../../checkers/json.ts';
import { isJsonObject } from '../../../checkers/json.ts';

/** Checks list their keys as `perKey` in their details. */
interface KeyVerdict {
  readonly key?: string;
  readonly validity: Validity;
}

/** The worst verdict reported for each key. Keys without a verdict are missing. */
export function keyVerdicts(result: CheckResult): ReadonlyMap<string, Validity> {
  const listed = [result, ...Object.values(result.parts ?? {})].flatMap(({ details }) => listOf(details));
  const found = (result.counterexamples ?? []).map(({ key }) => ({ key, validity: 'invalid' as const }));
  const verdicts = [...listed, ...found].sort((a, b) => gravity[a.validity] - gravity[b.validity]);
  return new Map(verdicts.flatMap(({ key, validity }) => (typeof key === 'string' ? [[key, validity]] : [])));
}

function listOf(details: Json | undefined): readonly KeyVerdict[] {
  const list = isJsonObject(details) ? details.perKey : undefined;
  return Array.isArray(list) ? list : [];
}

/** The number of invalid keys without a counterexample, because checkers create only a few. */
export function invalidKeysWithoutCounterexample(result: CheckResult): number {
  const explained = new Set((result.counterexamples ?? []).map(({ key }) => key));
  return [...keyVerdicts(result)].filter(([key, validity]) => validity === 'invalid' && !explained.has(key))
    .length;
}
