// A store's search space for `faultline fuzz`: its workloads, faults and settings.

import { makeLiveChecker } from '../../../../checkers/online/make-live-checker.ts';
import { systems } from '../../../../cluster/systems/registry.ts';
import { allWorkloads, workloads } from '../../../../workloads/registry.ts';
import { UsageError } from '../../../core/errors.ts';
import type { System } from '../../../core/system.ts';
import { entryNamed } from '../../../core/unknown-name.ts';
import { environments } from '../../../plan/environments.ts';
import { configFromArgv } from '../../../plan/flags/config-command.ts';
import { valuesToArgv } from '../../../plan/flags/flag-values.ts';
import { planConfig } from '../../../plan/plan-config.ts';
import { servedObjects } from '../../../plan/refuse-impossible.ts';
import { skippableCalls } from '../../../plan/skip-calls.ts';
import { resolveSettings } from '../../../plan/system-settings.ts';
import { isStoreFile, isSystemFile, systemFromFile } from '../../../plan/user-files/system-file.ts';
import {
  faultNames,
  faultNeeds,
  faultTraits,
  minNodesOf,
  parseFaultNames,
} from '../../../run/nemesis/registry.ts';
import type { TestPlan } from '../../../run/test-plan.ts';
import type { FuzzOptions } from '../fuzz-plan.ts';
import { drawTest } from './draw-test.ts';
import type { SearchedWorkload, StoreSearch } from './search-space.ts';

export type SearchOptions = FuzzOptions & { readonly system: string; readonly env: string };

/** Throws UsageError if no test of the store can be planned. */
export async function storeSearch(args: SearchOptions): Promise<StoreSearch> {
  const entry = isSystemFile(args.system) ? undefined : entryNamed('--system', args.system, systems);
  const system = entry?.make({}) ?? (await systemFromFile(args.system, args.env));
  const nodes = args.nodes ?? (entry?.nodes.max === 1 ? 1 : undefined);
  const own = Object.keys(system.faults ?? {});
  const excepted = args.except === undefined ? [] : parseFaultNames(args.except, { flag: '--except', own });
  const faults =
    args.nemesis === undefined
      ? [...supportedFaults(system, args, nodes), ...own].filter((fault) => !excepted.includes(fault))
      : parseFaultNames(args.nemesis, { own });
  const search: StoreSearch = {
    system: args.system,
    environment: args.env,
    workloads: [],
    ...(nodes !== undefined && { nodes: String(nodes) }),
    fixedArgs: valuesToArgv({
      consistency: args.consistency,
      allow: args.allow,
      mutant: args.mutant,
      image: args.image,
      'base-image': args['base-image'],
    }),
    ...(system.syncsLater === true && { syncsLater: true }),
    canFollowLeader: args.consistency === undefined && (await isStoreFile(args.system)),
    canKeepConnections: system.openKeptClient !== undefined,
    faults,
    settings: settingChoices(system, args.settings),
  };
  const served = servedObjects(system);
  const names =
    args.workload === undefined
      ? workloads.filter(({ object }) => Object.hasOwn(served, object)).map(({ name }) => name)
      : [args.workload];
  return { ...search, ...(await plannableWorkloads(search, names.length === 0 ? ['register'] : names)) };
}

/** Faults that a correct store need not survive are drawn only if `--nemesis` names them. */
function supportedFaults(system: System, { system: name, env }: SearchOptions, nodes = 3): readonly string[] {
  const environment = entryNamed('--env', env, environments).make({ workload: 'register', system: name }, 1);
  return faultNames.filter(
    (fault) =>
      faultTraits(fault).storeOwes !== 'nothing' &&
      minNodesOf(fault) <= nodes &&
      faultTraits(fault).whyUnsupported(system) === undefined &&
      (fault !== 'upgrade' || (system.releases?.versions.length ?? 0) >= 2) &&
      faultNeeds(fault).every((need) => environment.never?.(need, system.software) === undefined),
  );
}

/** A setting that `--settings` names keeps that value. */
function settingChoices(system: System, text: string | undefined): NonNullable<StoreSearch['settings']> {
  const resolved = resolveSettings(system, text) ?? {};
  const fixed = (text ?? '').split(',').map((entry) => entry.split('=')[0]?.trim());
  return Object.fromEntries(
    Object.entries(system.settings?.choices ?? {}).map(([name, values]) => [
      name,
      (fixed.includes(name) ? [resolved[name]] : values).map(String),
    ]),
  );
}

/** Leaves out workloads that the store serves only in part, or to which `--allow` or `--consistency` does not apply. */
async function plannableWorkloads(
  search: StoreSearch,
  names: readonly string[],
): Promise<Pick<StoreSearch, 'workloads' | 'leftOut'>> {
  const planned: SearchedWorkload[] = [];
  const refusals = new Map<string, UsageError>();
  for (const name of names) {
    try {
      const plan = await planOf(drawTest({ ...search, workloads: [{ name }] }, 1));
      const { checker } = plan.summary;
      const entry = allWorkloads.find((each) => each.name === name);
      planned.push({
        name,
        series: plan.summary.name,
        calls: plan.workload.calls?.length ?? 0,
        skippableCalls: entry ? skippableCalls(entry, servedObjects(plan.system)[entry.object]) : [],
        endsEarly: checker !== undefined && makeLiveChecker(checker) !== undefined,
      });
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      refusals.set(name, error);
    }
  }
  const [refusal] = refusals.values();
  if (planned.length === 0 && refusal !== undefined) throw refusal;
  return { workloads: planned, leftOut: [...refusals].map(([name, { message }]) => `${name} (${message})`) };
}

/** Throws UsageError. */
export async function planOf(argv: readonly string[]): Promise<TestPlan> {
  return (await planConfig(configFromArgv(argv))).plan;
}
