// A register replicated by state transfer, without consensus, as a contrast to cluster/built-in/raft. The primary acknowledges
// writes immediately and sends its whole state to the backups every few milliseconds. A backup that hears nothing for a
// while takes over with the state that it has. Writes that it missed are lost, and each side of a partition gets its own
// primary.

import type { Answer, Input, Membership, Message, NodeId, Role, Snapshot } from '../raft/messages.ts';
import type { Host, Timer } from '../server/host.ts';
import { LogClock } from '../server/log-clock.ts';
import { decodeCommand } from '../state-machine/command.ts';
import type { RegisterMap } from '../state-machine/register.ts';
import { decodeSnapshot, encodeSnapshot } from '../state-machine/snapshot.ts';
import { type CommandResult, StateMachine } from '../state-machine/state-machine.ts';

interface PrimaryBackupOptions {
  readonly host: Pick<Host, 'clock'>;
  readonly id: NodeId;
  /** All nodes, in the same order on each: the first is the primary in term 1, the next in term 2. */
  readonly nodes: readonly NodeId[];
  /** The time between two state transfers. */
  readonly transferMs: number;
  /**
   * The next backup in line takes over after this long without the primary; the following one waits
   * twice as long.
   */
  readonly takeoverMs: number;
  readonly saved?: Snapshot | undefined;
}

interface PrimaryBackupEvents {
  send(to: NodeId, message: Message): void;
  answer(answer: Answer, result: CommandResult | undefined): void;
  /** Another node may be the primary now. */
  stepped(): void;
  /** The state has changed since the last call. */
  save(state: Snapshot): void;
}

export class PrimaryBackup {
  readonly membership: Membership;
  role: Role = 'follower';
  leader: NodeId | null = null;
  term: number;
  /** The number of commands applied. */
  applied: number;
  readonly #options: PrimaryBackupOptions;
  readonly #events: PrimaryBackupEvents;
  readonly #clock: LogClock;
  #machine: StateMachine;
  #heardAt: number;
  /** The state that each backup has, as `term/applied`. */
  readonly #held = new Map<NodeId, string>();
  #savedAs = '';
  #timer: Timer | undefined;

  constructor(options: PrimaryBackupOptions, events: PrimaryBackupEvents) {
    const { host, nodes, saved } = options;
    this.#options = options;
    this.#events = events;
    this.#clock = new LogClock(host.clock);
    this.#machine = saved === undefined ? new StateMachine() : decodeSnapshot(saved.data);
    this.membership = { voters: nodes, learners: [], addresses: {} };
    this.term = saved?.term ?? 0;
    this.applied = saved?.index ?? 0;
    this.#heardAt = host.clock.now();
    this.#tick();
  }

  get register(): RegisterMap {
    return this.#machine.registers;
  }

  logTimeMs(): number {
    return this.#clock.now();
  }

  /** Executes and answers commands immediately. */
  submit(input: Input): void {
    if (input.kind !== 'propose') return;
    const { ticket, data } = input;
    if (this.role !== 'leader') {
      this.#events.answer({ kind: 'rejected', ticket, leader: this.leader }, undefined);
      return;
    }
    const result = this.#machine.apply(decodeCommand(data));
    this.applied += 1;
    this.#events.answer({ kind: 'committed', ticket, index: this.applied }, result);
  }

  receive(from: NodeId, message: Message): void {
    const { term } = message;
    if (message.kind === 'installed') {
      this.#held.set(from, `${term}/${message.index}`);
      return;
    }
    if (message.kind !== 'install' || term < this.term) return;
    this.#heardAt = this.#options.host.clock.now();
    const isNew = term > this.term || this.leader !== from;
    this.term = term;
    this.role = 'follower';
    this.leader = from;
    if (message.done) {
      this.#machine = decodeSnapshot(message.chunk);
      this.applied = message.mark.index;
      this.#clock.applied(this.#machine.sessions.clock.logTimeMs, false);
    }
    const { round, mark } = message;
    this.#events.send(from, { kind: 'installed', term, round, index: mark.index, offset: 0, done: true });
    if (isNew) this.#events.stepped();
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #tick(): void {
    const { host, transferMs, takeoverMs, nodes, id } = this.#options;
    const turns = (nodes.indexOf(id) - (this.term % nodes.length) + nodes.length) % nodes.length;
    if (this.role !== 'leader' && host.clock.now() - this.#heardAt >= takeoverMs * (turns + 1)) {
      this.term += turns + 1;
      this.role = 'leader';
      this.leader = id;
      this.#events.stepped();
    }
    if (this.role === 'leader') this.#transfer();
    this.#save();
    this.#timer = host.clock.timer(transferMs, () => this.#tick());
  }

  /** A backup that already has the latest state gets an empty message as a heartbeat. */
  #transfer(): void {
    const { nodes, id } = this.#options;
    const { term, applied: index, membership } = this;
    const behind = nodes.filter((node) => node !== id && this.#held.get(node) !== `${term}/${index}`);
    const chunk = behind.length === 0 ? '' : this.#stateText();
    const message = {
      kind: 'install',
      term,
      round: 0,
      mark: { index, term, membership },
      offset: 0,
    } as const;
    for (const node of nodes) {
      const isBehind = behind.includes(node);
      if (node !== id) this.#events.send(node, { ...message, chunk: isBehind ? chunk : '', done: isBehind });
    }
  }

  #save(): void {
    const { term, applied: index, membership } = this;
    if (this.#savedAs === `${term}/${index}`) return;
    this.#savedAs = `${term}/${index}`;
    this.#events.save({ index, term, membership, data: this.#stateText() });
  }

  #stateText(): string {
    return [...encodeSnapshot(this.#machine)].join('');
  }
}
