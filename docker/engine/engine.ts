// A connection to a Docker engine. All requests go through `attempt`, which limits their time and turns errors of dockerode into
// EnvironmentErrors of one line.

import type Dockerode from 'dockerode';
import type { Address } from '../../harness/core/environment.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { buildProxies } from '../images/build-proxies.ts';
import { type DockerConfig, readDockerConfig, type Variables } from './docker-config.ts';
import { EngineAgent, sshHostName } from './engine-agent.ts';
import { type EngineEndpoint, endpointText, engineEndpoint } from './engine-endpoint.ts';
import { findOwnContainer, type OwnContainer } from './own-container.ts';

interface EngineFacts {
  readonly version: string;
  readonly apiVersion: string;
  readonly system: string;
  readonly kernel: string;
  readonly cgroupVersion: string;
  readonly architecture: string;
  readonly isPodman?: true;
  readonly isRootless?: true;
  /** Absent if the engine is in no Swarm. */
  readonly swarmNode?: { readonly id: string; readonly isManager: boolean };
}

/** The minor version of the engine's API, whose major version is 1. */
const knownApiMinor = 44;

/** For requests that are not known to take longer, such as a build. */
const defaultTimeoutMs = 30_000;

interface EngineParts {
  readonly facts: EngineFacts;
  readonly endpoint: EngineEndpoint;
  readonly config: DockerConfig;
  readonly ownContainer: OwnContainer | undefined;
  /** The host of published ports; undefined if it is this machine. */
  readonly remoteHost: string | undefined;
}

export class Engine {
  readonly facts: EngineFacts;
  readonly endpoint: EngineEndpoint;
  /** The configuration of the docker client. */
  readonly config: DockerConfig;
  /**
   * The container that this process runs in, if it belongs to this engine. Other containers are then reachable only through
   * their networks.
   */
  readonly ownContainer: OwnContainer | undefined;
  /** The host of published ports. */
  readonly host: string;
  readonly isRemote: boolean;
  readonly #docker: Dockerode;

  private constructor(docker: Dockerode, parts: EngineParts) {
    this.#docker = docker;
    this.facts = parts.facts;
    this.endpoint = parts.endpoint;
    this.config = parts.config;
    this.ownContainer = parts.ownContainer;
    this.host = parts.remoteHost ?? '127.0.0.1';
    this.isRemote = parts.remoteHost !== undefined;
  }

  /**
   * Opens the engine that the Docker client would use. `chosenBy` overrides the setting that messages name. Throws an
   * EnvironmentError that says what to do.
   */
  static async open(
    timeoutMs = 10_000,
    variables: Variables = process.env,
    chosenBy?: string,
  ): Promise<Engine> {
    const config = readDockerConfig(variables);
    const chosen = engineEndpoint(variables, config);
    const endpoint = chosenBy === undefined ? chosen : { ...chosen, chosenBy };
    const docker = await clientOf(endpoint);
    try {
      const [version, info] = await Promise.all([
        within(docker.version(), timeoutMs, 'get its version'),
        within(docker.info(), timeoutMs, 'get its system information') as Promise<Record<string, unknown>>,
      ]);
      // Another HTTP server may listen there.
      if (typeof version.ApiVersion !== 'string') throw new Error('the server there is not a Docker engine');
      const { modem } = docker as { modem: { version?: string } };
      modem.version = [modem.version, apiPath(version)].filter(Boolean).join('/');
      const facts = {
        version: version.Version,
        apiVersion: version.ApiVersion,
        system: textOf(info['OperatingSystem']) ?? version.Os,
        kernel: version.KernelVersion ?? 'unknown',
        cgroupVersion: textOf(info['CgroupVersion']) ?? 'unknown',
        architecture: textOf(info['Architecture']) ?? version.Arch,
        ...(version.Components?.some(({ Name }) => Name.startsWith('Podman')) && { isPodman: true as const }),
        ...(JSON.stringify(info['SecurityOptions'] ?? []).includes('rootless') && {
          isRootless: true as const,
        }),
        ...swarmNodeOf(info['Swarm']),
      };
      const isLocal = endpoint.host.kind === 'socket';
      const ownContainer = isLocal
        ? await within(findOwnContainer(docker), timeoutMs, "find this process's container")
        : undefined;
      const remoteHost = await remoteHostOf(endpoint);
      return new Engine(docker, { facts, endpoint, config, ownContainer, remoteHost });
    } catch (error) {
      throw new EnvironmentError(unreachable(error, endpoint), { cause: error });
    }
  }

