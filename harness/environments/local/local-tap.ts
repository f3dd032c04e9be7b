// Fetches the agent's copy of the traffic through the proxies.

import { errorText } from '../../core/error-text.ts';
import { realTime } from '../../core/time/run-time.ts';
import type { TrafficEvent, TrafficTap } from '../../core/traffic-tap.ts';
import type { AgentConnection } from './agent-connection.ts';
import type { ReplyTo } from './agent-protocol.ts';

export class LocalTap implements TrafficTap {
  readonly #agent: AgentConnection;
  readonly #events: TrafficEvent[] = [];
  /** From the machine's monotonic clock, which the agent reads, to the environment's. */
  readonly #offsetNanos = realTime.now() - Number(process.hrtime.bigint());

  constructor(agent: AgentConnection) {
    this.#agent = agent;
  }

  async start(maxBytes: number): Promise<void> {
    await this.#agent.ask({ kind: 'tap', maxBytes }).catch((error: unknown) => this.#fail(error));
  }

  setLimit(maxBytes: number): void {
    void this.start(maxBytes);
  }

  /** Returns what earlier calls have asked for. */
  take(): readonly TrafficEvent[] {
    void this.#fetch(false);
    return this.#events.splice(0);
  }

  flush(): Promise<void> {
    return this.#fetch(true);
  }

  #fetch(checksRoutes: boolean): Promise<void> {
    return this.#agent.ask({ kind: 'take-traffic', checksRoutes }).then(
      (reply) => this.#add(reply),
      (error: unknown) => this.#fail(error),
    );
  }

  #add({ events, bytes }: ReplyTo<'take-traffic'>): void {
    const sent = Buffer.from(bytes, 'base64');
    let at = 0;
    for (const event of events) {
      if ('time' in event) Object.assign(event, { time: event.time + this.#offsetNanos });
      if (event.kind !== 'send') {
        this.#events.push(event);
        continue;
      }
      const { time, stream, size } = event;
      this.#events.push({ kind: 'send', time, stream, bytes: sent.subarray(at, at + size) });
      at += size;
    }
  }

  #fail(error: unknown): void {
    this.#events.push({ kind: 'gap', reason: errorText(error) });
  }
}
