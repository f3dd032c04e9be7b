// `--allow`: kinds of anomalies that are counted but not treated as violations, for systems with weaker guarantees.

import { liveness } from '../../../checkers/faults/liveness.ts';
import { type CheckerSpec, findingKinds } from '../../../checkers/registry.ts';
import { UsageError } from '../../core/errors.ts';
import { unknownName } from '../../core/unknown-name.ts';

/** Throws UsageError for a kind that the checker does not find. */
export function allowing(
  spec: CheckerSpec | undefined,
  allowed: readonly string[] | undefined,
): CheckerSpec | undefined {
  // Every run checks liveness, whatever its workload.
  const kinds = (allowed ?? []).filter((kind) => kind !== liveness);
  if (kinds.length === 0) return spec;
  if (
    spec === undefined ||
    spec.checker === 'linearizable' ||
    spec.checker === 'transactions' ||
    spec.checker === 'consistency' ||
    spec.checker === 'custom'
  ) {
    throw new UsageError('--allow: this checker has no kinds of findings; see "faultline list"');
  }
  const known = findingKinds(spec.checker);
  for (const kind of kinds)
    if (!known.includes(kind)) throw unknownName('--allow', kind, [...known, liveness]);
  // Weaker guarantees do not require a linearization.
  return { checker: spec.checker, allow: kinds };
}
