// An environment that simulates the cluster: the unchanged node server runs on virtual machines in virtual time. The
// same seed and plan reproduce the run exactly.

import { appendFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { HttpTransport } from '../../../harness/api/http-transport.ts';
import { withSourceLocations } from '../../../harness/core/crash-logs/source-locations.ts';
import type { Capability, Environment, EnvironmentProvider } from '../../../harness/core/environment.ts';
import { EnvironmentError } from '../../../harness/core/errors.ts';
import { whyNoSyscallFault } from '../../../harness/core/syscall-faults.ts';
import type { RunTime } from '../../../harness/core/time/run-time.ts';
import { runMutant } from '../mutants/run-mutant.ts';
import { primaryBackupFlag, runPrimaryBackup } from '../primary-backup/run-primary-backup.ts';
import { watchClaims } from './simulated-leaders.ts';
import { SimNet } from './simulated-net.ts';
import { type ProcessFactory, SimNode } from './simulated-node.ts';
import { simTime } from './simulated-time.ts';
import type { Decisions } from './world/decisions.ts';
import type { Machine } from './world/machine.ts';
import { clientsName } from './world/network/virtual-network.ts';
import type { Profile } from './world/profile.ts';
import { simulatedEpochMs, World } from './world/world.ts';

export interface SimOptions {
  readonly seed: number;
  /** Default: the calm profile. */
  readonly profile?: Profile;
  /** Default: derived from the seed. */
  readonly decisions?: Decisions;
  /** Limit for one simulated second. More events end the run with a StormError. */
  readonly maxEventsPerSecond?: number;
  /** Called with the world before anything runs in it. */
  readonly onWorld?: (world: World) => void;
  /** The executables that nodes can start, by source path. Default: the register server. */
  readonly programs?: Readonly<Record<string, ProcessFactory>>;
}

const registerNode: ProcessFactory = (args, environment) => async (context) => {
  const server = args.includes(primaryBackupFlag)
    ? await runPrimaryBackup(args, context)
    : await runMutant(args, environment, context);
  if (server !== undefined) context.reveal(server);
};

export const defaultExecutables = { 'cluster/built-in/server/main.ts': registerNode };

export function simEnvironment(options: SimOptions): EnvironmentProvider {
  return {
    name: 'sim',
    epochMs: simulatedEpochMs,
    never: unsupportedReason,
    up: async (upOptions) => new SimEnvironment(upOptions, options),
  };
}

/** Why the simulation lacks a capability; undefined if the capability is available. */
function unsupportedReason(capability: Capability): string | undefined {
  return capability === 'cpu'
    ? 'simulated processes use no CPU time; use --env docker to limit it'
    : whyNoSyscallFault(capability);
}

type UpOptions = Parameters<EnvironmentProvider['up']>[0];

class SimEnvironment implements Environment {
  readonly name = 'sim';
  readonly nodes: readonly SimNode[];
  readonly net: SimNet;
  readonly time: RunTime;
  readonly watchClaims: NonNullable<Environment['watchClaims']>;
  readonly #machines: readonly Machine[];

  constructor({ nodes, ports, directory, signal, onUnexpectedExit }: UpOptions, options: SimOptions) {
    if (signal.aborted) {
      throw new EnvironmentError('interrupted while setting up the environment', { cause: signal.reason });
    }
    if (nodes.includes(clientsName)) {
      throw new EnvironmentError(`"${clientsName}" is reserved for the clients and cannot be a node name`);
    }
    const { seed, profile, decisions, onWorld, maxEventsPerSecond, programs = defaultExecutables } = options;
    const world = new World({
      seed,
      nodes,
      ports,
      ...(profile && { profile }),
      ...(decisions && { decisions }),
      ...(maxEventsPerSecond !== undefined && { maxEventsPerSecond }),
    });
    this.#machines = world.machines;
    this.time = simTime(world);
    this.watchClaims = (onClaim) => watchClaims(world, onClaim);
    const http: HttpTransport = { open: (endpoint, signal) => world.network.openHttp(endpoint, signal) };
    this.nodes = world.machines.map((machine) => {
      const logFiles = directory === '' ? [] : [logFileOf(machine, directory)];
      const node = new SimNode({ world, machine, time: this.time, http, programs, logFiles });
      machine.onUnexpectedExit = ({ code, lastWords }) =>
        onUnexpectedExit({ node: node.name, signal: null, code, lastWords: withSourceLocations(lastWords) });
      return node;
    });
    this.net = new SimNet(nodes, world.network, this.time);
    onWorld?.(world);
  }

  lacks = unsupportedReason;

  abandon(): void {
    for (const machine of this.#machines) {
      machine.onUnexpectedExit = () => {};
      if (machine.state() !== 'dead') machine.kill();
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.abandon();
  }
}

/** Writes the machine's log to a file as it is produced, with the time of the machine's own wall clock. */
function logFileOf(machine: Machine, directory: string): string {
  const nodeDirectory = join(directory, 'nodes', machine.name);
  mkdirSync(nodeDirectory, { recursive: true });
  const path = join(nodeDirectory, 'log.txt');
  appendFileSync(path, '');
  machine.onLog = ({ text }) => {
    appendFileSync(path, `${new Date(machine.clock.wallMs()).toISOString()} ${withSourceLocations(text)}\n`);
  };
  return path;
}
