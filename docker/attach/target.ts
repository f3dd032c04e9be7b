// Describes an existing container for a test, and rejects containers that cannot be tested safely. Pure.

import type Dockerode from 'dockerode';
import type { NodeName } from '../../harness/core/environment.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import type { OwnAddresses } from '../../harness/network/firewall/own-namespace.ts';
import type { ContainerFacts } from '../../harness/network/helper/protocol.ts';
import { alone, type Surroundings, whyNotEnded, whyNotPaused } from './survival.ts';

export interface Target {
  readonly node: NodeName;
  readonly id: string;
  /** The name on the engine. */
  readonly container: string;
  readonly image: string;
  /** Its first process, in the host's PID namespace. */
  readonly pid: number;
  /** The path of its executable. */
  readonly program: string;
  readonly networks: ReadonlyMap<string, OwnAddresses>;
  readonly exposedPorts: readonly number[];
  /** Maps container ports to host ports. */
  readonly publishedPorts: ReadonlyMap<number, number>;
  /** Set if the engine restarts the container when it exits. */
  readonly restartPolicy: string | undefined;
  /** Why a kill could not be undone. */
  readonly whyNotEnded: string | undefined;
  /** Why a pause could not be undone. */
  readonly whyNotPaused: string | undefined;
  /** Running containers that share its network or processes. */
  readonly guests: readonly string[];
  /** The signal for a graceful stop, as a name or a number. */
  readonly stopSignal: string;
  /** How long the engine waits after the stop signal before it kills the process. */
  readonly stopTimeoutMs: number;
  /** Whether it runs under Docker's default AppArmor profile. A privileged container does not. */
  readonly hasDefaultProfile: boolean;
  readonly labels: Readonly<Record<string, string>>;
  /** The environment variables of its first process. */
  readonly variables: Readonly<Record<string, string>>;
  readonly quota?: NonNullable<ContainerFacts['quota']>;
}

const defaultStopTimeoutS = 10;

/**
 * `own`: the IDs of the container that this process runs in, and of the container whose network it uses. Throws
 * EnvironmentError.
 */
