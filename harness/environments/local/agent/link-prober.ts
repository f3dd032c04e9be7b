// Probes links: sends a token through a proxy that has the rules of the link, to an echo server that stands for the far node. Both
// ends are in this process, so it knows whether the token and the answer arrived.

import { randomBytes } from 'node:crypto';
import { connect, createServer, type Server } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Address, Link } from '../../../core/environment.ts';
import type { ProbeResult } from '../agent-protocol.ts';

const tokenLength = 16;
const controlTimeoutMs = 2_000;
/**
 * How many times longer than the control probe a probe may take. A proxy needs two connections
 * instead of one; the rest is a margin.
 */
const maxSlowdown = 4;

export class Prober {
  readonly #arrivals = new Map<string, () => void>();

  /** Echoes the token at the start of each line. The caller makes it listen. */
  echoServer(): Server {
    return createServer({ noDelay: true }, (socket) => {
      socket.on('error', () => undefined);
      const lines = createInterface({ input: socket });
      lines.on('error', () => undefined);
      lines.on('line', (line) => {
        const token = line.slice(0, tokenLength);
        this.#arrivals.get(token)?.();
        if (socket.writable) socket.write(`${token}\n`);
      });
    });
  }

  /**
   * Resolves when there is an answer or a reset, otherwise after `timeoutMs`. Waits longer if a control probe, which bypasses the link,
   * is slow: a slow machine must not look like a silent link.
   */
  async probe(
    { from, to }: Link,
    addresses: { readonly proxy: Address; readonly direct: Address },
    { timeoutMs, payloadBytes }: { readonly timeoutMs: number; readonly payloadBytes: number },
  ): Promise<ProbeResult> {
    const startMs = performance.now();
    const control = this.#sendToken(addresses.direct, 0, sleep(controlTimeoutMs, undefined, { ref: false }));
    const timeLimit = control.then(({ answeredMs }) => {
      const waitMs = Math.max(timeoutMs, maxSlowdown * (answeredMs ?? 0)) - (performance.now() - startMs);
      return sleep(Math.max(0, waitMs), undefined, { ref: false });
    });
    const seen = await this.#sendToken(addresses.proxy, payloadBytes, timeLimit);
    const isWorking = (await control).answeredMs !== null;
    return { from, to, ...seen, control: isWorking, waitedMs: Math.round(performance.now() - startMs) };
  }

  async #sendToken(address: Address, payloadBytes: number, timeLimit: Promise<void>) {
    const token = randomBytes(tokenLength / 2).toString('hex');
    const startMs = performance.now();
    const elapsedMs = () => Math.round((performance.now() - startMs) * 10) / 10;
    const seen = {
      connected: false,
      arrivedMs: null as number | null,
      answeredMs: null as number | null,
      reset: false,
    };
    this.#arrivals.set(token, () => {
      seen.arrivedMs = elapsedMs();
    });
    const socket = connect({ ...address, noDelay: true });
    const finished = new Promise<void>((resolve) => {
      socket.on('connect', () => {
        seen.connected = true;
        socket.write(`${token}${'.'.repeat(payloadBytes)}\n`);
      });
      socket.on('data', () => {
        seen.answeredMs = elapsedMs();
        resolve();
      });
      socket.on('error', ({ code }: NodeJS.ErrnoException) => {
        seen.reset = code === 'ECONNRESET' || code === 'EPIPE';
        resolve();
      });
      socket.on('end', resolve);
    });
    await Promise.race([finished, timeLimit]);
    socket.destroy();
    this.#arrivals.delete(token);
    return seen;
  }
}
