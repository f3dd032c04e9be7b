// The request handling of one node, with a simulated Raft and clock.

import type { Input, Role } from '../raft/messages.ts';
import { type Found, RegisterMap } from '../state-machine/register.ts';
import type { Timer } from './host.ts';
import type { PeerFrame } from './peers/peer-frame.ts';
import { realHost } from './real-host/real-host.ts';
import { Requests } from './requests.ts';
import { correctServerRules } from './server-rules.ts';

export class RequestsWorld {
  role: Role = 'follower';
  leader: string | null = null;
  isConnected = true;
  readonly applied = 0;
  readonly membership = { voters: ['n1', 'n2', 'n3'], learners: [], addresses: { n2: 'h:2' } };
  readonly inputs: Input[] = [];
  readonly sent: { readonly to: string; readonly frame: PeerFrame }[] = [];
  readonly register = new RegisterMap();
  readonly requests: Requests;
  #now = 0;
  readonly #timers = new Map<Timer, { readonly due: number; readonly action: () => void }>();

  constructor(serverRules = correctServerRules) {
    this.requests = new Requests({
      host: {
        ...realHost,
        clock: { now: () => this.#now, timer: (delayMs, action) => this.#timer(delayMs, action) },
        random: () => 0.5,
      },
      id: 'n1',
      replica: this,
      serverRules,
      leaderWaitMs: 300,
      send: (to, frame) => {
        if (this.isConnected) this.sent.push({ to, frame });
        return this.isConnected;
      },
    });
  }

  read(key: string): Found {
    return this.register.read(key);
  }

  submit(input: Input): void {
    this.inputs.push(input);
  }

  logTimeMs(): number {
    return this.#now;
  }

  follow(leader: string | null): void {
    this.role = leader === 'n1' ? 'leader' : 'follower';
    this.leader = leader;
    this.requests.onStepped();
  }

  pass(ms: number): void {
    this.#now += ms;
    for (const [timer, { due, action }] of this.#timers) {
      if (due > this.#now) continue;
      this.#timers.delete(timer);
      action();
    }
  }

  #timer(delayMs: number, action: () => void): Timer {
    const timer: Timer = { cancel: () => this.#timers.delete(timer) };
    this.#timers.set(timer, { due: this.#now + delayMs, action });
    return timer;
  }

  /** The id of the last forwarded request. */
  get forwardId(): string {
    const frame = this.sent.findLast((each) => each.frame.kind === 'forward')?.frame;
    return frame?.kind === 'forward' ? frame.id : 'none';
  }
}
