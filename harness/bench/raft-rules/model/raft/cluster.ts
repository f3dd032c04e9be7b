// Runs the model on a faulty network, in discrete ticks, and records a trace.

import type { RequestedChange } from '../../../../../checkers/raft/members/requested-change.ts';
import { type Random, Stream } from '../../../../core/random.ts';
import type { Bug } from './bugs.ts';
import { type Conditions, drawConditions } from './conditions.ts';
import { boot, handle, tick } from './event-loop.ts';
import type { Habit } from './habits.ts';
import { propose } from './leader.ts';
import { bootstrapEntry, Log } from './log.ts';
import type { Members } from './members.ts';
import type { Message, Packet, TraceEvent } from './messages.ts';
import type { Disk, RaftNode, World } from './node.ts';
import { Operator } from './operator.ts';
import { Oracle } from './oracle.ts';

export interface Scenario {
  readonly seed: number;
  readonly habits: readonly Habit[];
  readonly bug?: Bug;
}

export interface Execution {
  readonly scenario: Scenario;
  readonly trace: readonly TraceEvent[];
  readonly oracle: Oracle;
  /** Their times are ticks. */
  readonly requestedChanges: readonly RequestedChange[];
  /** The length of the trace when the bug first changed a node's behavior. Undefined if it never did. */
  readonly firstEffectAt: number | undefined;
}

const runTicks = 400;

export function execute(scenario: Scenario): Execution {
  return new Cluster(scenario).run();
}

class Cluster implements World {
  readonly names: readonly string[];
  readonly firstMembers: Members;
  readonly habits: readonly Habit[];
  readonly random: Random;
  readonly oracle: Oracle;
  readonly maxBatchSize: number;
  readonly snapshotInterval: number;
  now = 0;
  readonly #scenario: Scenario;
  readonly #conditions: Conditions;
  /** Some bugs begin late, so that their breaches have a long, correct past. */
  readonly #bugStartsAt: number;
  readonly #nodes = new Map<string, RaftNode>();
  readonly #agenda = Array.from({ length: runTicks }, (): (() => void)[] => []);
  readonly #trace: TraceEvent[] = [];
  readonly #operator = new Operator(this);
  #isolated: readonly string[] = [];
  #calls = 0;
  #firstEffectAt: number | undefined;

  constructor(scenario: Scenario) {
    this.#scenario = scenario;
    this.habits = scenario.habits;
    this.random = Stream.of(scenario.seed).fork('execution').source();
    this.#conditions = drawConditions(this.random);
    this.#bugStartsAt = this.random.pick([1, runTicks / 3]);
    this.maxBatchSize = this.random.pick([1, 3, 10]);
    this.snapshotInterval = this.random.pick([3, 10, Infinity]);
    const hasLearners = this.habits.includes('learners');
    const size = hasLearners ? 5 : this.random.pick([3, 3, 5]);
    this.names = ['n1', 'n2', 'n3', 'n4', 'n5'].slice(0, this.habits.includes('four-nodes') ? 4 : size);
    const voters = hasLearners ? this.names.slice(0, 3) : this.names;
    this.firstMembers = { voters, learners: this.names.slice(voters.length) };
    const disks = new Map(this.names.map((name) => [name, this.#initialDisk(name)]));
    this.oracle = new Oracle(disks);
    for (const [name, disk] of disks) this.#start(name, disk);
  }

  run(): Execution {
    for (const actions of this.#agenda) {
      this.#injectFaults();
      for (const node of this.#runningNodes()) {
        tick(node);
        if (node.role === 'leader' && this.#happens('proposalRate'))
          propose(node, `set ${node.name} ${this.now}`);
        if (node.role === 'leader' && node.term === Math.max(...this.oracle.leaders.keys()))
          this.#operator.visit(node);
      }
      for (const action of actions) action();
      this.now++;
    }
    return {
      scenario: this.#scenario,
      trace: this.#trace,
      oracle: this.oracle,
      requestedChanges: this.#operator.history,
      firstEffectAt: this.#firstEffectAt,
    };
  }

  triggers(bug: Bug): boolean {
    if (this.#scenario.bug !== bug || this.now < this.#bugStartsAt) return false;
    this.#firstEffectAt ??= this.#trace.length;
    return true;
  }

  send(sender: RaftNode, to: string, message: Message, call = ++this.#calls): void {
    this.oracle.checkMessage(sender, to, message);
    const packet = { from: sender.name, to, call, message };
    this.#runInProcess(sender, () => {
      this.#trace.push({ kind: 'send', tick: this.now, node: sender.name, packet });
      this.#transmit(packet);
      if (this.#happens('duplicationRate')) this.#transmit(packet);
      if (message.type === 'vote-reply' && this.#happens('voterCrashRate'))
        this.#after(0, () => this.#crash(sender, 0));
    });
  }

  #transmit(packet: Packet): void {
    if (this.#happens('lossRate')) return;
    this.#after(1 + this.random.integer(this.#happens('delayRate') ? 40 : 3), () => {
      const receiver = this.#nodes.get(packet.to);
      const isCut = this.#isolated.includes(packet.from) !== this.#isolated.includes(packet.to);
      if (isCut || !receiver?.isRunning) return;
      this.#trace.push({ kind: 'receive', tick: this.now, node: packet.to, packet });
      this.#runInProcess(receiver, () => handle(receiver, packet));
    });
  }

  /** Runs the action now or after a stall, unless the process crashes first. */
  #runInProcess(node: RaftNode, action: () => void): void {
    if (this.#happens('stallRate'))
      this.#after(1 + this.random.integer(20), () => {
        if (node.isRunning) action();
      });
    else action();
  }

  #injectFaults(): void {
    if (this.#happens('partitionRate')) {
      const victims = this.#victims().slice(0, this.random.pick([0, 1, 1, 2]));
      this.#isolated = victims.map(({ name }) => name);
    }
    if (this.#happens('crashRate'))
      for (const node of this.#victims().slice(0, this.random.pick([1, 1, 1, 3])))
        this.#crash(node, this.random.pick([0, 3, 25]));
  }

  /** The running nodes in random order, half of the time with the leaders first. */
  #victims(): RaftNode[] {
    const nodes = this.random.shuffle(this.#runningNodes());
    if (this.random.next() < 0.5) return nodes;
    return nodes.sort((a, b) => Number(b.role === 'leader') - Number(a.role === 'leader'));
  }

  #crash(node: RaftNode, downTicks: number): void {
    if (!node.isRunning) return;
    node.isRunning = false;
    this.#after(downTicks, () => this.#start(node.name, node.disk));
  }

  #start(name: string, disk: Disk): void {
    this.#trace.push({ kind: 'start', tick: this.now, node: name });
    this.#nodes.set(name, boot(name, this, disk));
  }

  #initialDisk(name: string): Disk {
    const isBootstrapped = this.habits.includes('bootstrap-entry') && this.firstMembers.voters.includes(name);
    const log = new Log(isBootstrapped ? [bootstrapEntry] : []);
    return { term: log.last.term, vote: undefined, log };
  }

  #runningNodes(): RaftNode[] {
    return [...this.#nodes.values()].filter((node) => node.isRunning);
  }

  #after(ticks: number, action: () => void): void {
    this.#agenda[this.now + ticks]?.push(action);
  }

  #happens(rate: keyof Conditions): boolean {
    return this.random.next() < this.#conditions[rate];
  }
}
