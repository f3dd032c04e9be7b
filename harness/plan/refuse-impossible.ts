// Rejects impossible runs, each with a reason.

import type { SystemEntry } from '../../cluster/systems/registry.ts';
import type { EnvironmentProvider } from '../core/environment.ts';
import { simulatesInProcess, traitsOf } from '../core/environment-traits.ts';
import { UsageError } from '../core/errors.ts';
import { usesLocalhostPorts } from '../core/localhost-routes.ts';
import { rareCodeTarget } from '../core/rare-code.ts';
import { whyNoSyscallFault } from '../core/syscall-faults.ts';
import type { System } from '../core/system.ts';
import type { Workload } from '../generator/workload.ts';
import type { FaultTargets } from '../nemesis/fault-targets.ts';
import { faultNeeds, minNodesOf, whyExcluded, whyUnsupported } from '../nemesis/registry.ts';
import { type TestConfig, withDefaults } from './config/test-config.ts';
import { environments } from './environments.ts';
import { defaultFaultsOf } from './faults/default-faults.ts';
import { whyNoPowerTarget } from './faults/power-targets.ts';
import { stormObstacles } from './faults/storm-obstacles.ts';
import { duration } from './settings/value-types.ts';

interface Planned {
  readonly config: TestConfig;
  readonly environment: EnvironmentProvider;
  readonly system: System;
  /** The registry entry, if the system was chosen by name. */
  readonly entry: SystemEntry | undefined;
  readonly workload: Workload;
  readonly faults: readonly string[];
  readonly targets: FaultTargets;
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
  local: 'its nodes exit with the controller',
  sim: 'its nodes exist only during the simulation',
};

function* obstacles(planned: Planned) {
  const { config, environment, system, entry, workload, faults, targets, nodes, concurrency } = planned;
  const { keep = false, cutClients = false, engines } = config;
  const { name, attached } = environment;
  const source = config.scenario === undefined ? '--nemesis' : "the scenario's faults";
  if (system.compose !== undefined && name === 'local')
    yield '--env local cannot run a Compose project; use --env docker or --env sim';
  if (usesLocalhostPorts(system) && name === 'local')
    yield `--env local cannot run ${system.name}, which has localhostPorts: local processes share one localhost, so no fault could come between them; use --env sim or --env docker`;
  if (system.egress === false && !traitsOf(name).confinesNodes)
    yield `--env ${name} cannot enforce egress: false; use --env docker or --env sim, or remove that line from the adapter, since those two confine the nodes without it`;
  const unable = cutClients ? environment.never?.('cut-clients') : undefined;
  if (unable !== undefined) yield `--cut-clients is not possible with --env ${name}: ${unable}`;
  if (cutClients && !faults.includes('partition')) yield '--cut-clients needs --nemesis partition';
  if (keep && engines !== undefined)
    yield '--keep is not possible with --engines: "faultline clean" finds kept clusters only on one engine';
  const notKept = attached === undefined ? fleeting[name] : 'it always leaves its nodes running';
  if (keep && notKept !== undefined) yield `--keep is not possible with --env ${name}: ${notKept}`;
  const builtIn = faults.filter((fault) => system.faults[fault] === undefined);
  for (const fault of builtIn) {
    if (simulatesInProcess(environment) && faultNeeds(fault).some((need) => whyNoSyscallFault(need)))
      yield `${source}: ${fault} is not possible for the built-in register, whose simulated nodes make no system calls; name another store with --system`;
    const excluded = attached === undefined ? undefined : whyExcluded(fault);
    const reason =
      excluded ??
      faultNeeds(fault)
        .map((need) => environment.never?.(need, system.software))
        .find((why) => why !== undefined);
    if (reason !== undefined) yield `${source}: ${fault} is not possible with --env ${name}: ${reason}`;
  }
  const aimed = config.nemesis?.find((entry) => entry.split(/[:/]/).includes(rareCodeTarget));
  if (aimed !== undefined && environment.simulatesController !== true)
    yield `${source}: ${aimed} needs --env sim and a store's own binaries (--system), because only that simulator sees which code runs`;
  const lonely = builtIn.find((fault) => minNodesOf(fault) > nodes);
  if (lonely !== undefined) {
    const rest = faults.filter((fault) => minNodesOf(fault) <= nodes).join(',') || 'kill';
    const minNodes = minNodesOf(lonely) === 2 ? 'two' : 'three';
    yield `${source}: ${lonely} needs at least ${minNodes} nodes, but there ${nodes === 1 ? 'is only one' : 'are only two'}; try --nemesis ${rest}`;
  }
  for (const fault of faults) {
    const reason = whyUnsupported(fault, system, targets[fault]);
    if (reason !== undefined) yield `${source}: ${fault} ${reason}`;
  }
  yield* stormObstacles(planned);
  const { minClients = 1 } = workload;
  if (concurrency < minClients)
    yield `--concurrency: the workload ${workload.name} needs at least ${minClients} clients, because fewer cannot expose a violation`;
  if (config.nemesis?.some((each) => each.includes('/')) && system.programs === undefined)
    yield `${source}: targeting one process of a node needs an adapter that starts several; ${system.name} runs one per node`;
  const noPower = whyNoPowerTarget(system, targets['power']);
  if (noPower !== undefined) yield `${source}: ${noPower}`;
  if (entry !== undefined) {
    const { min, max } = entry.nodes;
    if (nodes < min || nodes > max)
      yield `--nodes: ${nodes} nodes; allowed for ${entry.name}: ${min === max ? min : `${min} to ${max}`}`;
    const runsOthers = environments.find((each) => each.name === name)?.runsOthers ?? true;
    if (!runsOthers && !entry.isBuiltIn)
      yield `--system ${entry.name} needs a separate machine for each node: use --env docker, or --env sim on Linux`;
  }
  const { object = 'register', calls = workload.required } = workload;
  const served = servedObjects(system);
  const answered = served[object];
  if (Object.hasOwn(served, object) && calls.every((call) => answered?.includes(call) ?? true)) return;
  const known = Object.entries(served).map(([each, its]) =>
    its === undefined ? each : `${each} (${its.join(', ')})`,
  );
  yield `the workload ${workload.name} calls ${calls.join(', ')} on a ${object}, but the system ${system.name} supports only: ${known.join('; ')}`;
}

/** The calls of each object that the system serves; undefined: any. */
export function servedObjects({ objects, calls }: System): {
  readonly [object: string]: readonly string[] | undefined;
} {
  return objects ?? { register: calls };
}

/** Throws UsageError for a warm-up that leaves no time for the faults. */
export function refuseEndlessWarmUp(config: TestConfig): void {
  const { warmUpMs, timeLimitMs, nemesis = defaultFaultsOf(config) } = withDefaults(config);
  if (warmUpMs === undefined || warmUpMs < timeLimitMs || nemesis.every((name) => name === 'none')) return;
  throw new UsageError(
    `--warm-up: ${duration.format(warmUpMs)} leaves no time for faults; allowed: less than --time-limit ${duration.format(timeLimitMs)}`,
  );
}