  /** Settings that publish ports of a container for this process. Empty if this process reaches them by the network. */
  publishing(ports: readonly number[]): Pick<Dockerode.HostConfig, 'PortBindings'> {
    if (this.ownContainer !== undefined) return {};
    // On this machine only local connections are needed. A remote engine is accessed from outside.
    const binding = { HostIp: this.isRemote ? '' : '127.0.0.1', HostPort: '' };
    return { PortBindings: Object.fromEntries(ports.map((port) => [`${port}/tcp`, [binding]])) };
  }

  /** The address at which this process reaches a port of a running container; undefined if the port is not published. */
  addressOf(port: number, facts: Dockerode.ContainerInspectInfo, network: string): Address | undefined {
    if (this.ownContainer !== undefined) {
      const host = facts.NetworkSettings.Networks[network]?.IPAddress ?? '';
      return host === '' ? undefined : { host, port };
    }
    const published = Number(facts.NetworkSettings.Ports[`${port}/tcp`]?.[0]?.HostPort);
    return published > 0 ? { host: this.host, port: published } : undefined;
  }

  /** Advice for published ports that do not answer. */
  get unreachableAdvice(): string {
    if (this.isRemote)
      return `allow this machine to reach the published ports on ${this.host}; a firewall may be blocking them`;
    if (this.endpoint.host.kind !== 'socket')
      return `if ${endpointText(this.endpoint)} is a tunnel, the published ports are on its other end; use that machine's own address, as in DOCKER_HOST=ssh://HOST`;
    return 'if this process runs in a container, start it with --network host; otherwise, enable the engine’s proxy for published ports (userland-proxy) or its firewall rules (iptables)';
  }

  /** The proxies for a build, as build arguments. */
  buildProxies(): Record<string, string> {
    // The engine of Docker Desktop runs in a virtual machine, although its socket is local.
    const isInVm = this.facts.system === 'Docker Desktop';
    return buildProxies({
      config: this.config,
      engine: endpointText(this.endpoint),
      variables: process.env,
      sharesLoopback: !this.isRemote && !isInVm && this.ownContainer === undefined,
    });
  }

