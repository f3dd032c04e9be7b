// A node's wall clock, controlled through the commands of a `faultline-clock` tracer (native/server.h).

import type { NodeClock } from '../environment.ts';
import { nanosPerMs } from '../time/clock.ts';
import { realTime } from '../time/run-time.ts';

/** Sends the tracer a command and returns its reply. Throws EnvironmentError if the command fails. */
export type SendCommand = (command: string) => Promise<string>;

export class SkewedClock implements NodeClock {
  readonly #send: SendCommand;
  /** The tracer's description of the current skew; undefined if the clock is not skewed. */
  #skew: string | undefined;
  #strobe = new AbortController();

  constructor(send: SendCommand) {
    this.#send = send;
  }

  /** Hands the current skew to a new tracer, after the node's container has restarted. */
  async reapply(): Promise<void> {
    if (this.#skew !== undefined) await this.#send(`set ${this.#skew}`);
  }

  async bump(byMs: number): Promise<void> {
    this.#skew = await this.#send(`bump ${nanos(byMs)}`);
  }

  async setRate(rate: number): Promise<void> {
    this.#skew = await this.#send(`rate ${rate}`);
  }

  async strobe({ deltaMs, periodMs, durationMs }: Parameters<NodeClock['strobe']>[0]): Promise<void> {
    const { signal } = this.#strobe;
    const skew = await this.#send(`strobe ${nanos(deltaMs)} ${nanos(periodMs)} ${nanos(durationMs)}`);
    // A reset may have overtaken the command.
    if (signal.aborted) return this.reset();
    this.#skew = skew;
    await realTime.sleep(durationMs, signal);
  }

  async reset(): Promise<void> {
    const strobe = this.#strobe;
    this.#strobe = new AbortController();
    this.#skew = undefined;
    await this.#send('reset').finally(() => strobe.abort());
  }

  /** Throws if any of the node's processes is not skewed. */
  async offsetMs(): Promise<number> {
    return Number(await this.#send('read')) / nanosPerMs;
  }
}

function nanos(ms: number): bigint {
  return BigInt(Math.round(ms * nanosPerMs));
}
