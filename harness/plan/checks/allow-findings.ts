// `--allow`: kinds of anomalies that are counted but not treated as violations, for systems with weaker guarantees.

import { liveness } from '../../../checkers/faults/liveness.ts';
import { raftRuleNames } from '../../../checkers/raft/rule-names.ts';
import { type CheckerSpec, findingKinds, objectCheckers } from '../../../checkers/registry.ts';
import { UsageError } from '../../core/errors.ts';
import { allowedInstead } from '../../core/nearest-word.ts';
import { unknownName } from '../../core/unknown-name.ts';
import { assertionPrefix } from '../../facts/assertions.ts';
import { invariantNames } from '../../verdict/names.ts';

const runKinds: readonly string[] = [...new Set([liveness, ...invariantNames, ...raftRuleNames])];

/** What `--allow` takes with one checker or another, besides assertions. */
export const allowableKinds: readonly string[] = [...runKinds, ...objectCheckers.flatMap(findingKinds)];

export const knownViolationAdvice =
  "for fuzz and gate, list a known violation such as 'stale-read' in the configuration file's expectedViolations";

/** Whether this kind comes from a check that every run gets, whatever its workload. */
export function isRunKind(kind: string): boolean {
  return runKinds.includes(kind) || kind.startsWith(assertionPrefix);
}

/** Throws UsageError for a kind that the checker does not find. */
export function allowing(
  spec: CheckerSpec | undefined,
  allowed: readonly string[] | undefined,
): CheckerSpec | undefined {
  const kinds = (allowed ?? []).filter((kind) => !isRunKind(kind));
  const otherNames = [...runKinds, `${assertionPrefix}MESSAGE`];
  if (kinds.length === 0) return spec;
  if (spec?.checker === 'actions')
    throw new UsageError(
      `--allow: cannot accept "${kinds[0]}"; list a property's known violation in the gate's expectedViolations`,
    );
  if (spec?.checker === 'consistency' && spec.model === 'set' && spec.level === 'eventual') {
    const other = kinds.find((kind) => kind !== 'duplicated');
    if (other !== undefined) throw unknownName('--allow', other, ['duplicated', ...otherNames]);
    return { ...spec, allow: kinds };
  }
  if (spec?.checker === 'transactions') {
    const other = kinds.find((kind) => kind !== 'lost');
    if (other !== undefined) throw unknownName('--allow', other, ['lost', ...otherNames]);
    return { ...spec, allow: kinds };
  }
  if (
    spec === undefined ||
    spec.checker === 'linearizable' ||
    spec.checker === 'consistency' ||
    spec.checker === 'custom'
  ) {
    const [kind = ''] = kinds;
    throw new UsageError(
      `--allow: this checker has no kinds of findings, so it cannot accept "${kind}"; ${knownViolationAdvice}; ${allowedInstead(kind, otherNames)}`,
    );
  }
  const known = findingKinds(spec.checker);
  for (const kind of kinds)
    if (!known.includes(kind)) throw unknownName('--allow', kind, [...known, ...otherNames]);
  // Weaker guarantees do not require a linearization.
  return { checker: spec.checker, allow: kinds };
}
