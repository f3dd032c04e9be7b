// Sums up what a property has read from the network. If that changes between two tries, the system is still at work.

import { createHash } from 'node:crypto';
import { channel } from 'node:diagnostics_channel';
import { Socket } from 'node:net';

/** HTTP headers, dates, long numbers and tokens. They differ between two replies even if nothing has happened. */
const volatile =
  /HTTP\/1\.[01] \d{3}[^\r\n]*\r\n(?:[^\r\n]+\r\n)*\r\n|\d{4}-\d\d-\d\d[T ][\d:.]+|\d{10,}(?:\.\d+)?|\b[\da-f][\da-f-]{15,}/g;

/** Carries each chunk of data that a client reads from the network. */
const receivedBytes = channel('faultline:received-bytes');

/** Those that are recording. */
const recorders = new Set<ReceivedData>();
let restorePush = (): void => {};

/**
 * Records until it is disposed or its call has timed out. Only one `eventually` property runs at a time, so it need not tell sockets apart.
 * Node.js has no hook for what a socket reads, and a client may have connected long before. So sockets get their own `push`, but only while a
 * property is being tried.
 */
export class ReceivedData implements Disposable {
  readonly #chunks: Buffer[] = [];
  readonly #add = (chunk: unknown): void => {
    if (Buffer.isBuffer(chunk)) this.#chunks.push(Buffer.from(chunk));
  };
  readonly #signal: AbortSignal;
  readonly #stop = (): void => {
    this.#signal.removeEventListener('abort', this.#stop);
    receivedBytes.unsubscribe(this.#add);
    if (recorders.delete(this) && recorders.size === 0) restorePush();
  };

  constructor(signal: AbortSignal) {
    this.#signal = signal;
    if (recorders.size === 0) restorePush = publishSocketData();
    recorders.add(this);
    receivedBytes.subscribe(this.#add);
    signal.addEventListener('abort', this.#stop);
  }

  /** Undefined if it has read nothing. */
  digest(): string | undefined {
    if (this.#chunks.length === 0) return undefined;
    const text = Buffer.concat(this.#chunks).toString('latin1').replaceAll(volatile, '#');
    return createHash('sha256').update(text, 'latin1').digest('hex').slice(0, 12);
  }

  [Symbol.dispose](): void {
    this.#stop();
  }
}

/** Node.js hands all that a socket reads to `push`, after TLS has decrypted it. Returns a function that undoes the change. */
function publishSocketData(): () => void {
  const own = Object.getOwnPropertyDescriptor(Socket.prototype, 'push');
  const push = Reflect.get(Socket.prototype, 'push');
  Socket.prototype.push = function (this: Socket, chunk: unknown, encoding?: BufferEncoding): boolean {
    // The pipes to other processes have no address.
    if (this.remotePort !== undefined) receivedBytes.publish(chunk);
    return push.call(this, chunk, encoding);
  };
  return () => {
    if (own) Object.defineProperty(Socket.prototype, 'push', own);
    else Reflect.deleteProperty(Socket.prototype, 'push');
  };
}
