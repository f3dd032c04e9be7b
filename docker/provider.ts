// The Docker environment. Each node is an unprivileged container that shares the network namespace of a helper container,
// which injects network faults. Everything carries the run's label, and a reaper process removes it if the controller is
// killed.

import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { Ledger, runMark } from '../harness/core/clean-up/ledger.ts';
import { whyNotBuilt } from '../harness/core/clock-skew/clock-binary.ts';
import { defined } from '../harness/core/defined.ts';
import type {
  Address,
  Capability,
  Environment,
  EnvironmentProvider,
  NodeSoftware,
  PortName,
} from '../harness/core/environment.ts';
import { errorText } from '../harness/core/error-text.ts';
import { EnvironmentError, ImpossibleFaultError, throwIfAborted } from '../harness/core/errors.ts';
import { imagesOfNode } from '../harness/core/images/node-container.ts';
import type { SignalLimits } from '../harness/core/process/running-node.ts';
import { whyNoSyscallFault } from '../harness/core/syscall-faults.ts';
import { awaitReachable } from '../harness/network/links/client-probe.ts';
import { FirewallNet } from '../harness/network/links/firewall-net.ts';
import { DockerEnvironment, type UsedEngine } from './docker-environment.ts';
import { DockerNode } from './docker-node.ts';
import type { Engine } from './engine/engine.ts';
import { nameOf, openHosts } from './engine/hosts.ts';
import { keepLabel, nodeLabel, ownerLabel, roleLabel, runLabel } from './engine/labels.ts';
import { undoOf } from './engine/leftovers.ts';
import { makeNetwork } from './engine/make-network.ts';
import { limitedMiB, makeVolume } from './engine/make-volume.ts';
import { directoryOnEngine } from './engine/own-container.ts';
import { currentOwner } from './engine/owner.ts';
import { startReaper } from './engine/reaper-connection.ts';
import type { Software } from './images/image-inputs.ts';
import { prepareImages, type RunImages } from './images/run-images.ts';
import { type Helper, startHelper } from './links/helper-container.ts';
import { whyNoClockBinary } from './machines/clock/clock-in-container.ts';
import { faketimeRefusal, whyPackageOutOfReach } from './machines/clock/faketime-reach.ts';
import type { ClockRequest } from './machines/clock/node-clock.ts';
import { mountsToFill } from './machines/container-mounts.ts';
import { ImageMachine } from './machines/image-machine.ts';
import { type LossyDisk, startLossyDisk } from './machines/lossy-disk.ts';
import { Machine } from './machines/machine.ts';
import { Stopwatch } from './stopwatch.ts';

export interface DockerOptions {
  /** Addresses as in DOCKER_HOST, of engines in one Swarm; absent: the engine that the docker client would use. */
  readonly engines?: readonly string[];
  /** The base of all images; see docker/Dockerfile. */
  readonly baseImage?: string;
  /** Keep the cluster running at the end. */
  readonly keep?: boolean;
  /** Memory limit of a node. */
  readonly memoryMiB?: number;
  readonly limits?: Partial<SignalLimits>;
}

const defaultLimits: SignalLimits = {
  SIGKILL: 5_000,
  SIGTERM: 10_000,
  SIGINT: 10_000,
  SIGSTOP: 2_000,
  SIGCONT: 2_000,
};
const firstPort = 7_000;

export function dockerEnvironment(options: DockerOptions = {}): EnvironmentProvider {
  return {
    name: 'docker',
    never: (capability, software) =>
      whyNoSyscallFault(capability) ?? whyNoClock(clockRequest([capability]), software),
    up: (wanted) => up(wanted, options),
  };
}

/** Undefined if no clock is changed. Without an engine, assumes a suitable one. */
function clockRequest(needs: readonly Capability[] = [], engine?: Engine): ClockRequest | undefined {
  if (needs.includes('clock-monotonic'))
    return { monotonic: true, whyFaketime: 'only libfaketime can change the monotonic clock in Docker' };
  if (!needs.includes('clock')) return undefined;
  return { monotonic: false, whyFaketime: engine === undefined ? whyNotBuilt() : whyNoClockBinary(engine) };
}

