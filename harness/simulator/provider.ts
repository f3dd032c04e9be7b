// The environment for a run that executes inside the simulator. Each node is a machine with its own address, and all time
// is virtual. launch.ts starts Faultline there.

import { mkdir } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import type { Address, Capability, Environment, EnvironmentProvider } from '../core/environment.ts';
import { EnvironmentError, throwIfAborted } from '../core/errors.ts';
import { imagesOfNode } from '../core/images/node-container.ts';
import { portNumbers } from '../core/port-numbers.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import { type RunTime, realTime } from '../core/time/run-time.ts';
import { mappingsVariable, sendCommand, simulationDirectory } from './commands.ts';
import { SharedMoment } from './crash-moments.ts';
import { readShownImages, type ShownImages } from './images/image-view.ts';
import { showProjectAbove } from './project-above-nodes.ts';
import type { PathMapping } from './project-view.ts';
import { leadersByTraffic, simulatedLinks } from './simulated-links.ts';
import { SimulatedMachine } from './simulated-machine.ts';
import { SimulatedMoments } from './simulated-moments.ts';
import { simulatedRareCode } from './simulated-rare-code.ts';
import { SimulatedTap } from './simulated-tap.ts';

const diskCapabilities: readonly Capability[] = ['power', 'slow-disk', 'disk-full', 'disk-error'];

/** Node's clock and timers, which the simulator drives. No time passes while the controller computes, so it is never late. */
const time: RunTime = {
  ...realTime,
  // Counts from a whole millisecond, like the timers.
  now: () => Number(process.hrtime.bigint()),
  timers: { ...realTime.timers, afterIsSoon: true, tickNanos: nanosPerMs },
  reseed: (seed) => void sendCommand('reseed', seed),
  measureLag: () => ({ stop: () => ({ p50: 0, p99: 0, max: 0 }) }),
};

export const linuxSimulator: EnvironmentProvider = {
  name: 'sim',
  simulatesController: true,
  never: missingInSimulation,
  systemCalls: () => Number(sendCommand('call-count')),
  up,
};

async function up({
  nodes: names,
  ports,
  fixedPorts,
  localhostRoutes = new Map(),
  software,
  directory,
  needs,
  namedVariables = [],
  signal,
  onUnexpectedExit,
}: Parameters<EnvironmentProvider['up']>[0]): Promise<Environment> {
  const controller = simulationDirectory();
  if (controller === undefined)
    throw new EnvironmentError('this command cannot simulate your own store; use faultline test … --env sim');
  throwIfAborted(signal);
  const hosts = new Map(
    sendCommand('machines', ...names)
      .trim()
      .split('\n')
      .map((line) => line.split(' ') as [string, string]),
  );
  // Disks note what was not synced, which takes time.
  const hasDisk = needs?.some((need) => diskCapabilities.includes(need)) === true;
  if (hasDisk) sendCommand('disk', ...names);
  // With one CPU, runtimes such as Go's run one thread, and delaying that pauses the whole process.
  if (needs?.includes('slow-thread')) sendCommand('cpus', 2);
  for (const [port, node] of localhostRoutes) sendCommand('localhost', node, port);
  const numbers = new Map(names.map((name) => [name, portNumbers(ports, fixedPorts?.[name])]));
  const place = (name: string, port: string): Address => ({
    host: hosts.get(name) ?? '',
    port: numbers.get(name)?.get(port) ?? 0,
  });
  const moment = new SharedMoment();
  const tap = new SimulatedTap(names);
  const moments = new SimulatedMoments();
  const mappings = JSON.parse(process.env[mappingsVariable] ?? '[]') as readonly PathMapping[];
  showProjectAbove([dirname(resolve(directory)), controller], mappings);
  const shown = readShownImages();
  const containers = software?.containers;
  const imagesOf = (name: string): ShownImages | undefined => {
    const images = imagesOfNode(shown?.images ?? [], containers, name);
    return shown === undefined || images.length === 0 ? undefined : { ...shown, images };
  };
  const machine = (name: string): SimulatedMachine =>
    new SimulatedMachine({
      name,
      directory: resolve(directory, 'nodes', name),
      place,
      moment,
      mappings,
      namedVariables,
      images: imagesOf(name),
      container: containers?.[name],
      hasDisk,
      onStart: () => tap.noteStart(name),
      onUnexpectedExit,
    });
  const nodes = names.map(machine);
  for (const { dataDirectory } of nodes) await mkdir(dataDirectory, { recursive: true });
  const abandon = (): void => {
    moments.stop();
    tap.stop();
    for (const node of nodes) node.end();
  };
  return {
    name: 'sim',
    nodes,
    time,
    net: simulatedLinks(names),
    lacks: missingInSimulation,
    likelyLeaders: async (among = names) => leadersByTraffic(among),
    pendingTimeoutsMs: () => sendCommand('timeouts').split('\n').slice(0, -1).map(Number),
    rareCode: simulatedRareCode(moment),
    trafficTap: tap,
    moments,
    strikeNow: () => moment.setToNow(),
    abandon,
    [Symbol.asyncDispose]: () => Promise.resolve(abandon()),
  };
}

const streams = 'the simulator carries byte streams, not packets; use --env docker';
const noCpuLimit = 'simulated processes use no CPU time; use --env docker to limit it';

const reasons: Readonly<Partial<Record<Capability, string>>> = {
  duplicate: streams,
  reorder: streams,
  cpu: noCpuLimit,
  'disk-read-only': 'simulated disks cannot be mounted read-only; use --env docker',
};

function missingInSimulation(capability: Capability): string | undefined {
  return reasons[capability];
}
