// The Docker environment. Each node is an unprivileged container that shares the network namespace of a helper container,
// which injects network faults. Everything carries the run's label, and a reaper process removes it if the controller is
// killed.

import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { errorMessage } from '../checkers/error-message.ts';
import { Ledger, runMark } from '../harness/core/clean-up/ledger.ts';
import { defined } from '../harness/core/defined.ts';
import type { Environment, EnvironmentProvider, NodeSoftware } from '../harness/core/environment.ts';
import { EnvironmentError, ImpossibleFaultError, throwIfAborted } from '../harness/core/errors.ts';
import { whyNoSyscallFault } from '../harness/core/syscall-faults.ts';
import { FirewallNet } from '../harness/network/links/firewall-net.ts';
import { CaptureTap } from './capture/capture-tap.ts';
import { launchCapture } from './capture/launch-capture.ts';
import { DockerEnvironment, type UsedEngine } from './docker-environment.ts';
import type { Engine } from './engine/engine.ts';
import { openHosts } from './engine/hosts.ts';
import { keepLabel, nodeLabel, ownerLabel, roleLabel, runLabel } from './engine/labels.ts';
import { undoOf } from './engine/leftovers.ts';
import { makeNetwork } from './engine/make-network.ts';
import { currentOwner } from './engine/owner.ts';
import { startReaper } from './engine/reaper-connection.ts';
import { prepareImages } from './images/run-images.ts';
import { type Helper } from './links/helper-container.ts';
import { type ClockRequest, clockRequest } from './machines/clock/clock-request.ts';
import { faketimeRefusal, whyPackageOutOfReach } from './machines/clock/faketime-reach.ts';
import { probeCgroups } from './probe-cgroups.ts';
import {
  type DockerOptions,
  makeDisks,
  mountOf,
  type Parts,
  startHelpers,
  startNodes,
  type Wanted,
} from './start-nodes.ts';
import { Stopwatch } from './stopwatch.ts';

export function dockerEnvironment(options: DockerOptions = {}): EnvironmentProvider {
  return {
    name: 'docker',
    never: (capability, software) =>
      whyNoSyscallFault(capability) ?? whyNoClock(clockRequest([capability]), software),
    up: (wanted) => up(wanted, options),
  };
}

/** What is known before an image is built. */
function whyNoClock(request: ClockRequest | undefined, software: Wanted['software']): string | undefined {
  if (request?.whyFaketime === undefined) return undefined;
  const reason = software && (whyPackageOutOfReach(software) ?? whyNoControlFile(software));
  return reason && faketimeRefusal(reason, request.whyFaketime);
}

function whyNoControlFile({ containers = {} }: NodeSoftware): string | undefined {
  const [node] =
    Object.entries(containers).find(([, { restrictions }]) => restrictions?.hasReadOnlyRoot) ?? [];
  return node && `${node} has read_only: true, so libfaketime's control file cannot be written`;
}

function refuseImpossibleClock({ needs, software }: Wanted, engines: readonly Engine[]): void {
  for (const engine of engines) {
    const reason = whyNoClock(clockRequest(needs, engine), software);
    if (reason !== undefined) throw new ImpossibleFaultError('clock', reason);
  }
}

async function up(wanted: Wanted, options: DockerOptions): Promise<Environment> {
  const { nodes, signal, note = () => {}, onStep = note } = wanted;
  validateNodes(nodes);
  throwIfAborted(signal);
  const { engines, engineOf } = await openHosts(options.engines, nodes);
  refuseImpossibleClock(wanted, engines);
  const [engine, ...others] = engines;
  if (engine.config.problem !== undefined) note(engine.config.problem);
  const software = wanted.software ?? 'register';
  const containers = software === 'register' ? undefined : software.containers;
  const mount = mountOf(wanted, engine);
  const directory = resolve(wanted.directory);
  await mkdir(join(directory, 'nodes'), { recursive: true });
  const stopwatch = new Stopwatch();
  const images = await prepareImages(engines, {
    software,
    ...defined({ base: options.baseImage }),
    note: onStep,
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
  const onLost = (reason: string): void => environment.isLost(reason, wanted.onLost ?? note);
  const parts: Parts = { wanted, options, engineOf, labelled, prefix, directory, images, containers, onLost };
  try {
    const network = await makeNetwork(engines, {
      name: prefix,
      run,
      labels: labelled('network'),
      containers,
      image: images.helper,
    });
    const { disks, whyNoPower } = await makeDisks(parts);
    stopwatch.lap('network');
    throwIfAborted(signal);
    const helpers = await startHelpers(parts, network, disks.length > 0);
    stopwatch.lap('helpers');
    throwIfAborted(signal);
    environment.net = createNet(nodes, helpers);
    await environment.net.watchTraffic();
    environment.helpers = helpers;
    const tap = createTap(engines, nodes, helpers);
    environment.trafficTap = tap;
    environment.nodes = await startNodes(parts, {
      helpers,
      disks,
      mount,
      namesHosts: others.length > 0,
      tap,
    });
    await environment.watchNodes();
    const missing = await probeCgroups(environment.nodes, wanted.needs ?? []);
    environment.missing = whyNoPower === undefined ? missing : new Map([...missing, ['power', whyNoPower]]);
    stopwatch.lap('nodes');
    throwIfAborted(signal);
    onStep(`Docker: ${stopwatch.text()}`);
    return environment;
  } catch (error) {
    await environment[Symbol.asyncDispose]().catch((failure: unknown) => {
      note(`could not remove everything: ${errorMessage(failure)}`);
    });
    throw error;
  }
}

function createNet(nodes: readonly string[], helpers: readonly Helper[]): FirewallNet {
  return new FirewallNet({
    nodes: nodes.map((name, index) => {
      const { addresses, connection, clientProbe } = helpers[index] as Helper;
      return { name, addresses, helper: connection, clientProbe };
    }),
  });
}

function createTap(
  engines: readonly [Engine, ...Engine[]],
  nodes: readonly string[],
  helpers: readonly Helper[],
): CaptureTap {
  return new CaptureTap(
    nodes.map((name, index) => {
      const { container, connection } = helpers[index] as Helper;
      return {
        name,
        addresses: connection.hello.addresses,
        launch: (peers) => launchCapture(engines, container, peers),
        maxQueueMs: () => connection.ask({ kind: 'max-queue-ms' }),
      };
    }),
  );
}

function validateNodes(nodes: readonly string[]): void {
  for (const [index, name] of nodes.entries()) {
    if (!/^\w[\w.-]{0,46}$/.test(name)) {
      throw new EnvironmentError(
        `invalid container name "${name}"; use up to 47 letters, digits, ".", "_" and "-"`,
      );
    }
    if (nodes.indexOf(name) !== index) throw new EnvironmentError(`duplicate node name "${name}"`);
  }
}