/** What is known before an image is built. */
function whyNoClock(request: ClockRequest | undefined, software: Wanted['software']): string | undefined {
  if (request?.whyFaketime === undefined) return undefined;
  const installed = softwareOf(software);
  const reason = installed === 'register' ? undefined : whyPackageOutOfReach(installed);
  return reason && faketimeRefusal(reason, request.whyFaketime);
}

function refuseImpossibleClock({ needs, software }: Wanted, engines: readonly Engine[]): void {
  for (const engine of engines) {
    const reason = whyNoClock(clockRequest(needs, engine), software);
    if (reason !== undefined) throw new ImpossibleFaultError('clock', reason);
  }
}

type Wanted = Parameters<EnvironmentProvider['up']>[0];

async function up(wanted: Wanted, options: DockerOptions): Promise<Environment> {
  const { nodes, signal } = wanted;
  const note = wanted.note ?? (() => {});
  validateNodes(nodes);
  throwIfAborted(signal);
  const { engines, engineOf } = await openHosts(options.engines, nodes);
  refuseImpossibleClock(wanted, engines);
  const [engine, ...others] = engines;
  if (engine.config.problem !== undefined) note(engine.config.problem);
  const software = softwareOf(wanted.software);
  const containers = software === 'register' ? undefined : software.containers;
  const mount = mountOf(wanted, engine);
  const directory = resolve(wanted.directory);
  await mkdir(join(directory, 'nodes'), { recursive: true });
  const stopwatch = new Stopwatch();
  const images = await prepareImages(engines, {
    software,
    ...defined({ base: options.baseImage }),
    note,
    signal,
  });
  stopwatch.lap('images');
  throwIfAborted(signal);

  const run = runMark();
  const ledger = Ledger.open(directory);
  const placeOf = async (each: Engine): Promise<UsedEngine> => ({
    engine: each,
    entry: await ledger.record("the run's containers, networks and volumes", undoOf(run, each)),
  });
  // In this order, because the reaper undoes the first entry last.
  const places: [UsedEngine, ...UsedEngine[]] = [await placeOf(engine)];
  for (const other of others) places.push(await placeOf(other));
  const reaper = await startReaper({
    engine: engine.endpoint.selection,
    run,
    directory,
    logFile: join(directory, 'nodes', 'reaper.log'),
  });
  const labelled = (role: string, node?: string): Record<string, string> => ({
    [runLabel]: run,
    [roleLabel]: role,
    [ownerLabel]: currentOwner(engine),
    ...(options.keep === true ? { [keepLabel]: 'true' } : {}),
    ...(node === undefined ? {} : { [nodeLabel]: node }),
  });
  const prefix = `faultline-${run.slice(0, 10)}`;
  const environment = new DockerEnvironment({
    run,
    prefix,
    ledger,
    places,
    reaper,
    versions: {
      docker: `engine ${engine.facts.version}, API ${engine.facts.apiVersion}, ${engine.facts.system}`,
      ...images.versions,
    },
  });
  const parts: Parts = { wanted, options, note, engineOf, labelled, prefix, directory, images, containers };
  try {
    const isIpv4Only = containers !== undefined;
    const network = await makeNetwork(engines, {
      name: prefix,
      run,
      labels: labelled('network'),
      isIpv4Only,
    });
    const disks = await makeDisks(parts);
    stopwatch.lap('network');
    throwIfAborted(signal);
    const helpers = await startHelpers(parts, network, disks.length > 0, (reason) =>
      environment.isLost(reason, wanted.onLost ?? note),
    );
    stopwatch.lap('helpers');
    throwIfAborted(signal);
    environment.net = new FirewallNet({
      nodes: nodes.map((name, index) => {
        const { addresses, connection, clientProbe } = helpers[index] as Helper;
        return { name, addresses, helper: connection, clientProbe };
      }),
    });
    await environment.net.watchTraffic();
    environment.helpers = helpers;
    environment.nodes = await startNodes(parts, { helpers, disks, mount, namesHosts: others.length > 0 });
    stopwatch.lap('nodes');
    throwIfAborted(signal);
    note(`Docker: ${stopwatch.text()}`);
    return environment;
  } catch (error) {
    await environment[Symbol.asyncDispose]().catch((failure: unknown) => {
      note(`could not remove everything: ${failure instanceof Error ? failure.message : String(failure)}`);
    });
    throw error;
  }
}

