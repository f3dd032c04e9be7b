// A node's helper container. It owns the network namespace that the node's container joins, publishes its ports, and is the
// only container that may change the network. The rules survive when the node is killed, because the helper does.

import { createWriteStream } from 'node:fs';
import type Dockerode from 'dockerode';
import type { Address } from '../../harness/core/environment.ts';
import { EnvironmentError } from '../../harness/core/errors.ts';
import type { NodeContainer } from '../../harness/core/images/node-container.ts';
import { HelperConnection } from '../../harness/network/helper/helper-connection.ts';
import { emptyResolverAddress, probePort } from '../../harness/network/helper/protocol.ts';
import { createAttachable, startAttached } from '../engine/attach-stream.ts';
import type { Engine } from '../engine/engine.ts';
import { dataMount } from '../machines/machine.ts';
import { toolboxMount } from '../machines/toolbox.ts';

interface HelperOptions {
  readonly container: string;
  readonly node: string;
  /** The node's container gets its host name and its resolver from the helper. */
  readonly own: NodeContainer | undefined;
  /** Whether names outside the run's network resolve. */
  readonly hasEgress: boolean;
  /** Whether ports of its localhost lead to other nodes. */
  readonly routesLocalhost?: boolean;
  readonly image: string;
  readonly network: string;
  /** The ports to publish. */
  readonly ports: readonly number[];
  /** Mounted here too, so that a volume in memory survives the node's container. */
  readonly volume?: string;
  /** An empty volume, which the engine fills with the helper image's toolbox. */
  readonly toolboxVolume?: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly logFile: string;
  readonly onLost: (reason: string) => void;
}

export interface Helper {
  readonly container: string;
  readonly addresses: { readonly v4: string; readonly v6?: string };
  readonly connection: HelperConnection;
  /** The address at which clients would reach the helper. */
  readonly clientProbe: Address;
  /** The address of a port of the node for the controller. */
  published(port: number): Address;
}

const program = '/opt/faultline/dist/docker/helper/main.js';

/** What the containers of all helpers have in common. */
export function helperSettings(image: string, labels: Readonly<Record<string, string>>) {
  return {
    Image: image,
    Labels: { ...labels },
    User: '0:0',
    Entrypoint: ['node', program],
    HostConfig: {
      CapDrop: ['ALL'],
      CapAdd: ['NET_ADMIN', 'NET_RAW'],
      SecurityOpt: ['no-new-privileges'],
    },
  };
}

/** Unless `NoCopy` is set, an empty volume gets the files and the owner of the image's directory. */
function volumeMount(Source: string | undefined, Target: string, NoCopy = false) {
  const VolumeOptions = { NoCopy } as NonNullable<Dockerode.MountSettings['VolumeOptions']>;
  return Source === undefined ? [] : [{ Type: 'volume' as const, Source, Target, VolumeOptions }];
}

export async function startHelper(engine: Engine, options: HelperOptions): Promise<Helper> {
  const { container, network, volume, toolboxVolume } = options;
  const { hostname = options.node, aliases = [], extraHosts = [], dnsSearch = [] } = options.own ?? {};
  const ports = [...options.ports, probePort];
  const settings = helperSettings(options.image, options.labels);
  await createAttachable(engine, {
    ...settings,
    name: container,
    Hostname: hostname,
    NetworkingConfig: {
      EndpointsConfig: { [network]: { Aliases: [options.node, ...aliases] } },
    },
    ExposedPorts: Object.fromEntries(ports.map((port) => [`${port}/tcp`, {}])),
    HostConfig: {
      ...settings.HostConfig,
      NetworkMode: network,
      ExtraHosts: extraHosts.map(({ name, address }) => `${name}:${address}`),
      DnsSearch: [...dnsSearch],
      // In Podman, this could replace the resolver that knows the nodes' names.
      ...(!options.hasEgress && !engine.facts.isPodman && { Dns: [emptyResolverAddress] }),
      ...engine.publishing(ports),
      ...(options.routesLocalhost && { Sysctls: { 'net.ipv4.conf.all.route_localnet': '1' } }),
      Init: true,
      Mounts: [
        ...volumeMount(volume, dataMount, options.own?.isService),
        ...volumeMount(toolboxVolume, toolboxMount),
      ],
    },
  });
  const attached = await startAttached(engine, container);
  attached.stderr.pipe(createWriteStream(options.logFile, { flags: 'a' }));
  const facts = await engine.attempt(`inspect the container ${container}`, (docker) =>
    docker.getContainer(container).inspect(),
  );
  if (facts.HostConfig.NetworkMode === 'host') {
    throw new EnvironmentError(
      `${container} uses host networking, so a partition would disconnect the whole machine`,
    );
  }
  const place = facts.NetworkSettings.Networks[network];
  if (place === undefined || place.IPAddress === '') {
    throw new EnvironmentError(`${container} has no address on the network ${network}`);
  }
  const v6 = place.GlobalIPv6Address;
  const addresses = { v4: place.IPAddress, ...(v6 === '' ? {} : { v6 }) };
  const connection = await HelperConnection.open(options.node, attached, options.onLost, addresses);
  const published = (port: number): Address => {
    const address = engine.addressOf(port, facts, network);
    if (address !== undefined) return address;
    throw new EnvironmentError(`the engine did not publish port ${port} of ${container}`);
  };
  return { container, addresses, connection, published, clientProbe: published(probePort) };
}
