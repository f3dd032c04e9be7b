// Probes links by exchanging tokens with other helpers: by UDP, which shows each direction separately, and by TCP, since only connections
// can be reset.

import { randomBytes } from 'node:crypto';
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { connect, createServer, isIPv4, type Server } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { errorMessage } from '../../checkers/error-message.ts';
import { type Family, families } from '../../harness/network/firewall/address-family.ts';
import type { OwnAddresses } from '../../harness/network/firewall/own-namespace.ts';
import {
  type Arrival,
  type AskOf,
  type Connecting,
  type HelperProtocol,
  probePort,
  type Received,
} from '../../harness/network/helper/protocol.ts';
import { Arrivals } from './arrivals.ts';
import { monotonicMs, readToken, tokenText } from './token.ts';

/** If a helper does not receive its own token within this time, silence proves nothing. */
const controlTimeoutMs = 2_000;
/** The wait is at least this many times as long as the helper needs for its own token. */
const slowness = 4;
/** There is a pause after this many packets, so that no buffer overflows. */
const batch = 20;
/** The kernel may grant less. */
const receiveBufferBytes = 4 * 1024 * 1024;

export class Prober {
  readonly #arrivals = new Arrivals();
  readonly #sockets: ReadonlyMap<Family, Socket>;
  readonly #own: ReadonlyMap<Family, string>;

  private constructor(sockets: ReadonlyMap<Family, Socket>, own: ReadonlyMap<Family, string>) {
    this.#sockets = sockets;
    this.#own = own;
  }

  /** Listens in the address families of the node. Throws if the port is in use. */
  static async open(own: OwnAddresses): Promise<Prober> {
    const addresses = new Map<Family, string>();
    for (const family of families) {
      const address = own[family];
      if (address !== undefined) addresses.set(family, address);
    }
    const sockets = new Map<Family, Socket>();
    const prober = new Prober(sockets, addresses);
    for (const family of addresses.keys()) {
      sockets.set(family, await prober.#listenUdp(family));
      await prober.#listenTcp(family);
    }
    return prober;
  }

  /** Resolves when all tokens were sent. */
  async send({
    targets,
    count,
    bytes,
    spacingMs,
  }: Omit<AskOf<'probe-send'>, 'kind'>): Promise<HelperProtocol['probe-send']['reply']> {
    const errors: Record<string, string> = {};
    const sending: Promise<void>[] = [];
    for (let number = 0; number < count; number++) {
      for (const { address, nonce } of targets) {
        const sent = this.#sendOne(address, tokenText({ nonce, number, sentAtMs: monotonicMs() }, bytes));
        sending.push(
          sent.catch((error: unknown) => {
            errors[nonce] = errorMessage(error);
          }),
        );
      }
      if (spacingMs > 0 && number % batch === batch - 1) await sleep(spacingMs);
    }
    await Promise.all(sending);
    return { errors };
  }

  /**
   * Waits until all expected tokens have arrived, at most `waitMs`. Waits longer on a slow machine, which must not look like a silent link:
   * the helper measures this with a token to itself, which queues behind the others.
   */
  async received({ expected, waitMs }: Omit<AskOf<'probe-received'>, 'kind'>): Promise<Received> {
    const begun = monotonicMs();
    const control = this.#hearItself();
    await this.#arrivals.when(expected, waitFor(waitMs, control, begun));
    const arrivals: Record<string, readonly Arrival[]> = {};
    for (const { nonce } of expected) {
      const came = this.#arrivals.of(nonce);
      if (came.length > 0) arrivals[nonce] = came;
    }
    return {
      arrivals,
      control: (await control) !== undefined,
      waitedMs: Math.round(monotonicMs() - begun),
    };
  }

  /** Opens a connection to each target and sends the nonce, which the other end returns. */
  async connect({
    targets,
    waitMs,
  }: Omit<AskOf<'probe-connect'>, 'kind'>): Promise<HelperProtocol['probe-connect']['reply']> {
    const over = waitFor(waitMs, this.#hearItself(), monotonicMs());
    const seen = await Promise.all(
      targets.map(async ({ address, nonce }) => [nonce, await connectOnce(address, nonce, over)] as const),
    );
    return { connections: Object.fromEntries(seen) };
  }

  /** How long a token to itself took in the slower family; undefined if it did not arrive. */
  async #hearItself(): Promise<number | undefined> {
    const begun = monotonicMs();
    const own = [...this.#own.values()].map((address) => ({ address, nonce: freshNonce() }));
    await this.send({ targets: own, count: 1, bytes: 1, spacingMs: 0 });
    const expected = own.map(({ nonce }) => ({ nonce, count: 1 }));
    await this.#arrivals.when(expected, sleep(controlTimeoutMs, undefined, { ref: false }));
    const came = own.every(({ nonce }) => this.#arrivals.of(nonce).length > 0);
    for (const { nonce } of own) this.#arrivals.forget(nonce);
    return came ? monotonicMs() - begun : undefined;
  }

  #sendOne(address: string, text: string): Promise<void> {
    const socket = this.#sockets.get(isIPv4(address) ? 'v4' : 'v6');
    if (socket === undefined)
      return Promise.reject(new Error(`this node has no address in the same family as ${address}`));
    return new Promise((resolve, reject) => {
      socket.send(text, probePort, address, (error) => {
        if (error === null) resolve();
        else reject(error);
      });
    });
  }

  async #listenUdp(family: Family): Promise<Socket> {
    const socket = createSocket(
      family === 'v4' ? { type: 'udp4' } : { type: 'udp6', ipv6Only: true },
      (message) => {
        this.#take(message.toString('latin1'));
      },
    );
    socket.bind(probePort);
    await once(socket, 'listening');
    socket.setRecvBufferSize(receiveBufferBytes);
    return socket;
  }

  async #listenTcp(family: Family): Promise<Server> {
    const server = createServer({ noDelay: true }, (socket) => {
      socket.on('error', () => undefined);
      const lines = createInterface({ input: socket });
      lines.on('error', () => undefined);
      lines.on('line', (line) => {
        if (socket.writable) socket.write(`${line}\n`);
      });
    });
    server.listen(
      family === 'v4'
        ? { port: probePort, host: '0.0.0.0' }
        : { port: probePort, host: '::', ipv6Only: true },
    );
    await once(server, 'listening');
    return server;
  }