/** What all containers of the run have in common. */
interface Parts {
  readonly wanted: Wanted;
  readonly options: DockerOptions;
  readonly note: (line: string) => void;
  readonly engineOf: (node: string) => Engine;
  readonly labelled: (role: string, node?: string) => Record<string, string>;
  readonly prefix: string;
  readonly directory: string;
  readonly images: RunImages;
  readonly containers: NodeSoftware['containers'];
}

/** The numbers of a node's ports inside its container. */
function portsOf({ wanted }: Parts, node: string): ReadonlyMap<PortName, number> {
  return new Map(
    wanted.ports.map((port, index) => [port, wanted.fixedPorts?.[node]?.[port] ?? firstPort + index]),
  );
}

const volumeOf = ({ prefix }: Parts, node: string) => `${prefix}-${node}-data`;
const toolboxOf = ({ prefix }: Parts, node: string) => `${prefix}-${node}-toolbox`;
const limitsDisk = ({ wanted }: Parts) => wanted.needs?.includes('disk-full') === true;

/** Creates the nodes' volumes. Returns the disks that lose unsynced writes, if power loss is requested and supported. */
async function makeDisks(parts: Parts): Promise<readonly LossyDisk[]> {
  const { wanted, note, engineOf, labelled, prefix, images } = parts;
  const isLimited = limitsDisk(parts);
  const started = await Promise.allSettled(
    (wanted.needs?.includes('power') === true ? wanted.nodes : []).map((name) =>
      startLossyDisk(engineOf(name), {
        container: `${prefix}-${name}-disk`,
        image: images.helper,
        labels: labelled('disk', name),
        sizeMiB: isLimited ? limitedMiB : undefined,
      }),
    ),
  );
  const failed = started.find((disk) => disk.status === 'rejected');
  if (failed !== undefined)
    note(
      `The power fault stops containers but does not drop unsynced writes, because the engine provides no loop devices (${errorText(failed.reason)})`,
    );
  const disks =
    failed === undefined ? started.flatMap((disk) => (disk.status === 'fulfilled' ? disk.value : [])) : [];
  await Promise.all(
    wanted.nodes.map((name, index) =>
      makeVolume(engineOf(name), {
        name: volumeOf(parts, name),
        labels: labelled('data', name),
        isLimited,
        device: disks[index]?.device,
      }),
    ),
  );
  return disks;
}

async function startHelpers(
  parts: Parts,
  network: string,
  hasDisks: boolean,
  onLost: (reason: string) => void,
): Promise<readonly Helper[]> {
  const { wanted, engineOf, labelled, prefix, directory, images, containers } = parts;
  const needsToolbox = images.own.length > 0;
  await Promise.all(
    (needsToolbox ? wanted.nodes : []).map((name) =>
      makeVolume(engineOf(name), {
        name: toolboxOf(parts, name),
        labels: labelled('data', name),
        isLimited: false,
      }),
    ),
  );
  const helpers = await Promise.all(
    wanted.nodes.map((name) =>
      startHelper(engineOf(name), {
        container: `${prefix}-${name}-net`,
        node: name,
        image: images.helper,
        hostname: containers?.[name]?.hostname,
        aliases: containers?.[name]?.aliases,
        network,
        ports: [...portsOf(parts, name).values()],
        ...(hasDisks ? {} : { volume: volumeOf(parts, name) }),
        ...(needsToolbox && { toolboxVolume: toolboxOf(parts, name) }),
        labels: labelled('helper', name),
        logFile: join(directory, 'nodes', `${name}-net.log`),
        onLost,
      }),
    ),
  );
  await Promise.all(
    helpers.map(({ clientProbe }, i) =>
      awaitReachable(clientProbe, engineOf(wanted.nodes[i] ?? '').unreachableAdvice),
    ),
  );
  return helpers;
}

interface NodeParts {
  readonly helpers: readonly Helper[];
  readonly disks: readonly LossyDisk[];
  readonly mount: { readonly source: string; readonly target: string } | undefined;
  /** With several engines, each node names its own. */
  readonly namesHosts: boolean;
}

