// A store's search space for `faultline fuzz`: its workloads, faults and settings.

import { systems } from '../../../../cluster/systems/registry.ts';
import { defined } from '../../../core/defined.ts';
import { UsageError } from '../../../core/errors.ts';
import type { System } from '../../../core/system.ts';
import { serverRoles } from '../../../core/system-roles.ts';
import { entryNamed } from '../../../core/unknown-name.ts';
import { stormFault } from '../../../facts/storm-conditions.ts';
import { withSpelledTarget } from '../../../nemesis/fault-targets.ts';
import { planConfig } from '../../../plan/plan-config.ts';
import { resolveSettings, settingNames } from '../../../plan/system-settings.ts';
import { isStoreFile, isSystemFile, systemFromFile } from '../../../plan/user-files/system-file.ts';
import { drawnSizes } from '../cluster-sizes.ts';
import { testSettingsOf } from '../fuzz-options.ts';
import { drawTest } from './draw-test.ts';
import {
  faultOf,
  largeClusterSize,
  nodeCount,
  type SearchOptions,
  type StoreSearch,
} from './search-space.ts';
import { searchedFaults } from './searched-faults.ts';
import { searchedWorkloads } from './searched-workloads.ts';
import { stormEntries } from './storm-trial.ts';

/** Throws UsageError if no test of the store can be planned. */
export async function storeSearch(options: SearchOptions): Promise<StoreSearch> {
  try {
    return await plannedSearch(options);
  } catch (error) {
    if (!(error instanceof UsageError) || options.nemesis === undefined) throw error;
    // A target such as n5 exists only in the larger of the clusters that trials use.
    return plannedSearch(options, drawnSizes(options).at(-1) ?? largeClusterSize).catch(() =>
      Promise.reject(error),
    );
  }
}

async function plannedSearch(given: SearchOptions, onlySize?: number): Promise<StoreSearch> {
  const entry = isSystemFile(given.system) ? undefined : entryNamed('--system', given.system, systems);
  const system = entry?.make({}) ?? (await systemFromFile(given.system, given.environment));
  const roleNames = (system.roles ?? []).map(({ name }) => name);
  const spelled = defined({ nemesis: given.nemesis?.map((each) => withSpelledTarget(each, roleNames)) });
  const options = { ...given, ...spelled };
  const fixedNodes =
    options.nodes ?? system.roles?.flatMap((role) => role.nodes) ?? (entry?.nodes.max === 1 ? 1 : onlySize);
  const [smallest, ...largerSizes] = fixedNodes === undefined ? drawnSizes(options) : [];
  const nodes = fixedNodes ?? smallest;
  const fixed = testSettingsOf(options);
  const search: StoreSearch = {
    fixed,
    workloads: [],
    ...spelled,
    ...searchedFaults(system, options, nodeCount(nodes ?? 3)),
    ...defined({ nodes, maxOutageMs: options.maxOutageMs }),
    ...(smallest !== undefined && { largerSizes }),
    ...(serverRoles(system).every((role) => role.system.syncsLater === true) && { syncsLater: true }),
    backends: (system.roles ?? [])
      .filter(({ clientNodes, isOneShot }) => clientNodes.length === 0 && isOneShot !== true)
      .map(({ name }) => name),
    canFollowLeader:
      (options.consistency ?? 'linearizable') === 'linearizable' && (await isStoreFile(options.system)),
    ...(system.deletesRegisters && { deletesRegisters: true }),
    canKeepConnections: system.openKeptClient !== undefined,
    ...([{ system }, ...(system.roles ?? [])].some((each) => each.system.logs?.never) && {
      checksLogs: true,
    }),
    ...(system.rollsBack === true && { rollsBack: true }),
    settings: settingChoices(system, options.settings),
  };
  const found = { ...search, ...(await searchedWorkloads(search, system, options)) };
  // Only some trials have storms, and those need the other faults.
  const { nemesis = [] } = options;
  if (found.faults.includes(stormFault)) {
    const ofStorms = stormEntries(found);
    await planConfig({ ...drawTest(found, 1), nemesis: ofStorms.length > 0 ? ofStorms : nemesis });
  }
  const others = nemesis.map(faultOf).filter((fault) => fault !== stormFault);
  // A target must also exist in the smallest cluster.
  for (const target of others.flatMap((fault) => search.targeted?.[fault] ?? []))
    await planConfig({ ...drawTest(found, 1), nemesis: [target] });
  return found;
}

/** A setting that `--settings` names keeps that value. */
function settingChoices(system: System, text: string | undefined): NonNullable<StoreSearch['settings']> {
  const resolved = resolveSettings(system, text) ?? {};
  const fixed = settingNames(text);
  return Object.fromEntries(
    Object.entries(system.settings?.choices ?? {}).map(([name, values]) => [
      name,
      (fixed.includes(name) ? [resolved[name]] : values).map(String),
    ]),
  );
}
