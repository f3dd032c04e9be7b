// All faults by name.

import type { Json } from '../../checkers/json.ts';
import type { Capability, NodeName, ProcessesHit } from '../core/environment.ts';
import { UsageError } from '../core/errors.ts';
import { allowedInstead } from '../core/nearest-word.ts';
import type { System } from '../core/system.ts';
import { type FaultTraits, hitsOnlyLinks } from '../facts/fault-traits.ts';
import { stormFault } from '../facts/storm-conditions.ts';
import { groupFaults } from './administration/group-faults.ts';
import { snapshot } from './administration/snapshot.ts';
import { transfer } from './administration/transfer.ts';
import { monotonicClock, wallClock } from './clock/clock-faults.ts';
import type { FaultContext, FaultType } from './fault-context.ts';
import { corrupt } from './files/corrupt.ts';
import { diskFaultTypes } from './machine/disk-actions.ts';
import { freeze, power, slowCpu } from './machine/machine-faults.ts';
import { slowThread } from './machine/syscall-faults.ts';
import { membership } from './membership/membership.ts';
import type { Fault, FaultBand, FaultDescription } from './nemesis.ts';
import { hold } from './network/hold.ts';
import { linkFaults } from './network/link-faults.ts';
import { partition } from './network/partition.ts';
import { ownBand, ownFault, ownTraits } from './own-fault.ts';
import { catchUp } from './process/catch-up.ts';
import { crashVoter } from './process/crash-voter.ts';
import { crashLoop, kill, pause, terminate } from './process/process-faults.ts';
import { upgrade } from './process/upgrade.ts';
import { confinedFault } from './roles/confined-fault.ts';
import { markingUnreached } from './roles/reached-roles.ts';
import { withoutStandIns } from './roles/role-context.ts';
import { rolesForFault, whyNoRole } from './roles/role-of-fault.ts';
import { storm } from './storm/storm.ts';

/** In healing order: the storm, the network, paused nodes, CPUs and disks, dead nodes, clocks. */
const faults: readonly FaultType[] = [
  storm,
  partition,
  ...linkFaults,
  hold,
  crashVoter,
  catchUp,
  pause,
  freeze,
  slowCpu,
  slowThread,
  ...diskFaultTypes,
  kill,
  power,
  terminate,
  crashLoop,
  corrupt,
  upgrade,
  snapshot,
  transfer,
  membership,
  ...groupFaults,
  wallClock,
  monotonicClock,
];

export const faultDescriptions: readonly FaultDescription[] = faults.map(({ description }) => description);

export const faultNames: readonly string[] = faultDescriptions.map(({ name }) => name);

/** The most productive faults, which work in every environment. */
export const usualFaults: readonly string[] = ['partition', 'pause', 'kill'];

/** These faults cannot be combined, because processes could hang; see `monotonicClock`. */
const exclusive = [wallClock, monotonicClock].map(({ description }) => description.name);

/** Names for sets of faults. What they include may depend on the environment, see `parseFaultNames`. */
export const faultSets: readonly { readonly name: string; readonly about: string }[] = [
  { name: 'all', about: `${usualFaults.join(', ')}, plus clock and power in environments that include them` },
  { name: 'none', about: 'no faults' },
];

export interface FaultNameOptions {
  /** The flag or setting that contains the text, for error messages. */
  readonly flag?: string;
  /** The faults that `all` expands to. Default: `usualFaults`. */
  readonly all?: readonly string[];
  /** The faults that the system's adapter defines. */
  readonly own?: readonly string[];
}

/**
 * Parses a list such as `partition,kill` into unique names, in healing order. Throws UsageError for an unknown or missing
 * name, for `none` combined with other names, and for mutually exclusive faults.
 */
