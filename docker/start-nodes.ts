// Creates the volumes, helpers and containers of a run's nodes.

import { join } from 'node:path';
import { defined } from '../harness/core/defined.ts';
import type { Address, EnvironmentProvider, NodeSoftware, PortName } from '../harness/core/environment.ts';
import { EnvironmentError } from '../harness/core/errors.ts';
import { imagesOfNode } from '../harness/core/images/node-container.ts';
import { portNumbers } from '../harness/core/port-numbers.ts';
import { brokenDiskReason } from '../harness/core/process/lossy-disk.ts';
import { eventually } from '../harness/core/process/os-process.ts';
import type { SignalLimits } from '../harness/core/process/running-node.ts';
import { probePort } from '../harness/network/helper/protocol.ts';
import { destinationOf } from '../harness/network/links/destination.ts';
import type { CaptureTap } from './capture/capture-tap.ts';
import { DockerNode } from './docker-node.ts';
import type { Engine } from './engine/engine.ts';
import { nameOf } from './engine/hosts.ts';
import { limitedMiB, makeVolume } from './engine/make-volume.ts';
import { directoryOnEngine } from './engine/own-container.ts';
import { type RunImages } from './images/run-images.ts';
import { type Helper, startHelper } from './links/helper-container.ts';
import { clockRequest } from './machines/clock/clock-request.ts';
import { type BoundFiles, directoriesToFill, prepareBoundFiles } from './machines/container-mounts.ts';
import { ImageMachine } from './machines/image-machine.ts';
import { type LossyDisk, startLossyDisk } from './machines/lossy-disk.ts';
import { Machine } from './machines/machine.ts';
import { nodeUserId, type ProjectMount } from './machines/project-mount.ts';
import { ServiceNames } from './service-names.ts';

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

export type Wanted = Parameters<EnvironmentProvider['up']>[0];

/** What all containers of the run have in common. */
export interface Parts {
  readonly wanted: Wanted;
  readonly options: DockerOptions;
  readonly engineOf: (node: string) => Engine;
  readonly labelled: (role: string, node?: string) => Record<string, string>;
  readonly prefix: string;
  readonly directory: string;
  readonly images: RunImages;
  readonly containers: NodeSoftware['containers'];
  readonly onLost: (reason: string) => void;
}

/** The numbers of a node's ports inside its container. */
function portsOf({ wanted }: Parts, node: string): ReadonlyMap<PortName, number> {
  return portNumbers(wanted.ports, wanted.fixedPorts?.[node]);
}

const volumeOf = ({ prefix }: Parts, node: string) => `${prefix}-${node}-data`;
const toolboxOf = ({ prefix }: Parts, node: string) => `${prefix}-${node}-toolbox`;
const limitsDisk = ({ wanted }: Parts) => wanted.needs?.includes('disk-full') === true;
/** A service's new volumes belong to root, as in Compose. */
const volumeOwnerOf = ({ containers }: Parts, node: string): number =>
  containers?.[node]?.isService ? 0 : nodeUserId;
const hasEgress = ({ wanted, containers }: Parts, node: string): boolean =>
  wanted.egress === true && containers?.[node]?.isInternal !== true;

/** The name of a container that serves the node. The helper of `db` must not take the name of a node named `db-net`. */
function companionOf({ prefix, wanted }: Parts, node: string, job: string): string {
  const name = `${node}-${job}`;
  return `${prefix}${wanted.nodes.includes(name) ? '.' : '-'}${name}`;
}

interface NodeDisks {
  /** The disks that lose unsynced writes. Empty unless power loss is requested and supported. */
  readonly disks: readonly LossyDisk[];
  readonly whyNoPower: string | undefined;
}

/** Creates the nodes' volumes. */
export async function makeDisks(parts: Parts): Promise<NodeDisks> {
  const { wanted, engineOf, labelled, images } = parts;
  const isLimited = limitsDisk(parts);
  const started = await Promise.allSettled(
    (wanted.needs?.includes('power') === true ? wanted.nodes : []).map((name) =>
      startLossyDisk(engineOf(name), {
        container: companionOf(parts, name, 'disk'),
        image: images.helper,
        labels: labelled('disk', name),
        sizeMiB: isLimited ? limitedMiB : undefined,
        onBroken: (error) => parts.onLost(brokenDiskReason(name, error)),
        ownerId: volumeOwnerOf(parts, name),
      }),
    ),
  );
  const failed = started.find((disk) => disk.status === 'rejected');
  const disks =
    failed === undefined ? started.flatMap((disk) => (disk.status === 'fulfilled' ? disk.value : [])) : [];
  await Promise.all(
    wanted.nodes.map((name, index) =>
      makeVolume(engineOf(name), {
        name: volumeOf(parts, name),
        labels: labelled('data', name),
        isLimited,
        ownerId: volumeOwnerOf(parts, name),
        device: disks[index]?.device,
      }),
    ),
  );
  const whyNoPower =
    failed &&
    `the engine cannot mount loop devices, so no unsynced data would be lost (${(failed.reason as Error).message})`;
  return { disks, whyNoPower };
}