export function targetOf(
  node: NodeName,
  facts: Dockerode.ContainerInspectInfo,
  own: readonly string[] = [],
  surroundings: Surroundings = alone,
): Target {
  const { Id: id, State, HostConfig, NetworkSettings, Config } = facts;
  const container = facts.Name.replace(/^\//, '');
  const refused = whyRefused(facts, own);
  if (refused !== undefined) throw new EnvironmentError(`${container} ${refused}`, { node });
  const networks = Object.entries(NetworkSettings.Networks).flatMap(([name, place]) => {
    const { IPAddress: v4, GlobalIPv6Address: v6 } = place;
    return v4 === '' ? [] : [[name, { v4, ...(v6 === '' ? {} : { v6 }) }] as const];
  });
  const policy = HostConfig.RestartPolicy?.Name ?? '';
  const quota = quotaOf(HostConfig);
  // Podman reports the signal as a number.
  const stopping = Config as { readonly StopSignal?: string | number; readonly StopTimeout?: number };
  return {
    node,
    id,
    container,
    image: Config.Image,
    pid: State.Pid,
    program: facts.Path,
    networks: new Map(networks),
    exposedPorts: Object.keys(Config.ExposedPorts ?? {}).flatMap((port) =>
      port.endsWith('/tcp') ? [Number.parseInt(port, 10)] : [],
    ),
    publishedPorts: new Map(
      Object.entries(NetworkSettings.Ports).flatMap(([port, places]) => {
        const published = Number((places as readonly { HostPort: string }[] | null)?.[0]?.HostPort);
        return port.endsWith('/tcp') && published > 0 ? [[Number.parseInt(port, 10), published]] : [];
      }),
    ),
    restartPolicy: policy === '' || policy === 'no' ? undefined : policy,
    whyNotEnded: whyNotEnded(facts, surroundings),
    whyNotPaused: whyNotPaused(facts),
    guests: surroundings.guests,
    stopSignal: String(stopping.StopSignal || 'SIGTERM'),
    stopTimeoutMs: (stopping.StopTimeout ?? defaultStopTimeoutS) * 1_000,
    hasDefaultProfile: facts.AppArmorProfile === 'docker-default',
    labels: Config.Labels,
    variables: Object.fromEntries(
      (Config.Env ?? []).map((line) => [line.replace(/=.*/s, ''), line.replace(/^[^=]*=/, '')]),
    ),
    ...(quota === undefined ? {} : { quota }),
  };
}

function whyRefused(
  { Id, State, HostConfig }: Dockerode.ContainerInspectInfo,
  own: readonly string[],
): string | undefined {
  const network = HostConfig.NetworkMode ?? '';
  if (own.includes(Id)) return "carries this process's connections, so a fault would cut off the test itself";
  if (network === 'host')
    return 'uses host networking, so a fault would cut off the whole machine, including this connection';
  if (network.startsWith('container:'))
    return "shares another container's network, so a fault would hit both";
  if (State.Paused) return 'is paused; unpause it first';
  if (!State.Running || State.Restarting) return `is ${State.Status}; start it first`;
  return undefined;
}

function quotaOf({ NanoCpus = 0, CpuQuota = 0, CpuPeriod = 0 }: Dockerode.HostConfig): Target['quota'] {
  const periodUs = CpuPeriod > 0 ? CpuPeriod : 100_000;
  if (NanoCpus > 0) return { quotaUs: Math.round((NanoCpus / 1e9) * periodUs), periodUs };
  return CpuQuota > 0 ? { quotaUs: CpuQuota, periodUs } : undefined;
}

export function describeTarget(target: Target): string {
  const { node, container, image, pid, program, networks, restartPolicy, guests } = target;
  const name = node === container ? '' : `container ${container}, `;
  const addresses = [...networks.values()].map(({ v4 }) => v4).join(', ');
  const policy = restartPolicy === undefined ? '' : `, restart policy ${restartPolicy}`;
  const shared = guests.length === 0 ? '' : `; shares its network or PID namespace with ${guests.join(', ')}`;
  return `${node}: ${name}image ${image}, PID ${pid} (${program}), ${addresses}${policy}${shared}`;
}

/** Throws EnvironmentError if a container would not survive a kill. */
export function refuseEnds(targets: readonly Target[]): void {
  refuseFor(targets, ({ whyNotEnded: why }) => why, ['a kill', 'partition or pause']);
}

/** Throws if a container would not survive a pause. */
export function refusePauses(targets: readonly Target[]): void {
  refuseFor(targets, ({ whyNotPaused: why }) => why, ['a pause', 'partition']);
}

function refuseFor(
  targets: readonly Target[],
  reasonOf: (target: Target) => string | undefined,
  [fault, others]: readonly [string, string],
): void {
  const first = targets.find((target) => reasonOf(target) !== undefined);
  if (first === undefined) return;
  const why = reasonOf(first);
  const same = targets.filter((target) => reasonOf(target) === why).map(({ container }) => container);
  throw new EnvironmentError(
    `${same.join(', ')}: ${fault} could not be healed, because ${why}; choose other faults, such as ${others}`,
    { node: first.node },
  );
}

/** The network that connects all targets. Throws EnvironmentError if there is none. */
export function commonNetwork(targets: readonly Target[]): string {
  const [first, ...others] = targets;
  const found = [...(first?.networks.keys() ?? [])].find((name) =>
    others.every(({ networks }) => networks.has(name)),
  );
  if (found !== undefined) return found;
  const all = targets.map(({ container, networks }) => {
    const names = [...networks.keys()].join(', ');
    return `${container} has ${names === '' ? 'none' : names}`;
  });
  throw new EnvironmentError(`the containers share no network: ${all.join('; ')}`);
}

/** Throws EnvironmentError. */
export function addressesOn({ node, container, networks }: Target, network: string): OwnAddresses {
  const found = networks.get(network);
  if (found !== undefined) return found;
  throw new EnvironmentError(`${container} is not connected to the network ${network}`, { node });
}

/**
 * Resolves a port name to its number in the containers. An unknown port other than the client port is 0. Throws
 * EnvironmentError.
 */
export function portNumber(
  port: string,
  given: Readonly<Record<string, number>>,
  targets: readonly Target[],
): number {
  const known = given[port];
  if (known !== undefined) return known;
  if (port !== 'client') return 0;
  const exposed = [...new Set(targets.flatMap(({ exposedPorts }) => exposedPorts))];
  if (exposed.length === 1 && exposed[0] !== undefined) return exposed[0];
  const hint = exposed.length === 0 ? '' : `, such as ${exposed.join(' or ')}`;
  throw new EnvironmentError(`the client port is unknown; specify it with --client-port${hint}`);
}