function startNodes(parts: Parts, { helpers, disks, mount, namesHosts }: NodeParts) {
  const { wanted, options, engineOf, labelled, prefix, directory, images, containers } = parts;
  const { nodes, needs } = wanted;
  const helperOf = new Map(nodes.map((name, index) => [name, helpers[index] as Helper]));
  return Promise.all(
    [...helperOf].map(([name, helper], index) => {
      const clock = clockRequest(needs, engineOf(name));
      const common = {
        engine: engineOf(name),
        container: `${prefix}-${name}`,
        helper: helper.container,
        volume: volumeOf(parts, name),
        labels: labelled('node', name),
        hasClockBinary: clock !== undefined && clock.whyFaketime === undefined,
        ...(options.memoryMiB === undefined ? {} : { memoryBytes: options.memoryMiB * 2 ** 20 }),
      };
      const own = imagesOfNode(images.own, containers, name);
      return DockerNode.up({
        name,
        lossyDisk: disks[index],
        ...(namesHosts ? { host: nameOf(engineOf(name)) } : {}),
        machine:
          own.length === 0
            ? new Machine({ ...common, image: images.plain, ...defined({ mount }) })
            : new ImageMachine({
                ...common,
                images: own,
                toolboxVolume: toolboxOf(parts, name),
                lossyDisk: disks[index],
                prefix,
                own: containers?.[name],
                copies: mountsToFill(containers ?? {}, name),
              }),
        ports: publishedPorts(portsOf(parts, name), helper),
        addressOf: (other, port) => ({
          host: helperOf.get(other)?.addresses.v4 ?? unknownNode(other, nodes),
          port: portsOf(parts, other).get(port) ?? 0,
        }),
        directory: join(directory, 'nodes', name),
        limits: { ...defaultLimits, ...options.limits },
        diskIsLimited: limitsDisk(parts),
        networkIsGone: () => helper.connection.isGone,
        ...(clock && { clock }),
        onUnexpectedExit: wanted.onUnexpectedExit,
      });
    }),
  );
}

/** The store's directory has the same path on the nodes as here. Nodes that run its own image do not need it. */
function mountOf(
  { folder: directory, software, nodes }: Wanted,
  { ownContainer }: Engine,
): NodeParts['mount'] {
  const { images, containers } = typeof software === 'object' ? software : ({} as NodeSoftware);
  const hasImage = (node: string) => images !== undefined && (containers === undefined || node in containers);
  if (directory === undefined || nodes.every(hasImage)) return undefined;
  return {
    source: ownContainer === undefined ? directory : directoryOnEngine(directory, ownContainer),
    target: directory,
  };
}

function publishedPorts(
  inside: ReadonlyMap<PortName, number>,
  helper: Helper,
): ReadonlyMap<PortName, { inside: number; published: Address }> {
  return new Map(
    [...inside].map(([port, number]) => [port, { inside: number, published: helper.published(number) }]),
  );
}

/** Systems written for earlier versions specify their software by name. */
const named: Readonly<Record<string, NodeSoftware>> = {
  etcd: { packages: ['etcd-server'] },
  redis: { packages: ['redis-server', 'redis-sentinel'] },
};

function softwareOf(wanted: string | NodeSoftware | undefined): Software {
  if (wanted === undefined) return 'register';
  if (typeof wanted !== 'string') return wanted;
  const found = Object.hasOwn(named, wanted) ? named[wanted] : undefined;
  if (found !== undefined) return found;
  throw new EnvironmentError(
    `unknown software "${wanted}"; list Debian packages instead: { packages: [...] }`,
  );
}

function unknownNode(name: string, nodes: readonly string[]): never {
  throw new EnvironmentError(`unknown node "${name}"; the nodes are ${nodes.join(', ')}`);
}

function validateNodes(nodes: readonly string[]): void {
  for (const [index, name] of nodes.entries()) {
    if (!/^[A-Za-z0-9][\w.-]{0,40}$/.test(name)) {
      throw new EnvironmentError(
        `invalid container name "${name}"; use up to 41 letters, digits, ".", "_" and "-"`,
      );
    }
    if (nodes.indexOf(name) !== index) throw new EnvironmentError(`duplicate node name "${name}"`);
  }
}
