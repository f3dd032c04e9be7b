// A simulated world: machines and the network between them, with one virtual time and one seed.

import type { Address, NodeName, PortName } from '../../../../harness/core/environment.ts';
import { Salt, Stream } from '../../../../harness/core/random.ts';
import { type Decisions, processPlace, seededDecisions } from './decisions.ts';
import { VirtualDisk } from './disk/virtual-disk.ts';
import { Machine } from './machine.ts';
import { VirtualNetwork } from './network/virtual-network.ts';
import { ProcessRun } from './process-run.ts';
import { calmProfile, type Profile } from './profile.ts';
import { VirtualClock } from './virtual-clock.ts';
import { VirtualTime } from './virtual-time.ts';

export interface WorldOptions {
  readonly seed: number;
  readonly nodes: readonly NodeName[];
  readonly ports: readonly PortName[];
  /** Default: the calm profile. */
  readonly profile?: Profile;
  /** Default: derived from the seed. */
  readonly decisions?: Decisions;
  /** Limit for one simulated second. More events cause a StormError. */
  readonly maxEventsPerSecond?: number;
}

/** Start of every simulation: 2030-01-01T00:00:00Z. */
export const simulatedEpochMs = 1_893_456_000_000;
const firstPort = 1000;
const firstPid = 100;

export class World {
  readonly time: VirtualTime;
  readonly network: VirtualNetwork;
  readonly machines: readonly Machine[];
  /** For random choices outside the world. Each purpose needs a separate fork. */
  readonly stream: Stream;
  readonly #ports: readonly PortName[];
  readonly #byName: ReadonlyMap<NodeName, Machine>;
  readonly #observers: ((machine: Machine) => void)[] = [];
  readonly #decisions: Decisions;
  readonly #salt = new Salt();
  readonly #eventUs: number | undefined;
  #nextPid = firstPid;

  constructor({ seed, nodes, ports, profile = calmProfile, decisions, maxEventsPerSecond }: WorldOptions) {
    this.stream = Stream.of(seed, this.#salt);
    this.time = new VirtualTime(maxEventsPerSecond);
    this.#ports = ports;
    this.#eventUs = profile.eventUs;
    this.#decisions = decisions ?? seededDecisions(this.stream.fork('world'));
    this.network = new VirtualNetwork({
      time: this.time,
      profile: profile.network,
      decisions: this.#decisions,
    });
    this.machines = nodes.map((name) => this.#machine(name, profile));
    this.#byName = new Map(this.machines.map((machine) => [machine.name, machine]));
  }

  /** Throws if there is no such machine. */
  machine(name: NodeName): Machine {
    const machine = this.#byName.get(name);
    if (machine === undefined) throw new Error(`no machine ${name} in this world`);
    return machine;
  }

  /** The address on which the machine listens, and at which others reach it. */
  address(name: NodeName, port: PortName): Address {
    const i = this.#ports.indexOf(port);
    if (i === -1) throw new Error(`no port ${port} in this world`);
    return { host: this.machine(name).name, port: firstPort + i };
  }

  /** Calls the observer after each event of a machine's process, when its promises have settled. */
  observe(observer: (machine: Machine) => void): void {
    this.#observers.push(observer);
  }

  /** Changes all later random choices. */
  reseed(seed: number): void {
    this.#salt.change(seed);
  }

  /** Digest of everything that has happened so far. Two runs with different digests were different. */
  digest(): string {
    const parts = [this.time.nowUs, this.time.events, this.network.digest];
    for (const { disk, log } of this.machines) parts.push(disk.syncs, log.length);
    return parts.map((part) => part.toString(36)).join('-');
  }

  /** The correct simulated time, in milliseconds since 1970. */
  wallMs(): number {
    return simulatedEpochMs + this.time.nowUs / 1000;
  }

  /** For `Machine` only: one run of a process. */
  processRun(machine: Machine, onError: (error: unknown) => void): ProcessRun {
    const onSettled = (): void => {
      for (const observer of this.#observers) observer(machine);
    };
    return new ProcessRun({
      time: this.time,
      pid: this.#nextPid++,
      eventUs: this.#eventUs,
      onError,
      onSettled,
    });
  }

  /** For `Machine` only: a source of random numbers for each start of a process. */
  randomOf(name: NodeName, start: number): () => number {
    const decider = this.#decisions.at(processPlace(name, start));
    let n = 0;
    return () => decider.amount(n++, (draw) => draw);
  }

  #machine(name: NodeName, { disk, clock }: Profile): Machine {
    const clocks = this.#decisions.at(`${name}/clock`);
    const clockOptions = {
      wallMs: simulatedEpochMs,
      rate: clocks.amount(0, (draw) => 1 + (2 * draw - 1) * clock.rateSpread),
      wallOffsetMs: clocks.amount(1, (draw) => (2 * draw - 1) * clock.wallSpreadMs),
    };
    const virtualDisk = new VirtualDisk({ name, profile: disk, decisions: this.#decisions });
    const machine = new Machine(this, name, new VirtualClock(this.time, clockOptions), virtualDisk);
    this.network.attach(machine);
    return machine;
  }
}