export async function startHelpers(
  parts: Parts,
  network: string,
  hasDisks: boolean,
): Promise<readonly Helper[]> {
  const { wanted, engineOf, labelled, directory, images, containers, onLost } = parts;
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
        container: companionOf(parts, name, 'net'),
        node: name,
        image: images.helper,
        own: containers?.[name],
        hasEgress: hasEgress(parts, name),
        routesLocalhost: wanted.localhostRoutes !== undefined,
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
  if (wanted.localhostRoutes !== undefined) await routeLocalhost(wanted, helpers);
  const peers = helpers.flatMap(({ connection }) => connection.hello.addresses);
  const confined = helpers.filter((_, i) => !hasEgress(parts, wanted.nodes[i] ?? ''));
  await Promise.all(confined.map(({ connection }) => connection.ask({ kind: 'block-egress', peers })));
  await Promise.all(helpers.map((helper, i) => awaitReachable(helper, engineOf(wanted.nodes[i] ?? ''))));
  return helpers;
}

/** Throws EnvironmentError if this machine cannot reach a node's helper, since clients could not reach the node either. */
async function awaitReachable({ clientProbe, connection }: Helper, engine: Engine): Promise<void> {
  const [timeoutMs, intervalMs] = [20_000, 200];
  const isReached = async () => (await destinationOf(clientProbe, connection, probePort)) === 'node';
  if (await eventually(isReached, timeoutMs, intervalMs)) return;
  throw new EnvironmentError(
    `no node can be reached at ${clientProbe.host}:${clientProbe.port}: ${engine.unreachableAdvice}`,
  );
}

async function routeLocalhost(wanted: Wanted, helpers: readonly Helper[]): Promise<void> {
  const routes = [...(wanted.localhostRoutes ?? [])].map(([port, node]) => ({
    port,
    address: helpers[wanted.nodes.indexOf(node)]?.addresses.v4 ?? '',
  }));
  await Promise.all(
    helpers.map(({ connection, addresses: { v4 } }) =>
      connection.ask({
        kind: 'route-localhost',
        own: routes.flatMap(({ port, address }) => (address === v4 ? port : [])),
        others: routes.filter(({ address }) => address !== v4),
      }),
    ),
  );
}

interface NodeParts {
  readonly helpers: readonly Helper[];
  readonly disks: readonly LossyDisk[];
  readonly mount: ProjectMount | undefined;
  /** With several engines, each node names its own. */
  readonly namesHosts: boolean;
  readonly tap: CaptureTap;
}

export async function startNodes(
  parts: Parts,
  { helpers, disks, mount, namesHosts, tap }: NodeParts,
): Promise<DockerNode[]> {
  const { wanted, options, engineOf, labelled, prefix, directory, images, containers } = parts;
  const { nodes, needs } = wanted;
  const helperOf = new Map(nodes.map((name, index) => [name, helpers[index] as Helper]));
  const boundFiles = new Map<Engine, BoundFiles>();
  for (const engine of new Set(nodes.map(engineOf))) {
    const volume = { name: `${prefix}.files`, image: images.helper, labels: labelled('data') };
    boundFiles.set(engine, await prepareBoundFiles(engine, containers ?? {}, volume));
  }
  const isService = (name: string): boolean => containers?.[name]?.isService === true;
  const names = await ServiceNames.up(helperOf, containers ?? {}, (text) => wanted.note?.(text));
  return Promise.all(
    [...helperOf].map(([name, helper], index) => {
      const clock = clockRequest(needs, engineOf(name));
      const common = {
        engine: engineOf(name),
        container: `${prefix}-${name}`,
        helper: helper.container,
        volume: volumeOf(parts, name),
        labels: labelled('node', name),
        onLost: parts.onLost,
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
                node: name,
                images: own,
                sidecar: {
                  container: companionOf(parts, name, 'sidecar'),
                  image: images.helper,
                  labels: labelled('sidecar', name),
                },
                toolboxVolume: toolboxOf(parts, name),
                lossyDisk: disks[index],
                prefix,
                own: containers?.[name],
                boundFiles: boundFiles.get(engineOf(name))?.get(name) ?? [],
                copies: directoriesToFill(containers ?? {}, name),
                warn: (text) => wanted.note?.(`${name}: ${text}`),
              }),
        ports: publishedPorts(portsOf(parts, name), helper),
        localhostPorts: [...(wanted.localhostRoutes ?? [])].flatMap(([port, node]) =>
          node === name ? port : [],
        ),
        addressOf: (other, port) => ({
          host: helperOf.get(other)?.addresses.v4 ?? unknownNode(other, nodes),
          port: portsOf(parts, other).get(port) ?? 0,
        }),
        directory: join(directory, 'nodes', name),
        limits: { ...defaultLimits, ...options.limits },
        diskIsLimited: limitsDisk(parts),
        networkIsGone: () => helper.connection.isGone,
        ...(clock && { clock }),
        ...(isService(name) && { setListed: (isListed: boolean) => names.set(helper, isListed) }),
        beforeStart: () => tap.markStart(name),
        onUnexpectedExit: wanted.onUnexpectedExit,
      });
    }),
  );
}

/** The store's directory has the same path on the nodes as here. Nodes that run its own image do not need it. */
export function mountOf(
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

function unknownNode(name: string, nodes: readonly string[]): never {
  throw new EnvironmentError(`unknown node "${name}"; the nodes are ${nodes.join(', ')}`);
}
