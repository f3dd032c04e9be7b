// The connection to one peer for sending. It is reopened when it is lost.

import type { Address } from '../../../../harness/core/environment.ts';
import type { NodeId } from '../../raft/messages.ts';
import type { Connection, Host, Timer } from '../host.ts';
import { encodeFrame } from './frames.ts';
import type { NodeIdentity } from './known-peers.ts';
import { isRequest, isResponse, type PeerFrame, protocolVersion } from './peer-frame.ts';

const redialMs = 50;
/** The delay doubles up to this while the peer closes connections at once. */
const maxRedialMs = 800;
/** A connection that lasted this long was accepted. */
const acceptedMs = 1_000;
const connectTimeoutMs = 1_000;
/**
 * A connection without answers for this long is reopened. After a network cut, TCP resumes an old connection only after
 * about the duration of the cut, up to two minutes.
 */
const silenceMs = 5_000;
/** After this long without requests, missing answers mean nothing. */
const idleMs = 1_000;
/**
 * The maximum amount of data sent to a peer that does not respond. A cut link buffers the data and
 * may deliver it late.
 */
const maxUnansweredBytes = 1024 * 1024;
/** Heartbeats and votes are smaller. They are sent anyway, since the link may be cut in the other direction only. */
const smallFrameBytes = 1024;

const resolved = Promise.resolve();

export type Refusal = Extract<PeerFrame, { kind: 'turned-away' }>;
type Joined = Extract<PeerFrame, { kind: 'joined' }>;

export interface DialedConnectionOptions {
  readonly host: Host;
  readonly cluster: string;
  readonly id: NodeId;
  /** The current identity of this node. */
  readonly identity: () => NodeIdentity;
}

export class DialedConnection {
  readonly #options: DialedConnectionOptions;
  readonly #peer: NodeId;
  readonly #address: Address;
  #connection: Connection | undefined;
  #isOpen = false;
  #isClosed = false;
  /** Set while the peer is refused because it has lost its data. */
  #refusal: Refusal | undefined;
  /** The number of this node's latest join, as reported by the peer. This node's own log may not have it yet. */
  #knownJoin = 0;
  #unansweredBytes = 0;
  /**
   * When the unanswered requests began; `undefined` if the last one was answered. A longer pause between requests starts
   * it again.
   */
  #unansweredSince: number | undefined;
  #lastRequestAt = 0;
  #unwritten: Buffer[] = [];
  #unwrittenBytes = 0;
  #openedAt = 0;
  #redialMs = redialMs;
  #timer: Timer | undefined;

  constructor(options: DialedConnectionOptions, peer: NodeId, address: Address) {
    this.#options = options;
    this.#peer = peer;
    this.#address = address;
  }

  dial(): void {
    const { host, cluster, id, identity } = this.#options;
    const connection = host.network.connect(this.#address, {
      onOpen: () => {
        this.#timer?.cancel();
        this.#isOpen = true;
        this.#openedAt = host.clock.now();
        this.#unansweredBytes = 0;
        this.#unansweredSince = undefined;
        const { incarnation, join } = identity();
        const hello: PeerFrame = {
          kind: 'hello',
          version: protocolVersion,
          cluster,
          from: id,
          to: this.#peer,
          life: { incarnation, join: Math.max(join, this.#knownJoin) },
        };
        connection.write(encodeFrame(hello));
        if (this.#refusal !== undefined) this.write(this.#refusal);
      },
      onData: () => {},
      onClose: () => this.#redial(),
    });
    this.#connection = connection;
    this.#timer = host.clock.timer(connectTimeoutMs, () => connection.destroy());
  }

  /** False: nothing was sent and nothing will be. True: the frame may arrive, even late. */
  send(frame: PeerFrame): boolean {
    if (!this.#isOpen || this.#connection === undefined || this.#refusal !== undefined) return false;
    if (isRequest(frame) && this.#isSilent()) {
      this.#connection.destroy();
      return false;
    }
    const bytes = encodeFrame(frame);
    const backlog = this.#connection.backlog + this.#unwrittenBytes;
    const wouldWait = this.#unansweredBytes > maxUnansweredBytes || backlog > maxUnansweredBytes;
    if (wouldWait && bytes.length > smallFrameBytes) return false;
    if (backlog > 2 * maxUnansweredBytes) return false;
    this.#unansweredBytes += bytes.length;
    this.#unwrittenBytes += bytes.length;
    if (this.#unwritten.push(bytes) === 1) void resolved.then(this.#write);
    return true;
  }

  #isSilent(): boolean {
    const now = this.#options.host.clock.now();
    if (this.#unansweredSince === undefined || now - this.#lastRequestAt > idleMs)
      this.#unansweredSince = now;
    this.#lastRequestAt = now;
    return now - this.#unansweredSince > silenceMs;
  }

  /** Frames of one moment are written together, because each write to a socket is expensive. */
  readonly #write = (): void => {
    const frames = this.#unwritten;
    this.#unwritten = [];
    this.#unwrittenBytes = 0;
    const [first] = frames;
    if (first === undefined || !this.#isOpen) return;
    this.#connection?.write(frames.length === 1 ? first : Buffer.concat(frames));
  };

  onFrame(frame: PeerFrame): void {
    this.#unansweredBytes = 0;
    // Other frames only show that the opposite direction works.
    if (isResponse(frame)) this.#unansweredSince = undefined;
  }

  /** The peer has connected again, perhaps because it gets no answers. An older connection to it may be stuck. */
  onHello(): void {
    if (this.#isOpen && this.#options.host.clock.now() - this.#openedAt > silenceMs)
      this.#connection?.destroy();
  }

  /** Refuses the peer: nothing else is sent to it until it is accepted. */
  refuse(frame: Refusal): void {
    this.#refusal = frame;
    this.write(frame);
  }

  /** The process at the other end may not be the expected node. */
  write(frame: Refusal | Joined): void {
    if (!this.#isOpen) return;
    this.#connection?.write(encodeFrame(frame));
  }

  /** The peer has closed the last connection and expects a hello with this number. */
  setJoin(join: number): void {
    this.#knownJoin = Math.max(join, this.#knownJoin);
    this.#redialMs = redialMs;
  }

  accept(): void {
    this.#refusal = undefined;
  }

  isTo({ host, port }: Address): boolean {
    return this.#address.host === host && this.#address.port === port;
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#connection?.destroy();
  }

  #redial(): void {
    const { host } = this.#options;
    const wasRefused = this.#isOpen && host.clock.now() - this.#openedAt < acceptedMs;
    this.#redialMs = wasRefused ? Math.min(2 * this.#redialMs, maxRedialMs) : redialMs;
    this.#isOpen = false;
    this.#unwritten = [];
    this.#unwrittenBytes = 0;
    this.#connection = undefined;
    this.#timer?.cancel();
    if (this.#isClosed) return;
    this.#timer = host.clock.timer(this.#redialMs * (1 + host.random()), () => this.dial());
  }
}
