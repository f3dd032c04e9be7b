// The pending requests of this node. Each is answered exactly once and in time. The leader passes requests to Raft. Other
// nodes forward them to the leader, once, except for reads, which they answer from their own state as soon as that is
// known to be fresh enough. An error is definite only if the command is in no log and cannot reach one.

import type { Answer, NodeId } from '../raft/messages.ts';
import { type Command, encodeCommand } from '../register/command.ts';
import { type Content, executeAll, type Found } from '../register/operation.ts';
import type { CommandResult } from '../register/state-machine.ts';
import type { ServerErrorCode } from './client-errors.ts';
import { Histogram } from './durations.ts';
import type { Host, Timer } from './host.ts';
import type { PeerFrame } from './peers/peer-frame.ts';
import type { Replica } from './replica.ts';
import {
  type AdminRequest,
  errorReply,
  isAdmin,
  type ReadRequest,
  type Reply,
  type Request,
  resultReply,
  stamped,
} from './request.ts';
import { requestedMembership } from './requested-membership.ts';
import type { ServerRules } from './server-rules.ts';

/** Shorter than clients usually wait, so that they learn the reason. */
const timeoutMs = 2_000;
/** With more pending requests than this, the node refuses new ones at once. */
const maxPending = 1_024;

interface RequestsOptions {
  readonly host: Host;
  readonly id: NodeId;
  readonly replica: Pick<
    Replica,
    'submit' | 'register' | 'applied' | 'logTimeMs' | 'membership' | 'role' | 'leader'
  >;
  readonly serverRules: ServerRules;
  /**
   * How long a request waits for a leader. About one election, so that most requests survive it and clients do not retry
   * in a busy loop.
   */
  readonly leaderWaitMs: number;
  /** Returns false if nothing was sent. */
  readonly send: (to: NodeId, frame: PeerFrame) => boolean;
}

/** `leader`: the node to which the request was forwarded. */
interface RequestStage {
  readonly at: 'waiting' | 'raft' | 'leader';
  readonly leader?: NodeId;
}

interface Pending {
  readonly request: Request;
  readonly resolve: (reply: Reply) => void;
  place: RequestStage;
  /** The command that was proposed, if any. */
  command?: Command;
  /** When the read was passed to Raft, on the host's clock. */
  readAt?: number;
  timer?: Timer;
}

export class Requests {
  readonly #options: RequestsOptions;
  readonly #pending = new Map<number, Pending>();
  /** Random for each start of the program, so that forward ids are unique. */
  readonly #startId: string;
  #nextTicket = 1;
  /** The leader to which the waiting requests were last routed. */
  #leader: NodeId | null = null;
  /** How long linearizable reads waited. */
  readonly reads = new Histogram();
  #isStopped = false;
  #drained: () => void = () => {};

  constructor(options: RequestsOptions) {
    this.#options = options;
    this.#startId = Math.floor(options.host.random() * 2 ** 48).toString(36);
  }

  /** Handles a client's request. */
  ask(asked: Request): Promise<Reply> {
    // Versions are counted from the first transaction in the log, so that one must not be a mere read.
    const isFirst = 'txn' in asked && this.#options.replica.register.version === 0;
    const request = isFirst ? asked.txn : asked;
    const refusal = this.#refusal();
    if (refusal !== undefined) return Promise.resolve(errorReply(refusal));
    return new Promise((resolve) => {
      const ticket = this.#nextTicket++;
      this.#pending.set(ticket, { request, resolve, place: { at: 'waiting' } });
      this.#route(ticket);
    });
  }

  /** Handles a request from another node that takes this one for the leader. It is never forwarded again. */
  onForward(from: NodeId, id: string, request: Request): void {
    const answer = (reply: Reply): void => {
      this.#options.send(from, { kind: 'forwarded', id, reply });
    };
    const refusal = this.#refusal() ?? (this.#leads() ? undefined : 'not-leader');
    if (refusal !== undefined) {
      answer(errorReply(refusal));
      return;
    }
    const ticket = this.#nextTicket++;
    const pending: Pending = { request, resolve: answer, place: { at: 'waiting' } };
    this.#pending.set(ticket, pending);
    this.#takeIntoRaft(ticket, pending);
  }