  /** `what` completes "could not …". Throws EnvironmentError if it fails or takes longer than `timeoutMs`. */
  async attempt<T>(
    what: string,
    act: (docker: Dockerode) => Promise<T>,
    timeoutMs = defaultTimeoutMs,
  ): Promise<T> {
    try {
      return await within(act(this.#docker), timeoutMs, what);
    } catch (error) {
      if (error instanceof EnvironmentError) throw error;
      throw new EnvironmentError(`could not ${what}: ${reasonOf(error)}`, { cause: error });
    }
  }

  /** Inspects a container; undefined if it does not exist. */
  look(container: string): Promise<Dockerode.ContainerInspectInfo | undefined> {
    return this.find(`inspect the container ${container}`, (docker) =>
      docker.getContainer(container).inspect(),
    );
  }

  /** Lists containers, including stopped ones. `label` is `KEY` or `KEY=VALUE`. */
  containers(label?: string): Promise<Dockerode.ContainerInfo[]> {
    const filters = label === undefined ? {} : { filters: { label: [label] } };
    return this.attempt('list containers', (docker) => docker.listContainers({ all: true, ...filters }));
  }

  /** Like `attempt`, but returns undefined if the object does not exist. */
  async find<T>(
    what: string,
    act: (docker: Dockerode) => Promise<T>,
    timeoutMs?: number,
  ): Promise<T | undefined> {
    try {
      return await this.attempt(what, act, timeoutMs);
    } catch (error) {
      if (statusOf(error) === 404) return undefined;
      throw error;
    }
  }
}

/**
 * The API version for all requests: the one that this client knows, or the closest that the engine supports. Unversioned
 * requests are deprecated.
 */
export function apiPath({
  ApiVersion,
  MinAPIVersion = ApiVersion,
}: {
  readonly ApiVersion: string;
  readonly MinAPIVersion?: string;
}): string {
  const minor = (text: string): number => Number(text.split('.')[1]);
  return `v1.${Math.max(minor(MinAPIVersion), Math.min(minor(ApiVersion), knownApiMinor))}`;
}

/** The HTTP status that the engine returned, if `error` comes from `attempt` and has one. */
export function statusOf(error: unknown): number | undefined {
  const cause = error instanceof EnvironmentError ? error.cause : error;
  const status = (cause as { statusCode?: unknown } | undefined)?.statusCode;
  return typeof status === 'number' ? status : undefined;
}

/**
 * docker-modem interprets DOCKER_HOST and related variables differently from the docker client, even if it gets explicit options. So
 * the variable is hidden from it, and all connections come from our agent.
 */
async function clientOf(endpoint: EngineEndpoint): Promise<Dockerode> {
  const { default: Docker } = await import('dockerode');
  const { DOCKER_HOST: hidden } = process.env;
  delete process.env['DOCKER_HOST'];
  try {
    const path = endpoint.host.kind === 'tcp' ? endpoint.host.path.slice(1) : '';
    const options = { socketPath: endpointText(endpoint), agent: new EngineAgent(endpoint) };
    return new Docker(path === '' ? options : { ...options, version: path });
  } finally {
    if (hidden !== undefined) process.env['DOCKER_HOST'] = hidden;
  }
}

async function remoteHostOf({ host }: EngineEndpoint): Promise<string | undefined> {
  if (host.kind === 'socket') return undefined;
  const name = host.kind === 'ssh' ? await sshHostName(host) : host.host;
  return /^(?:localhost|127\.[\d.]+|::1)$/.test(name) ? undefined : name;
}

function swarmNodeOf(swarm: unknown): Pick<EngineFacts, 'swarmNode'> {
  const { LocalNodeState, NodeID, ControlAvailable } = (swarm ?? {}) as Readonly<Record<string, unknown>>;
  if (LocalNodeState !== 'active' || typeof NodeID !== 'string') return {};
  return { swarmNode: { id: NodeID, isManager: ControlAvailable === true } };
}

function textOf(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined;
}

function unreachable(error: unknown, endpoint: EngineEndpoint): string {
  const { code } = (error ?? {}) as { code?: string };
  const where = `${endpointText(endpoint)}${endpoint.chosenBy === 'default' ? '' : ` (set by ${endpoint.chosenBy})`}`;
  const known = new Map([
    [
      'ENOENT',
      `no Docker engine at ${where}: start one (Debian: apt-get install docker.io, then systemctl start docker), or set DOCKER_HOST`,
    ],
    [
      'EACCES',
      `permission denied on the Docker socket ${where}: join the docker group (sudo usermod -aG docker $USER, then log in again)`,
    ],
    [
      'ECONNREFUSED',
      `the Docker engine at ${where} does not answer: is it running? (systemctl start docker)`,
    ],
  ]).get(endpoint.host.kind === 'ssh' ? '' : (code ?? ''));
  return (
    known ??
    `cannot use the Docker engine at ${where}: ${reasonOf(error)}; run "faultline doctor" for details`
  );
}

/** The error message of the engine, in one line. */
export function reasonOf(error: unknown): string {
  const { json, message, code } = (error ?? {}) as {
    json?: { message?: string };
    message?: string;
    code?: string;
  };
  const said = json?.message ?? message ?? code ?? String(error);
  return said.replaceAll(/\s+/g, ' ').trim();
}

async function within<T>(promise: Promise<T>, timeoutMs: number, what: string): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_resolve, reject) => {
    timer = setTimeout(
      () =>
        reject(
          new EnvironmentError(
            `the Docker engine timed out after ${timeoutMs / 1000} s while trying to ${what}`,
          ),
        ),
      timeoutMs,
    );
  });
  try {
    return await Promise.race([promise, late]);
  } finally {
    clearTimeout(timer);
  }
}
