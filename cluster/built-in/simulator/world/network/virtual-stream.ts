// A connection between two stations, represented by its two ends. Everything that an end sends arrives in order, after a delay.
// While the link is cut or the machine is off, TCP sends it again until it arrives or the connection is given up.

import type { ProcessRun } from '../process-run.ts';
import type { Cancel, VirtualTime } from '../virtual-time.ts';
import type { VirtualLink } from './virtual-link.ts';

export interface EndEvents<M> {
  onMessage(message: M): void;
  /** Called exactly once. */
  onClose(reason: string): void;
}

/** What an end needs from its network. */
export interface StreamNetwork {
  readonly time: VirtualTime;
  /** An end gives up its connection after this time without a delivery. */
  readonly silenceUs: number;
  onArrival(link: VirtualLink, message: unknown, bytes: number): void;
}

interface InFlight {
  readonly passesCuts: boolean;
  readonly bytes: number;
  readonly arrive: () => void;
  dueUs: number;
}

export class End<M> {
  readonly processRun: ProcessRun;
  /** The link for everything that this end sends. */
  readonly out: VirtualLink;
  /** Set once the other machine has received the request for a connection. */
  peer: End<M> | undefined;
  /** Set once the process handles the connection. */
  events: EndEvents<M> | undefined;
  /** Called when this end closes, for any reason. */
  onClosed: () => void = () => {};
  isClosed = false;
  /** Bytes that were sent in order and have not arrived yet. */
  bytesInFlight = 0;
  readonly #network: StreamNetwork;
  /** Closed without a message to the other end, which gets an error when it next sends something. */
  #isForgotten = false;
  #queue: InFlight[] = [];
  /** The arrival of the first in the queue. Undefined while a cut holds it. */
  #next: Cancel | undefined;
  #heldSinceUs: number | undefined;

  constructor(network: StreamNetwork, processRun: ProcessRun, out: VirtualLink) {
    this.#network = network;
    this.processRun = processRun;
    this.out = out;
  }

  /** `bytes`: size on the wire. At random, the connection is reset instead. */
  send(message: M, bytes: number): void {
    if (this.isClosed) return;
    const delayUs = this.out.delayUs(this.#network.time.nowUs, bytes);
    if (delayUs === undefined) this.reset();
    else this.#push(bytes, delayUs, () => this.#deliver(message, bytes));
  }

  /** Sends a message outside the order of the connection. A cut loses it. */
  sendLate(message: M, bytes: number, delayUs: number): void {
    this.#network.time.after(delayUs, () => {
      if (!this.out.isCut) this.#deliver(message, bytes);
    });
  }

  /** Sends a control message, which opens or closes the connection. */
  sendControl(arrive: () => void, passesCuts = false): void {
    this.#push(0, this.out.delayUs(this.#network.time.nowUs, 0) ?? 0, arrive, passesCuts);
  }

  /** Closes this end at once. The other end is notified after all earlier messages, if they arrive. */
  close(reason: string, reasonForPeer: string): void {
    if (this.isClosed) return;
    this.#notifyClosed(reasonForPeer);
    this.#markClosed(reason);
  }

  /** Closes both ends. All messages in flight are lost. */
  reset(): void {
    const { peer } = this;
    this.#drop();
    if (peer !== undefined) {
      peer.#drop();
      if (!peer.isClosed) peer.#markClosed('ECONNRESET', this.out.delayUs(this.#network.time.nowUs, 0));
    }
    if (!this.isClosed) this.#markClosed('ECONNRESET');
  }

  /** The process has ended. Its machine notifies the other end, unless it has lost power. */
  abandon(isSilent: boolean): void {
    if (this.isClosed) return;
    this.#isForgotten = isSilent;
    if (isSilent) this.#drop();
    else this.#notifyClosed('ECONNRESET');
    this.isClosed = true;
    this.onClosed();
  }

  /**
   * Called when the link may be open again. Data that a cut held back is retransmitted after a
   * random delay.
   */
  release(): void {
    if (this.#heldSinceUs === undefined || this.out.isCut) return;
    const { nowUs } = this.#network.time;
    const delayUs = this.out.retransmitUs(nowUs - this.#heldSinceUs);
    this.#heldSinceUs = undefined;
    this.#schedule(nowUs + delayUs);
  }

  /** Everything that would arrive later arrives at this time, in the same order. */
  deliverBy(timeUs: number): void {
    for (const each of this.#queue) each.dueUs = Math.min(each.dueUs, timeUs);
    if (this.#next === undefined) return;
    this.#next.cancel();
    this.#schedule();
  }

  #push(bytes: number, delayUs: number, arrive: () => void, passesCuts = false): void {
    const dueUs = Math.max(this.#network.time.nowUs + delayUs, this.#queue.at(-1)?.dueUs ?? 0);
    this.bytesInFlight += bytes;
    if (this.#queue.push({ bytes, arrive, dueUs, passesCuts }) > 1) return;
    this.out.senders.add(this);
    this.#schedule();
  }

  #schedule(earliestUs = 0): void {
    const [first] = this.#queue;
    if (first === undefined) this.out.senders.delete(this);
    else this.#next = this.#network.time.at(Math.max(first.dueUs, earliestUs), () => this.#arrive());
  }

  #arrive(): void {
    this.#next = undefined;
    if (this.out.isCut && this.#queue[0]?.passesCuts !== true) {
      const { time, silenceUs } = this.#network;
      const sinceUs = time.nowUs;
      this.#heldSinceUs = sinceUs;
      time.after(silenceUs, () => {
        if (this.#heldSinceUs === sinceUs) this.#giveUp();
      });
      return;
    }
    const first = this.#queue.shift();
    this.bytesInFlight -= first?.bytes ?? 0;
    first?.arrive();
    // The arrival may have changed the queue.
    if (this.#next === undefined) this.#schedule();
  }

  /** A TCP timeout. The other end notices only when it sends something. */
  #giveUp(): void {
    this.#drop();
    this.#isForgotten = true;
    if (!this.isClosed) this.#markClosed('ETIMEDOUT');
  }

  /** The message arrives at the other end. */
  #deliver(message: M, bytes: number): void {
    const { peer } = this;
    if (peer === undefined) return;
    if (peer.isClosed) {
      // The machine no longer knows this connection.
      if (peer.#isForgotten && !this.isClosed)
        this.#markClosed('ECONNRESET', peer.out.delayUs(this.#network.time.nowUs, 0));
      return;
    }
    this.#network.onArrival(this.out, message, bytes);
    peer.processRun.run(() => {
      if (!peer.isClosed) peer.events?.onMessage(message);
    });
  }

  #notifyClosed(reason: string): void {
    this.sendControl(() => {
      const { peer } = this;
      if (peer === undefined) return;
      peer.processRun.run(() => {
        if (!peer.isClosed) peer.#markClosed(reason);
      });
    });
  }

  #drop(): void {
    this.#next?.cancel();
    this.#next = undefined;
    this.#heldSinceUs = undefined;
    this.#queue = [];
    this.bytesInFlight = 0;
    this.out.senders.delete(this);
  }

  #markClosed(reason: string, delayUs = 0): void {
    this.isClosed = true;
    this.onClosed();
    this.#network.time.after(delayUs, () => this.processRun.run(() => this.events?.onClose(reason)));
  }
}
