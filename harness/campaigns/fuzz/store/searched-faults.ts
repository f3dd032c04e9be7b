// The faults that a store's fuzz campaign draws from.

import { defined } from '../../../core/defined.ts';
import type { Capability, EnvironmentProvider } from '../../../core/environment.ts';
import type { System } from '../../../core/system.ts';
import { roleTraitsOf } from '../../../core/system-roles.ts';
import { entryNamed } from '../../../core/unknown-name.ts';
import { stormFault } from '../../../facts/storm-conditions.ts';
import { everyPair } from '../../../nemesis/fault-targets.ts';
import { minVoters } from '../../../nemesis/membership/roster.ts';
import {
  faultNames,
  faultNeeds,
  faultTraits,
  minNodesOf,
  parseFaultNames,
  whyUnsupported,
  withStrikes,
} from '../../../nemesis/registry.ts';
import { maySyncLater } from '../../../nemesis/storm/storm-faults.ts';
import { environments } from '../../../plan/environments.ts';
import { versionPairs } from '../../../plan/faults/version-pair.ts';
import { roleTargets } from './role-targets.ts';
import { faultOf, type SearchOptions, type StoreSearch } from './search-space.ts';
import { failoverFaults } from './trial-themes.ts';

/** These find too little for the CPU time that they cost. */
const onRequest = ['slow-thread'];
const diskCallNeeds: readonly Capability[] = ['slow-disk', 'disk-full', 'disk-error'];

/** Throws UsageError for an unknown fault. */
export function searchedFaults(
  system: System,
  options: SearchOptions,
  nodes: number,
): Pick<StoreSearch, 'faults' | 'undrawnFaults' | 'targeted' | 'storm'> {
  const { nemesis, except = [] } = options;
  const own = Object.keys(system.faults);
  const parse = (flag: string, names: readonly string[]) =>
    parseFaultNames(names.join(',') || 'none', { flag, own });
  const excepted = parse('--except', except);
  const supported = supportedFaults(system, options, nodes);
  const storm = { syncsLater: maySyncLater(system) };
  const mayStorm = supported.includes(stormFault) && !excepted.includes(stormFault);
  if (nemesis === undefined) {
    const all = [...supported.filter((fault) => fault !== stormFault), ...own];
    const faults = all.filter((fault) => !excepted.includes(fault));
    return {
      faults: faults.filter((fault) => !onRequest.includes(fault)),
      undrawnFaults: faults.filter((fault) => onRequest.includes(fault)),
      ...(mayStorm && { storm }),
      ...defined({ targeted: systemTargets(system, faults) }),
    };
  }
  const entries = nemesis.flatMap((entry) =>
    entry === `upgrade:${everyPair}`
      ? versionPairs(system).map(({ from, to }) => `upgrade:${from}..${to}`)
      : [entry],
  );
  const targeted = [...Map.groupBy(entries, faultOf)].filter(([fault, its]) =>
    its.some((each) => each !== fault),
  );
  const named = parse('--nemesis', entries.map(faultOf));
  const faults = withStrikes(named).filter((fault) => named.includes(fault) || !excepted.includes(fault));
  // Damage on a follower shows only after a failover. `corrupt` kills nodes anyway, but only one at a time.
  const addsKill =
    faults.includes('corrupt') &&
    failoverFaults({ faults }).length === 0 &&
    !excepted.includes('kill') &&
    system.roles === undefined &&
    roleTraitsOf(system).syncsLater !== true;
  return {
    faults,
    ...((mayStorm || named.includes(stormFault)) && { storm }),
    ...(addsKill && { undrawnFaults: ['kill'] }),
    targeted: { ...systemTargets(system, faults), ...Object.fromEntries(targeted) },
  };
}

/** Faultline chooses which nodes with `syncsLater` lose power, so that fault takes no target, in the opening either. */
function systemTargets(system: System, faults: readonly string[]): StoreSearch['targeted'] {
  if (system.roles !== undefined) return roleTargets(system, faults);
  return roleTraitsOf(system).syncsLater === true && faults.includes('power')
    ? { power: ['power'] }
    : undefined;
}

/** The faults to leave out for a store that wrote no file when it was measured. Another setting may make it write some. */
export function pointlessWithoutDisk({ faults, settings = {} }: StoreSearch): readonly string[] {
  if (Object.values(settings).some((values) => values.length > 1)) return [];
  return faults.filter((fault) => faultNeeds(fault).some((need) => diskCallNeeds.includes(need)));
}

function environmentOf({ environment, system }: SearchOptions): EnvironmentProvider {
  return entryNamed('--env', environment, environments).make({ workload: 'register', system }, 1);
}

/** Faults that a correct store need not survive are drawn only if `--nemesis` names them. */
function supportedFaults(system: System, options: SearchOptions, nodes: number): readonly string[] {
  const environment = environmentOf(options);
  return faultNames.filter(
    (fault) =>
      faultTraits(fault).storeOwes !== 'nothing' &&
      minNodesOf(fault) <= nodes &&
      (fault !== 'membership' || nodes > minVoters) &&
      whyUnsupported(fault, system) === undefined &&
      faultNeeds(fault).every((need) => environment.never?.(need, system.software) === undefined),
  );
}