  /** Handles the leader's reply to a forwarded request. Late replies are ignored. */
  onForwarded(from: NodeId, id: string, reply: Reply): void {
    const [startId, ticketText] = id.split('-');
    const ticket = Number(ticketText);
    const place = this.#pending.get(ticket)?.place;
    if (startId !== this.#startId) return;
    if (place?.at === 'leader' && place.leader === from) this.#settle(ticket, reply);
  }

  onAnswer(answer: Answer, applied: CommandResult | undefined): void {
    const pending = this.#pending.get(answer.ticket);
    if (pending === undefined) return;
    this.#settle(answer.ticket, this.#replyTo(pending, answer, applied));
  }

  /** Raft's state has changed: waiting requests may have a leader now, and forwarded ones may have lost theirs. */
  onStepped(): void {
    const { replica, serverRules } = this.#options;
    const { leader } = replica;
    if (leader === null || leader === this.#leader) return;
    this.#leader = leader;
    for (const [ticket, { place }] of this.#pending) {
      if (place.at === 'waiting') this.#route(ticket);
      else if (place.at === 'leader' && place.leader !== leader) {
        if (serverRules.mayForwardAgain()) this.#route(ticket);
        else this.#settle(ticket, errorReply(serverRules.lostForward()));
      }
    }
  }

  /** Refuses new requests. Resolves when the pending ones are answered, or after `patienceMs`. */
  async drain(patienceMs: number): Promise<void> {
    this.#isStopped = true;
    if (this.#pending.size === 0) return;
    await new Promise<void>((resolve) => {
      const timer = this.#options.host.clock.timer(patienceMs, resolve);
      this.#drained = () => {
        timer.cancel();
        resolve();
      };
    });
  }

  /** Refuses new requests and answers all pending ones. */
  stop(): void {
    this.#isStopped = true;
    for (const [ticket, { place }] of this.#pending) {
      this.#settle(
        ticket,
        errorReply(place.at === 'waiting' ? 'shutting-down' : this.#options.serverRules.cutShort()),
      );
    }
  }

  /** The number of pending requests. */
  get pending(): number {
    return this.#pending.size;
  }

  #refusal(): ServerErrorCode | undefined {
    if (this.#isStopped) return 'shutting-down';
    return this.#pending.size >= maxPending ? 'overloaded' : undefined;
  }

  #leads(): boolean {
    return this.#options.replica.role === 'leader';
  }

  #route(ticket: number): void {
    const pending = this.#pending.get(ticket);
    if (pending === undefined) return;
    const { replica, serverRules, id, leaderWaitMs } = this.#options;
    const { request } = pending;
    const { role, leader } = replica;
    if (request.op === 'read' && (request.consistency === 'stale' || serverRules.mayReadOwnState(role))) {
      this.#settle(ticket, this.#read(request));
    } else if (leader === id || (leader !== null && request.op === 'read')) {
      this.#takeIntoRaft(ticket, pending);
    } else if (leader !== null) {
      this.#forward(ticket, pending, leader);
    } else {
      this.#leader = null;
      this.#allow(ticket, pending, leaderWaitMs, 'no-leader');
    }
  }

  #takeIntoRaft(ticket: number, pending: Pending): void {
    const { host, replica, serverRules } = this.#options;
    const { request } = pending;
    pending.place = { at: 'raft' };
    this.#allow(ticket, pending, timeoutMs, this.#options.serverRules.outOfTime());
    if (request.op === 'read') {
      const { consistency } = request;
      pending.readAt = host.clock.now();
      replica.submit({ kind: 'read', ticket, ...(consistency === 'lease' && { consistency }) });
    } else if (isAdmin(request)) {
      this.#administer(ticket, request);
    } else {
      pending.command = serverRules.commandFor(stamped(request, replica.logTimeMs()), replica.register);
      replica.submit({ kind: 'propose', ticket, data: encodeCommand(pending.command) });
    }
  }

  #administer(ticket: number, request: AdminRequest): void {
    const { replica, id } = this.#options;
    if (request.op === 'transfer') {
      const { to } = request;
      // Only the leader gets here.
      if (to === id) this.#settle(ticket, { kind: 'transferred' });
      else replica.submit({ kind: 'transfer', ticket, ...(to !== undefined && { to }) });
      return;
    }
    const wanted = requestedMembership(replica.membership, request, replica.applied);
    if (typeof wanted === 'string') this.#settle(ticket, errorReply(wanted));
    else replica.submit({ kind: 'change-membership', ticket, ...wanted, asOf: replica.applied });
  }

  #forward(ticket: number, pending: Pending, leader: NodeId): void {
    pending.place = { at: 'leader', leader };
    this.#allow(ticket, pending, timeoutMs, this.#options.serverRules.outOfTime());
    const id = `${this.#startId}-${ticket}`;
    if (!this.#options.send(leader, { kind: 'forward', id, request: pending.request })) {
      this.#settle(ticket, errorReply('not-forwarded'));
    }
  }

  #replyTo({ request, command, readAt }: Pending, answer: Answer, applied: CommandResult | undefined): Reply {
    const { host, replica, serverRules } = this.#options;
    switch (answer.kind) {
      case 'rejected':
        return errorReply(answer.why ?? 'not-leader');
      case 'abandoned':
      case 'transfer-failed':
        return errorReply(answer.kind);
      case 'transferred':
        return { kind: 'transferred' };
      case 'readable':
        this.reads.add(host.clock.now() - (readAt ?? 0));
        if (request.op === 'read' && serverRules.mayShowState(answer.index, replica.applied)) {
          return this.#read(request);
        }
        break;
      case 'committed':
        if (command !== undefined)
          return resultReply(serverRules.resultOf(command, applied, replica.register));
        if (isAdmin(request)) return { kind: 'membership', membership: replica.membership };
        break;
    }
    throw new Error(`a ${request.op} is ${answer.kind} at ${answer.index}, applied up to ${replica.applied}`);
  }

  #read(request: ReadRequest): Reply {
    const { replica, serverRules } = this.#options;
    const found = (key: string): Found => serverRules.found(key, replica.register);
    if ('key' in request) return { kind: 'found', found: found(request.key) };
    const content = (key: string): Content => ({ ...replica.register.content(key), ...found(key) });
    return resultReply(executeAll(request.txn, content, 0)[0]);
  }

  /** Sets the time limit of the request and the error for when it expires. */
  #allow(ticket: number, pending: Pending, delayMs: number, code: ServerErrorCode): void {
    pending.timer?.cancel();
    pending.timer = this.#options.host.clock.timer(delayMs, () => this.#settle(ticket, errorReply(code)));
  }

  #settle(ticket: number, reply: Reply): void {
    const pending = this.#pending.get(ticket);
    if (pending === undefined) return;
    this.#pending.delete(ticket);
    pending.timer?.cancel();
    pending.resolve(reply);
    if (this.#pending.size === 0) this.#drained();
  }
}
