// The workloads that a store's fuzz campaign draws from.

import { actions } from '../../../../checkers/actions/steps.ts';
import { makeLiveChecker } from '../../../../checkers/online/make-live-checker.ts';
import { unchecked } from '../../../../checkers/unchecked-item.ts';
import { allWorkloads, workloads } from '../../../../workloads/registry.ts';
import { canStopWithoutClients } from '../../../controller/fail-fast/watch-internals.ts';
import { UsageError } from '../../../core/errors.ts';
import { allowedInstead } from '../../../core/nearest-word.ts';
import type { System } from '../../../core/system.ts';
import { entryNamed } from '../../../core/unknown-name.ts';
import { separated } from '../../../plan/flags/flag-values.ts';
import { planConfig } from '../../../plan/plan-config.ts';
import { servedObjects } from '../../../plan/refuse-impossible.ts';
import { additionHint, skippableCalls } from '../../../plan/skip-calls.ts';
import { drawTest } from './draw-test.ts';
import type { SearchedWorkload, SearchOptions, StoreSearch } from './search-space.ts';

/**
 * Leaves out workloads that the store serves only in part, that need a skipped call, or to which `--allow` or `--consistency`
 * does not apply. Throws UsageError if none is left.
 */
export async function searchedWorkloads(
  search: StoreSearch,
  system: System,
  { workload, skipCalls = [] }: SearchOptions,
): Promise<Pick<StoreSearch, 'workloads' | 'leftOut'>> {
  const planned: SearchedWorkload[] = [];
  const refusals = new Map<string, UsageError>();
  for (const name of workload === undefined ? servedWorkloads(system) : namedWorkloads(workload)) {
    try {
      planned.push(await inspectWorkload(search, name, skipCalls));
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      refusals.set(name, error);
    }
  }
  const [refusal] = refusals.values();
  if (planned.length === 0 && refusal !== undefined) throw refusal;
  const skippable = [...new Set(planned.flatMap((each) => each.skippableCalls ?? []))];
  const unknown = skipCalls.find((f) => !skippable.includes(f));
  if (unknown !== undefined) {
    const hint = skippable.length === 0 ? 'they need all of their calls' : allowedInstead(unknown, skippable);
    throw new UsageError(
      `--skip-calls: no workload can skip '${unknown}' on this system; ${hint}${additionHint(unknown)}`,
    );
  }
  return {
    workloads: planned,
    leftOut: [...refusals].map(([name, { message }]) =>
      unchecked({
        level: workload === undefined ? 'detail' : 'warning',
        kind: 'workload',
        name,
        why: message,
      }),
    ),
  };
}

/** The path of a workload file may contain commas. Throws UsageError. */
export function namedWorkloads(text: string): readonly string[] {
  if (!/^[\w -]+(?:,[\w -]+)+$/.test(text)) return [text];
  return [...new Set(separated(text))].map((name) => entryNamed('--workload', name, allWorkloads).name);
}

/** If there is none, planning the register says what the system lacks. */
function servedWorkloads(system: System): readonly string[] {
  const served = servedObjects(system);
  const names = workloads.filter(({ object }) => Object.hasOwn(served, object)).map(({ name }) => name);
  if (system.adapterSteps !== undefined) return [actions, ...names];
  return names.length === 0 ? ['register'] : names;
}

/** Throws UsageError if the workload cannot run. */
async function inspectWorkload(
  search: StoreSearch,
  name: string,
  skipCalls: readonly string[],
): Promise<SearchedWorkload> {
  const config = drawTest({ ...search, workloads: [{ name }] }, 1);
  const { summary, workload, system } = (await planConfig(config)).plan;
  const entry = allWorkloads.find((each) => each.name === name);
  const skippable = entry ? skippableCalls(entry, servedObjects(system)[entry.object]) : [];
  const calls = workload.calls ?? workload.required;
  const skippedCalls = skipCalls.filter((f) => skippable.includes(f) || calls.includes(f));
  if (skippedCalls.length > 0) await planConfig({ ...config, skipCalls: skippedCalls });
  return {
    name,
    ...(entry === undefined && { nameInRuns: summary.workload }),
    series: summary.name,
    calls: calls.length,
    skippableCalls: skippable,
    skippedCalls,
    // Many databases show an isolation anomaly within a second, before any fault. A lost write shows only in the final reads.
    endsEarly:
      summary.checker?.checker !== 'transactions' &&
      (canStopWithoutClients(system) ||
        (summary.checker !== undefined && makeLiveChecker(summary.checker) !== undefined)),
  };
}
