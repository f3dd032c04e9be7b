// The checker that `check --workload` names. It is apart from the checkers of a run, which import most of the harness.

import type { CheckerSpec, HistoryChecker } from '../../../checkers/registry.ts';
import { allWorkloads, smallestSize } from '../../../workloads/registry.ts';
import { UsageError } from '../../core/errors.ts';
import { entryNamed } from '../../core/unknown-name.ts';
import { separated } from '../flags/flag-values.ts';
import { allowing } from './allow-findings.ts';

/** The checker of a workload by name, with what it should allow. Throws UsageError. */
export function workloadSpec(name: string, allow: string | undefined): HistoryChecker {
  const spec = entryNamed('--workload', name, allWorkloads).make(smallestSize).checker as CheckerSpec;
  if (spec.checker === 'actions')
    throw new UsageError(
      '--workload actions: a history does not list its properties; check the run directory, without --workload',
    );
  return allowing(spec, allow === undefined ? undefined : separated(allow)) as HistoryChecker;
}
