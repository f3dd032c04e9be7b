// Refuses a gate that was given nothing to test, and lists the tests that are empty.

import { type UncheckedItem, unchecked } from '../../../checkers/unchecked-item.ts';
import type { Matrix } from '../../campaigns/gate/matrix.ts';
import { isOwnCheckout, projectStore } from '../../campaigns/gate/project-store.ts';
import { UsageError } from '../../core/errors.ts';
import { type GateArguments, givenTestFlags } from './gate-arguments.ts';

/** For a gate without a configuration file or findings. Throws UsageError. */
export async function refuseEmptyGate(args: GateArguments): Promise<void> {
  const describesTests = args.names.length + givenTestFlags(args).length > 0 || args.fuzz !== undefined;
  if (describesTests || isOwnCheckout() || (await projectStore()) !== undefined) return;
  throw new UsageError(
    'gate: it names no system or workload, and there is no project here; create one with "faultline init", or try "faultline gate register"',
  );
}

/** A configuration may compute its lists, and an empty one leaves no combination to run. */
export function emptyTests(matrices: readonly Matrix[]): readonly UncheckedItem[] {
  return matrices.flatMap(({ test, workloads, axes }): UncheckedItem[] => {
    const [flag] =
      Object.entries({ workload: workloads, ...axes }).find(([, values]) => values?.length === 0) ?? [];
    if (test === undefined || flag === undefined) return [];
    return [
      unchecked({
        level: 'warning',
        name: `the test ${test}`,
        why: `its ${flag === 'env' ? 'environment' : flag} is an empty list`,
      }),
    ];
  });
}