export function parseFaultNames(
  text: string,
  { flag = '--nemesis', all = usualFaults, own = [] }: FaultNameOptions = {},
): readonly string[] {
  const words = text.split(',').map((word) => word.trim());
  const possible = [...faultNames.filter((name) => !own.includes(name)), ...own];
  const known = [...possible, ...faultSets.map(({ name }) => name)];
  const allowed = `allowed: ${known.join(', ')}`;
  if (words.some((word) => word === ''))
    throw new UsageError(`${flag}: a name is missing in '${text}'; ${allowed}`);
  const unknown = words.find((word) => !known.includes(word));
  if (unknown !== undefined)
    throw new UsageError(`${flag}: unknown fault '${unknown}'; ${allowedInstead(unknown, known)}`);
  if (words.includes('none') && words.some((word) => word !== 'none'))
    throw new UsageError(`${flag}: 'none' cannot be combined with other faults, as in '${text}'; ${allowed}`);
  const chosen = words.flatMap((word) => (word === 'all' ? all : [word]));
  if (exclusive.every((name) => chosen.includes(name)))
    throw new UsageError(`${flag}: '${exclusive.join("' and '")}' are mutually exclusive; choose one`);
  return possible.filter((name) => chosen.includes(name));
}

/** A storm that is named alone strikes with the usual faults. */
export function withStrikes(faults: readonly string[]): readonly string[] {
  return faults.length === 1 && faults.includes(stormFault) ? [...faults, ...usualFaults] : faults;
}

export function faultBands(names: readonly string[]): readonly FaultBand[] {
  return names.map((name) => registered(name)?.description.band ?? ownBand(name));
}

/** An unregistered name refers to a fault defined by the adapter. */
export function faultTraits(name: string, system?: System): FaultTraits {
  if (system?.faults[name] !== undefined) return ownTraits;
  return registered(name)?.description ?? ownTraits;
}

/** The capabilities that a fault needs from its environment. */
export function faultNeeds(name: string): readonly Capability[] {
  return faultTraits(name).needs;
}

/** With the capabilities that only running clusters may lack, such as dropping packets. */
export function needsOfRunning(name: string): readonly Capability[] {
  const { needs, onRunningCluster } = faultTraits(name);
  return [...needs, ...(('changes' in onRunningCluster && onRunningCluster.alsoNeeds) || [])];
}

/** Why a fault is never possible in a running cluster; undefined if it may be. */
export function whyExcluded(name: string): string | undefined {
  const { onRunningCluster } = faultTraits(name);
  return 'refused' in onRunningCluster ? onRunningCluster.refused : undefined;
}

export function runsInBackground(fault: string, f: string): boolean {
  return registered(fault)?.description.inBackground?.includes(f) === true;
}

export function killsProcess(name: string): boolean {
  return faultTraits(name).effect === 'kills';
}

/** The targets whose processes these faults kill or pause. */
export function processesHit(faults: readonly string[], targets: readonly NodeName[]): ProcessesHit {
  const isPaused = faults.some((name) => faultTraits(name).effect === 'pauses');
  return { ended: faults.some(killsProcess) ? targets : [], paused: isPaused ? targets : [] };
}

export function minNodesOf(name: string): FaultTraits['minNodes'] {
  return faultTraits(name).minNodes;
}

export function makeFault(name: string, whole: FaultContext): Fault {
  const { description } = faultType(name, whole.system);
  const context = hitsOnlyLinks(description) ? whole : withoutStandIns(whole);
  // An upgrade has a pair of versions for each role.
  const roles = description.targets === 'versions' ? [] : rolesForFault(description, context.system);
  const make = (inner: FaultContext): Fault => faultType(name, inner.system).make(inner);
  return roles === undefined ? markingUnreached(make(context), context) : confinedFault(context, roles, make);
}

function faultType(name: string, system: System): FaultType {
  const own = system.faults[name];
  const type = own ? ownFault(name, own) : registered(name);
  if (type === undefined) throw new Error(`no such fault: ${name}`);
  return type;
}

/** Why the system cannot have the fault with these targets, as a clause that follows its name; undefined if it can. */
export function whyUnsupported(name: string, system: System, targets?: readonly Json[]): string | undefined {
  return whyNoRole({ ...faultTraits(name, system), name }, system, targets);
}

/** Undefined for a fault defined by the adapter. */
function registered(name: string): FaultType | undefined {
  return faults.find(({ description }) => description.name === name);
}
