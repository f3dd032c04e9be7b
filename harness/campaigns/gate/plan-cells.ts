// From matrices to cells. Every cell is planned as `faultline test` would do it, so that mistakes are found before the first
// one starts.

import { workloads } from '../../../workloads/registry.ts';
import { UsageError } from '../../core/errors.ts';
import { configFromArgv } from '../../plan/config-command.ts';
import { defaultFaultsOf } from '../../plan/default-faults.ts';
import { planConfig } from '../../plan/plan-config.ts';
import { isSystemFile, systemFromFile } from '../../plan/system-file.ts';
import { versionPairs } from '../../plan/version-pair.ts';
import { everyPair } from '../../run/nemesis/fault-targets.ts';
import type { Cell } from './gate.ts';
import { type Combination, combinationsOf, interleaved, type Matrix, wordsOf } from './matrix.ts';

/** Throws UsageError for the first cell that cannot run. */
export async function planCells(matrices: readonly Matrix[], rounds: number): Promise<readonly Cell[]> {
  const lists: (readonly Combination[])[] = [];
  for (const matrix of matrices) {
    const chosen = matrix.workloads ?? (await servedWorkloads(matrix));
    lists.push(combinationsOf({ ...matrix, workloads: chosen }, rounds));
  }
  const cells = new Map<string, Cell>();
  const combinations = await Promise.all(interleaved(lists).map(withFaults));
  for (const combination of combinations.flat()) {
    const cell = await planCell(combination);
    // Cells can have the same name if they differ in a minor flag only.
    let name = cell.name;
    for (let n = 2; cells.has(name); n++) name = `${cell.name}-${n}`;
    cells.set(name, { ...cell, name });
  }
  return [...cells.values()];
}

/** The workloads that all systems of the matrix serve. */
async function servedWorkloads(matrix: Matrix): Promise<readonly string[]> {
  const served: string[] = [];
  let refusal: unknown;
  for (const { name } of workloads) {
    try {
      for (const combination of combinationsOf({ ...matrix, workloads: [name], seeds: [1] }, 1))
        for (const each of await withFaults(combination)) await planCell(each);
      served.push(name);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      refusal ??= error;
    }
  }
  if (served.length === 0) throw refusal;
  return served;
}

/** With the usual faults of the system where none are named. */
async function withFaults(combination: Combination): Promise<readonly Combination[]> {
  const { nemesis, env, system, ...flags } = combination.flags;
  if (nemesis !== undefined) return withVersionPairs(combination);
  const file = String(system ?? '');
  const config = configFromArgv(wordsOf(combination));
  const defaultFaults = defaultFaultsOf(
    isSystemFile(file) ? { ...config, system: await systemFromFile(file, String(env)) } : config,
  );
  const place = { ...(env !== undefined && { env }), ...(system !== undefined && { system }) };
  return withVersionPairs({
    ...combination,
    flags: { ...place, nemesis: defaultFaults.join(','), ...flags },
  });
}

/** A combination for each pair of versions where `upgrade:pairs` stands among the faults. */
async function withVersionPairs(combination: Combination): Promise<readonly Combination[]> {
  const { flags } = combination;
  const faults = String(flags['nemesis'] ?? '').split(',');
  const wish = `upgrade:${everyPair}`;
  if (!faults.some((fault) => fault.trim() === wish)) return [combination];
  const file = String(flags['system'] ?? '');
  if (!isSystemFile(file)) throw new UsageError(`--nemesis: ${wish} needs an adapter: --system FILE`);
  return versionPairs(await systemFromFile(file, String(flags['env'] ?? 'local'))).map(({ from, to }) => {
    const named = faults.map((fault) => (fault.trim() === wish ? `upgrade:${from}..${to}` : fault));
    return { ...combination, flags: { ...flags, nemesis: named.join(',') } };
  });
}

async function planCell(combination: Combination): Promise<Cell> {
  const { test, workload, seed, round } = combination;
  const words = wordsOf(combination);
  const planned = async () => planConfig(configFromArgv(words));
  const { plan } = await planned().catch((error: unknown) => {
    if (!(error instanceof UsageError) || test === undefined) throw error;
    throw new UsageError(`test ${test}: ${error.message}`, { cause: error });
  });
  const { system, environment, faults, timeLimitMs, upgrade } = plan.summary;
  const names = faults.map(({ name }) => name);
  const pair = upgrade === undefined ? [] : [`${upgrade.from}-to-${upgrade.to}`];
  return {
    name: [
      ...(test === undefined ? [] : [test]),
      ...(test === workload ? [] : [workload]),
      ...(system.name === 'register' ? [] : [system.name]),
      environment,
      ...(names.length === 0 ? ['no-faults'] : names),
      ...pair,
      `seed-${seed}`,
      ...(round === 1 ? [] : [`round-${round}`]),
    ]
      .join('-')
      .replaceAll(/[^A-Za-z0-9._-]+/g, '-'),
    ...(test === undefined ? {} : { test }),
    workload: plan.summary.workload,
    system: system.name,
    environment,
    faults: names,
    ...(upgrade && { upgrade }),
    seed,
    timeLimitMs,
    words,
  };
}
