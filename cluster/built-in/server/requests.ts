// The pending requests of this node. Each is answered exactly once and in time. The leader passes requests to Raft. Other
// nodes forward them to the leader, once, except for reads, which they answer from their own state as soon as that is
// known to be fresh enough. An error is definite only if the command is in no log and cannot reach one.

import type { Answer, NodeId } from '../raft/messages.ts';
import { type Command, encodeCommand } from '../state-machine/command.ts';
import { type Content, executeAll, type Found } from '../state-machine/operation.ts';
import type { CommandResult } from '../state-machine/state-machine.ts';
import type { ServerErrorCode } from './client-errors.ts';
import { Histogram } from './histogram.ts';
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
  stage: RequestStage;
  /** The command that was proposed, if any. */
  command?: Command;
  /** When the read was passed to Raft, on the host's clock. */
  readAt?: number;
  timer?: Timer;
}

export class Requests {
  readonly #options: RequestsOptions;
  readonly #pending = new Map<number, Pending>();
  /** Random for each process start, so that forward IDs are unique. */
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
  ask(received: Request): Promise<Reply> {
    // Versions are counted from the first transaction in the log, so that one must not be a mere read.
    const isFirst = 'txn' in received && this.#options.replica.register.version === 0;
    const request = isFirst ? received.txn : received;
    const refusal = this.#refusal();
    if (refusal !== undefined) return Promise.resolve(errorReply(refusal));
    return new Promise((resolve) => {
      const ticket = this.#nextTicket++;
      this.#pending.set(ticket, { request, resolve, stage: { at: 'waiting' } });
      this.#route(ticket);
    });
  }

  /**
   * Handles a request from another node that believes this one is the leader. The request is never
   * forwarded again.
   */
  onForward(from: NodeId, id: string, request: Request): void {
    const answer = (reply: Reply): void => {
      this.#options.send(from, { kind: 'forwarded', id, reply });
    };
    const refusal = this.#refusal() ?? (this.#isLeader() ? undefined : 'not-leader');
    if (refusal !== undefined) {
      answer(errorReply(refusal));
      return;
    }
    const ticket = this.#nextTicket++;
    const pending: Pending = { request, resolve: answer, stage: { at: 'waiting' } };
    this.#pending.set(ticket, pending);
    this.#submitToRaft(ticket, pending);
  }

  /** Handles the leader's reply to a forwarded request. Late replies are ignored. */
  onForwarded(from: NodeId, id: string, reply: Reply): void {
    const [startId, ticketText] = id.split('-');
    const ticket = Number(ticketText);
    const stage = this.#pending.get(ticket)?.stage;
    if (startId !== this.#startId) return;
    if (stage?.at === 'leader' && stage.leader === from) this.#settle(ticket, reply);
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
    for (const [ticket, { stage }] of this.#pending) {
      if (stage.at === 'waiting') this.#route(ticket);
      else if (stage.at === 'leader' && stage.leader !== leader) {
        if (serverRules.mayForwardAgain()) this.#route(ticket);
        else this.#settle(ticket, errorReply(serverRules.lostForwardError()));
      }
    }
  }

  /** Refuses new requests. Resolves when the pending ones are answered, or after `maxWaitMs`. */
  async drain(maxWaitMs: number): Promise<void> {
    this.#isStopped = true;
    if (this.#pending.size === 0) return;
    await new Promise<void>((resolve) => {
      const timer = this.#options.host.clock.timer(maxWaitMs, resolve);
      this.#drained = () => {
        timer.cancel();
        resolve();
      };
    });
  }

  /** Refuses new requests and answers all pending ones. */
  stop(): void {
    this.#isStopped = true;
    for (const [ticket, { stage }] of this.#pending) {
      this.#settle(
        ticket,
        errorReply(stage.at === 'waiting' ? 'shutting-down' : this.#options.serverRules.shutdownError()),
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

  #isLeader(): boolean {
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
      this.#submitToRaft(ticket, pending);
    } else if (leader !== null) {
      this.#forward(ticket, pending, leader);
    } else {
      this.#leader = null;
      this.#startTimer(ticket, pending, leaderWaitMs, 'no-leader');
    }
  }

  #submitToRaft(ticket: number, pending: Pending): void {
    const { host, replica, serverRules } = this.#options;
    const { request } = pending;
    pending.stage = { at: 'raft' };
    this.#startTimer(ticket, pending, timeoutMs, this.#options.serverRules.timeoutError());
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
    const target = requestedMembership(replica.membership, request, replica.applied);
    if (typeof target === 'string') this.#settle(ticket, errorReply(target));
    else replica.submit({ kind: 'change-membership', ticket, ...target, asOf: replica.applied });
  }

  #forward(ticket: number, pending: Pending, leader: NodeId): void {
    pending.stage = { at: 'leader', leader };
    this.#startTimer(ticket, pending, timeoutMs, this.#options.serverRules.timeoutError());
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
  #startTimer(ticket: number, pending: Pending, delayMs: number, code: ServerErrorCode): void {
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
