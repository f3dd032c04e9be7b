// A connection that a peer has opened. It starts with a hello; later frames are read only after the hello is accepted.
// Any error closes the connection.

import type { NodeId } from '../../raft/messages.ts';
import type { Connection, ConnectionEvents } from '../host.ts';
import { FrameDecoder, FrameError } from './frames.ts';
import { type Hello, helloOf, type PeerFrame } from './peer-frame.ts';

interface AcceptedConnectionEvents {
  /** Throws FrameError if the hello is not valid here. False closes the connection without a log line. */
  checkPeer(hello: Hello): boolean | Promise<boolean>;
  /** Throws FrameError if this peer must not send the frame. */
  onFrame(from: NodeId, frame: PeerFrame): void;
  onClose(): void;
  log(line: string): void;
}

export class AcceptedConnection implements ConnectionEvents {
  readonly #connection: Connection;
  readonly #events: AcceptedConnectionEvents;
  readonly #decoder = new FrameDecoder();
  /** The first frame, set as soon as it arrives and before it is accepted. */
  hello: Hello | undefined;
  #isAccepted = false;
  #isClosed = false;

  constructor(connection: Connection, events: AcceptedConnectionEvents) {
    this.#connection = connection;
    this.#events = events;
  }

  /** The peer, once its hello is accepted. */
  get peer(): NodeId | undefined {
    return this.#isAccepted ? this.hello?.from : undefined;
  }

  destroy(): void {
    this.#isClosed = true;
    this.#connection.destroy();
  }

  onData(bytes: Buffer): void {
    if (!this.#isClosed) this.#take(this.#decoder.push(bytes));
  }

  onClose(): void {
    this.#isClosed = true;
    this.#events.onClose();
  }

  /** Frames after a hello that is being checked stay in the decoder. */
  #take(payloads: Iterable<unknown>): void {
    if (this.hello !== undefined && !this.#isAccepted) return;
    try {
      for (const payload of payloads) {
        if (this.hello === undefined) this.#checkPeer(helloOf(payload));
        else this.#events.onFrame(this.hello.from, payload as PeerFrame);
        if (!this.#isAccepted || this.#isClosed) return;
      }
    } catch (error) {
      if (!(error instanceof FrameError)) throw error;
      this.#events.log(
        `closed the connection from ${this.hello?.from ?? 'an unknown peer'}: ${error.message}`,
      );
      this.destroy();
    }
  }

  #checkPeer(hello: Hello): void {
    const checked = this.#events.checkPeer(hello);
    this.hello = hello;
    if (typeof checked === 'boolean') {
      this.#conclude(checked);
      return;
    }
    const later = (isAccepted: boolean): void => {
      this.#conclude(isAccepted);
      if (!this.#isClosed) this.#take(this.#decoder.frames());
    };
    // A rejected check has already stopped the node.
    checked.then(later).catch(() => {});
  }

  #conclude(isAccepted: boolean): void {
    if (this.#isClosed) return;
    this.#isAccepted = isAccepted;
    if (!isAccepted) this.destroy();
  }
}
