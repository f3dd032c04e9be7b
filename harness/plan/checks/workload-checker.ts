// The checker of a workload, and the data from which a later check builds it again.

import type { Checker } from '../../../checkers/checker.ts';
import { models } from '../../../checkers/objects/registry.ts';
import type { LiveChecker } from '../../../checkers/online/live-checker.ts';
import { makeLiveChecker } from '../../../checkers/online/make-live-checker.ts';
import { builtInChecker, type CheckerSpec } from '../../../checkers/registry.ts';
import { canStopWithoutClients } from '../../controller/fail-fast/watch-internals.ts';
import { UsageError } from '../../core/errors.ts';
import type { System } from '../../core/system.ts';
import type { Workload } from '../../generator/workload.ts';
import { idleReadsSignature, majoritySignature, namesWrongResult } from '../../verdict/names.ts';
import { customChecker, pinned } from '../user-files/custom-checker.ts';
import { limitChecker } from './limit-checker.ts';
import { guardPartialHistory } from './partial-history.ts';

/** Undefined if the checker is an object, which only the code that created it can rebuild. Throws UsageError. */
export function checkerSpecOf({ checker }: Workload): CheckerSpec | undefined {
  if ('check' in checker) return undefined;
  return checker.checker === 'custom' ? pinned(checker) : checker;
}

/** Weakens the model of registers for a system whose `cas` may be refused although the value matches. */
export function withDeclaredCas(
  spec: CheckerSpec | undefined,
  { hasWeakCas }: System,
): CheckerSpec | undefined {
  const isWeakened = hasWeakCas && spec?.checker === 'linearizable' && spec.model === 'cas-register';
  return isWeakened ? { ...spec, model: 'weak-cas-register' } : spec;
}

/** Throws UsageError for a model that does not exist. */
export function checkerOf(
  { name, checker, finalGenerator }: Workload,
  spec: CheckerSpec | undefined,
  known?: readonly string[],
  budgetMs?: number,
): Checker {
  if ('check' in checker)
    return limitChecker(
      guardPartialHistory(checker, finalGenerator !== undefined),
      `the checker of the workload ${name}`,
      budgetMs,
    );
  if (spec?.checker === 'custom') return customChecker(spec, budgetMs);
  return (spec && builtInChecker(spec, { known })) ?? refuseModel(`the workload ${name}`, modelOfSpec(spec));
}

/**
 * Checks operations during the run. Undefined if only the system's own checks, such as its invariants, can end it early. Throws
 * UsageError if nothing can.
 */
export function liveCheckerOf(
  { name, model = '' }: Workload,
  spec: CheckerSpec | undefined,
  system: System,
  known: readonly string[] = [],
): LiveChecker | undefined {
  const stalls = [majoritySignature, idleReadsSignature];
  // A live checker sees nothing after its first violation.
  if (known.some((name) => !stalls.includes(name) && namesWrongResult(name))) return undefined;
  const found = makeLiveChecker(spec ?? { checker: 'linearizable', model }, known);
  if (found !== undefined || canStopWithoutClients(system)) return found;
  if (spec === undefined || spec.checker === 'linearizable')
    return refuseModel(`--fail-fast: the workload ${name}`, modelOfSpec(spec) ?? model);
  throw new UsageError(`--fail-fast: the checker of the workload ${name} needs the whole history`);
}

/** What reports name as the model of the run. */
export function modelText({ model, checker }: Workload, spec: CheckerSpec | undefined): string {
  return model ?? modelOfSpec(spec) ?? ('check' in checker ? checker.name : checker.checker);
}

function modelOfSpec(spec: CheckerSpec | undefined): string | undefined {
  return spec !== undefined && 'model' in spec ? spec.model : undefined;
}

function refuseModel(what: string, name: string | undefined): never {
  const allowed = models.map((entry) => entry.name).join(', ');
  throw new UsageError(`${what} names the model "${name ?? ''}", which does not exist; allowed: ${allowed}`);
}