  #take(text: string): void {
    const token = readToken(text);
    if (token === undefined) return;
    const underWayMs = Math.round((monotonicMs() - token.sentAtMs) * 10) / 10;
    this.#arrivals.add(token.nonce, [token.number, underWayMs, text.length]);
  }
}

async function waitFor(waitMs: number, control: Promise<number | undefined>, begun: number): Promise<void> {
  const timeoutMs = Math.max(waitMs, slowness * ((await control) ?? 0));
  await sleep(Math.max(0, timeoutMs - (monotonicMs() - begun)));
}
async function connectOnce(host: string, nonce: string, timeout: Promise<void>): Promise<Connecting> {
  const begun = monotonicMs();
  const socket = connect({ host, port: probePort, noDelay: true });
  const seen = await Promise.race([
    new Promise<Omit<Connecting, 'ms'>>((resolve) => {
      socket.on('connect', () => socket.write(`${nonce}\n`));
      socket.on('data', () => {
        resolve({ outcome: 'answered' });
      });
      socket.on('error', ({ code = 'unknown' }: NodeJS.ErrnoException) => {
        resolve({ outcome: outcomes.get(code) ?? 'failed', code });
      });
      socket.on('end', () => {
        resolve({ outcome: 'failed', code: 'ended' });
      });
    }),
    timeout.then(() => ({ outcome: 'silent' as const })),
  ]);
  socket.destroy();
  return { ...seen, ms: Math.round((monotonicMs() - begun) * 10) / 10 };
}

const outcomes = new Map<string, Connecting['outcome']>([
  ['ECONNRESET', 'reset'],
  ['EPIPE', 'reset'],
  ['ECONNREFUSED', 'refused'],
]);

function freshNonce(): string {
  return randomBytes(8).toString('hex');
}
