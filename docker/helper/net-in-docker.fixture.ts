// Containers for network tests: helpers, each with a node that sends traffic. All are removed with the fixture.

import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { HelperConnection } from '../../harness/network/helper/helper-connection.ts';
import { probePort } from '../../harness/network/helper/protocol.ts';
import { FirewallNet } from '../../harness/network/links/firewall-net.ts';
import { type Attached, createAttachable, startAttached } from '../engine/attach-stream.ts';
import type { Engine } from '../engine/engine.ts';
import { ensureImage } from '../images/image.ts';
import { helperSettings } from '../links/helper-container.ts';

export type Happening = Readonly<Record<string, unknown>>;

export interface TestMachine {
  readonly name: string;
  readonly helperContainer: string;
  readonly nodeContainer: string;
  readonly addresses: { readonly v4: string; readonly v6: string };
  readonly connection: HelperConnection;
  readonly happened: readonly Happening[];
  tell(what: object): void;
  /** Runs a command in the node's network as root, which may change the firewall. Returns its output. */
  run(...argv: string[]): Promise<string>;
}

export interface TestNet extends AsyncDisposable {
  readonly machines: readonly TestMachine[];
  readonly net: FirewallNet;
  readonly lost: readonly string[];
  /** A helper container that is neither attached nor started. */
  createHelper(name: string, address: number): Promise<HelperPlace>;
  startNode(name: string, helperContainer: string): Promise<Attached>;
}

interface HelperPlace {
  readonly container: string;
  readonly addresses: { readonly v4: string; readonly v6: string };
}

const label = 'faultline.test.net';
const talker = readFileSync(new URL('./testdata/talker.mjs', import.meta.url), 'utf8');

export async function testNet(engine: Engine, names: readonly string[]): Promise<TestNet> {
  const { name: image } = await ensureImage(engine, {
    software: 'register',
    note: () => undefined,
    signal: new AbortController().signal,
  });
  const mark = randomBytes(4).toString('hex');
  const prefix = `faultline-test-net-${mark}`;
  const labels = { [label]: mark };
  // Random, so that several of these tests can run in parallel.
  const third = 1 + ((randomBytes(1)[0] ?? 0) % 250);
  // Not from the ranges in which the engine places other networks.
  const v4 = (last: number) => `198.18.${third}.${last}`;
  // With a zero that the system omits, so that the address is written in two ways.
  const v6 = (last: number) => `fd77:fa17:0${mark.slice(0, 3)}::${last.toString(16)}`;
  const lost: string[] = [];

  const dispose = async () => {
    const filters = { label: [`${label}=${mark}`] };
    await engine.attempt('remove the test', async (docker) => {
      const containers = await docker.listContainers({ all: true, filters });
      await Promise.all(containers.map(({ Id }) => docker.getContainer(Id).remove({ force: true, v: true })));
      for (const { Id } of await docker.listNetworks({ filters })) await docker.getNetwork(Id).remove();
    });
  };

  const shared: Shared = { engine, image, prefix, labels, lost, v4, v6 };
  const createHelper = (name: string, last: number) => createHelperIn(shared, name, last);
  const startNode = (name: string, helper: string) => startNodeIn(shared, name, helper);

  try {
    await engine.attempt('make a network', (docker) =>
      docker.createNetwork({
        Name: prefix,
        Labels: labels,
        EnableIPv6: true,
        IPAM: { Driver: 'default', Config: [{ Subnet: `${v4(0)}/24` }, { Subnet: `${v6(0)}/64` }] },
      }),
    );
    const machines = await Promise.all(names.map((name, i) => startMachine(shared, name, i + 11)));
    const net = new FirewallNet({
      nodes: machines.map(({ name, addresses, connection, clientPort }) => ({
        name,
        addresses,
        helper: connection,
        clientProbe: { host: '127.0.0.1', port: clientPort },
      })),
    });
    return { machines, net, lost, createHelper, startNode, [Symbol.asyncDispose]: dispose };
  } catch (error) {
    await dispose();
    throw error;
  }
}

/** What the containers of one test have in common. */
interface Shared {
  readonly engine: Engine;
  readonly image: string;
  readonly prefix: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly lost: string[];
  /** Addresses by their last number. */
  readonly v4: (last: number) => string;
  readonly v6: (last: number) => string;
}

async function createHelperIn(
  { engine, image, prefix, labels, v4, v6 }: Shared,
  name: string,
  last: number,
): Promise<HelperPlace> {
  const container = `${prefix}-${name}-net`;
  const settings = helperSettings(image, labels);
  await createAttachable(engine, {
    ...settings,
    name: container,
    ExposedPorts: { [`${probePort}/tcp`]: {} },
    HostConfig: {
      ...settings.HostConfig,
      NetworkMode: prefix,
      PortBindings: { [`${probePort}/tcp`]: [{ HostIp: '127.0.0.1', HostPort: '' }] },
    },
    NetworkingConfig: {
      EndpointsConfig: { [prefix]: { IPAMConfig: { IPv4Address: v4(last), IPv6Address: v6(last) } } },
    },
  });
  return { container, addresses: { v4: v4(last), v6: v6(last) } };
}

async function startNodeIn(
  { engine, image, prefix, labels }: Shared,
  name: string,
  helperContainer: string,
): Promise<Attached> {
  const container = `${prefix}-${name}`;
  await createAttachable(engine, {
    name: container,
    Image: image,
    Labels: labels,
    User: '0:0',
    Entrypoint: ['node', '--input-type=module', '-e', talker],
    HostConfig: { NetworkMode: `container:${helperContainer}`, CapAdd: ['NET_ADMIN'] },
  });
  return startAttached(engine, container);
}

async function startMachine(
  shared: Shared,
  name: string,
  last: number,
): Promise<TestMachine & { clientPort: number }> {
  const { engine, prefix, lost } = shared;
  const { container, addresses } = await createHelperIn(shared, name, last);
  const attached = await startAttached(engine, container);
  attached.stderr.pipe(process.stderr, { end: false });
  const connection = await HelperConnection.open(name, attached, (reason) => lost.push(reason), addresses);
  const facts = await engine.attempt('inspect a helper', (docker) =>
    docker.getContainer(container).inspect(),
  );
  const { stdin, stdout } = await startNodeIn(shared, name, container);
  const happened: Happening[] = [];
  createInterface({ input: stdout }).on('line', (line) => {
    happened.push(JSON.parse(line) as Happening);
  });
  const nodeContainer = `${prefix}-${name}`;
  return {
    name,
    helperContainer: container,
    nodeContainer,
    addresses,
    connection,
    happened,
    clientPort: Number(facts.NetworkSettings.Ports[`${probePort}/tcp`]?.[0]?.HostPort),
    tell: (what) => stdin.write(`${JSON.stringify(what)}\n`),
    run: (...argv) => runIn(engine, nodeContainer, argv),
  };
}

/** Returns both output streams. Throws if the command fails. */
export async function runIn(engine: Engine, container: string, argv: readonly string[]): Promise<string> {
  return engine.attempt(`run ${argv.join(' ')} in ${container}`, async (docker) => {
    const exec = await docker
      .getContainer(container)
      .exec({ Cmd: [...argv], AttachStdout: true, AttachStderr: true, Tty: true });
    const stream = await exec.start({ Tty: true });
    let text = '';
    for await (const chunk of stream) text += String(chunk);
    const { ExitCode } = await exec.inspect();
    if (ExitCode !== 0) throw new Error(`exit code ${ExitCode}: ${text}`);
    return text;
  });
}
