// Runs that are not possible, each with its reason.

import type { SystemEntry } from '../../cluster/systems/registry.ts';
import type { EnvironmentProvider } from '../core/environment.ts';
import { UsageError } from '../core/errors.ts';
import type { System } from '../core/system.ts';
import { faultNeeds, faultTraits, minNodesOf, whyExcluded } from '../run/nemesis/registry.ts';
import type { Workload } from '../run/workload.ts';
import { environments } from './environments.ts';
import type { TestConfig } from './test-config.ts';

interface Planned {
  readonly config: TestConfig;
  readonly environment: EnvironmentProvider;
  readonly system: System;
  /** The registry entry, if the system was chosen by name. */
  readonly entry: SystemEntry | undefined;
  readonly workload: Workload;
  readonly faults: readonly string[];
  /** How many. */
  readonly nodes: number;
  readonly concurrency: number;
}

/** Throws UsageError for the first obstacle. */
export function refuseImpossible(planned: Planned): void {
  const [first] = obstacles(planned);
  if (first !== undefined) throw new UsageError(first);
}

/** Why some environments cannot keep their nodes running. */
const fleeting: Readonly<Record<string, string>> = {
  local: 'its nodes live no longer than the controller',
  sim: 'its nodes live in the controller, and no longer than its run',
};

function* obstacles({ config, environment, system, entry, workload, faults, nodes, concurrency }: Planned) {
  const { keep = false, cutClients = false, engines } = config;
  const { name, attached } = environment;
  const unable = cutClients ? environment.never?.('cut-clients') : undefined;
  if (unable !== undefined) yield `--cut-clients is not possible with --env ${name}: ${unable}`;
  if (cutClients && !faults.includes('partition'))
    yield '--cut-clients: it is partitions that cut clients off, and --nemesis has none';
  if (keep && engines !== undefined)
    yield '--keep is not possible with --engines: "faultline clean" finds kept clusters on one engine';
  const notKept = attached === undefined ? fleeting[name] : 'it always leaves its nodes running';
  if (keep && notKept !== undefined) yield `--keep is not possible with --env ${name}: ${notKept}`;
  for (const fault of faults) {
    const excluded = attached === undefined ? undefined : whyExcluded(fault);
    const reason =
      excluded ??
      faultNeeds(fault)
        .map((need) => environment.never?.(need, system.software))
        .find((why) => why !== undefined);
    if (reason !== undefined) yield `--nemesis: ${fault} is not possible with --env ${name}: ${reason}`;
  }
  const lonely = faults.find((fault) => minNodesOf(fault) > nodes);
  if (lonely !== undefined) {
    const rest = faults.filter((fault) => minNodesOf(fault) <= nodes).join(',') || 'kill';
    const minNodes = minNodesOf(lonely) === 2 ? 'two' : 'three';
    yield `--nemesis: ${lonely} needs ${minNodes} nodes or more, and there ${nodes === 1 ? 'is one' : 'are two'}; try --nemesis ${rest}`;
  }
  for (const fault of faults) {
    const reason = faultTraits(fault).whyUnsupported(system);
    if (reason !== undefined) yield `--nemesis: ${fault} ${reason}`;
  }
  const { minClients = 1 } = workload;
  if (concurrency < minClients)
    yield `--concurrency: the workload ${workload.name} needs at least ${minClients} clients, because no store can fail it with fewer`;
  if (config.nemesis?.some((each) => each.includes('/')) && system.programs === undefined)
    yield `--nemesis: only a store's file can have several programs on a node, of which one is hit; ${system.name} has one`;
  if (config.nemesis?.some((each) => each.includes('power:')) && system.syncsLater === true)
    yield `--nemesis: power takes no target for ${system.name}, which syncs later: only one minority may lose data`;
  if (entry !== undefined) {
    const { min, max } = entry.nodes;
    if (nodes < min || nodes > max)
      yield `--nodes: ${nodes} nodes; allowed for ${entry.name}: ${min === max ? min : `${min} to ${max}`}`;
    const runsOthers = environments.find((each) => each.name === name)?.runsOthers ?? true;
    if (!runsOthers && !entry.isOurs)
      yield `--system ${entry.name} needs nodes that are machines of their own: --env docker, or sim on Linux`;
  }
  const { object = 'register', calls = workload.required } = workload;
  const served = servedObjects(system);
  const answered = served[object];
  if (Object.hasOwn(served, object) && calls.every((call) => answered?.includes(call) ?? true)) return;
  const known = Object.entries(served).map(([each, its]) =>
    its === undefined ? each : `${each} (${its.join(', ')})`,
  );
  yield `the workload ${workload.name} calls ${calls.join(', ')} on a ${object}, and the system ${system.name} serves: ${known.join('; ')}`;
}

/** The calls of each object that the system serves; undefined: any. */
export function servedObjects({ objects, calls }: System): {
  readonly [object: string]: readonly string[] | undefined;
} {
  return objects ?? { register: calls };
}
