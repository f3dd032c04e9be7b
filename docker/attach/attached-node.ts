// A node in a container that Faultline did not start. Faults kill, pause and throttle its processes from outside, and the
// engine's restart policy still applies. Each change is written to the ledger first.

import type {
  Address,
  Node,
  NodeClock,
  NodeName,
  PortName,
  ProcessState,
  Signal,
} from '../../harness/core/environment.ts';
import { eventually } from '../../harness/core/process/os-process.ts';
import { parseState } from '../../harness/core/process/process-states.ts';
import { RunningNode, type RunningNodeParts, stateAfter } from '../../harness/core/process/running-node.ts';
import type { NetNode } from '../../harness/network/links/net-node.ts';
import type { Engine } from '../engine/engine.ts';
import { freezeContainer } from '../engine/freeze-container.ts';
import type { ClientRoute } from './client-route.ts';
import type { JoinedHelper } from './joined-helper.ts';
import { addressesOn, refuseEnds, refusePauses, type Target, targetOf } from './target.ts';
import { startTarget, type TargetChange, thawTarget } from './target-changes.ts';
import type { TargetClock } from './target-clock.ts';

export interface AttachedNodeParts extends RunningNodeParts {
  readonly engine: Engine;
  readonly target: Target;
  readonly helper: JoinedHelper;
  /** The network that all nodes share. */
  readonly network: string;
  /** Writes a change to the ledger before it is made. Returns the function that settles the entry. */
  readonly record: (change: TargetChange, target: Target) => Promise<() => Promise<void>>;
  /** Absent if the run has no clock faults. */
  readonly clock?: TargetClock;
  /** Reapplies the rules for the node's links. */
  readonly reapply: (node: NodeName) => Promise<void>;
}

const limitsMs: Readonly<Record<Signal, number>> = {
  SIGKILL: 10_000,
  SIGTERM: 10_000,
  SIGINT: 20_000,
  SIGSTOP: 5_000,
  SIGCONT: 5_000,
};
const startTimeoutMs = 60_000;
const endReportMs = 2_000;

export class AttachedNode extends RunningNode implements Node, NetNode {
  readonly #parts: AttachedNodeParts;
  #target: Target;
  #route: ClientRoute | undefined;
  #isOff = false;
  /** The number of times that the container has exited. */
  #ends = 0;
  #isFrozen = false;
  #isReleased = false;
  /** Resolves when the helper has joined the container's current network namespace. */
  #joining: Promise<void> = Promise.resolve();
  /** For each change, the function that settles its ledger entry. */
  readonly #changes = new Map<TargetChange, () => Promise<void>>();

  constructor(parts: AttachedNodeParts) {
    super(parts.target.node, parts);
    this.#parts = parts;
    this.#target = parts.target;
  }

  get target(): Target {
    return this.#target;
  }

  /** True from the container's exit until the run's rules are applied to its new network namespace. */
  get isOff(): boolean {
    return this.#isOff;
  }

  get helper(): JoinedHelper {
    return this.#parts.helper;
  }

  /** The addresses can change when the container restarts. */
  get addresses(): NetNode['addresses'] {
    return addressesOn(this.#target, this.#parts.network);
  }

  get restartsItself(): boolean {
    return this.#target.restartPolicy !== undefined;
  }

  endpoint(port: PortName): Address {
    if (this.#route === undefined) throw this.error('this environment was brought up without clients');
    return this.#route(this.#target, this.#parts.portNumber(port));
  }

  useRoute(route: ClientRoute): void {
    this.#route = route;
  }

  /** Starts the container with its own command. */
  async start(): Promise<void> {
    await startTarget(this.#parts.engine, this.#target);
    if (!(await eventually(() => !this.#isOff, startTimeoutMs)))
      throw this.error(`its container did not start within ${startTimeoutMs / 1000} s`);
  }

  async signal(signal: Signal): Promise<void> {
    if (this.#isOff) throw this.error(`cannot send ${signal}: its process is not running`);
    if (this.#isFrozen) await this.freezer.thaw();
    const isEnd = stateAfter[signal] === 'dead';
    if (isEnd) await this.#prepareKill();
    if (signal === 'SIGSTOP') refusePauses([this.#target]);
    const { ends } = this;
    if (signal === 'SIGTERM' && (await this.#stop())) return;
    const sent = signal === 'SIGTERM' ? 'SIGKILL' : signal;
    await this.#parts.helper.ask({ kind: 'signal', signal: sent }).catch(async (error: unknown) => {
      // The signal may have failed because the container had just exited.
      if (!isEnd || !(await eventually(() => this.#ends > ends, endReportMs))) throw error;
    });
    const isDone = async () =>
      isEnd ? this.#ends > ends : (await this.state()) === stateAfter[signal] || this.#ends > ends;
    if (await eventually(isDone, limitsMs[sent])) return;
    this.endIsExpected = false;
    throw this.error(
      `${sent} was sent, but ${limitsMs[sent] / 1000} s later its process is ${await this.state()}`,
    );
  }

  async state(): Promise<ProcessState> {
    await this.#joining;
    if (this.#isOff) return 'dead';
    if (this.#isFrozen) return 'paused';
    return parseState((await this.#parts.helper.ask({ kind: 'processes' })).states);
  }

  pid(): number | undefined {
    return this.#isOff ? undefined : this.#target.pid;
  }

  /** Unlike after a kill, the container stays down until it is powered on. */
  readonly power = {
    keepsUnsyncedData: true as const,
    off: async () => {
      await this.#prepareKill();
      const { ends } = this;
      await this.#parts.engine.attempt(`kill the container ${this.#target.container}`, (docker) =>
        docker.getContainer(this.#target.id).kill(),
      );
      if (!(await eventually(() => this.#ends > ends, limitsMs.SIGKILL)))
        throw this.error('its container is still running after being killed');
    },
    on: () => this.start(),
  };

  readonly freezer = {
    freeze: async () => {
      refusePauses([this.#target]);
      await this.#record('frozen');
      await freezeContainer(this.#parts.engine, this.#target.id, this.#target.container);
      this.#isFrozen = true;
    },
    thaw: async () => {
      await thawTarget(this.#parts.engine, this.#target);
      this.#isFrozen = false;
      await this.#settle('frozen');
      if (!this.#isOff && (await this.state()) === 'paused') await this.signal('SIGCONT');
    },
  };

  readonly cpu = {
    limit: async (share: number | undefined) => {
      const { ends } = this;
      const { periodUs } = this.#target.quota ?? { periodUs: 100_000 };
      const quotaUs = share === undefined ? null : Math.max(1_000, Math.round(share * periodUs));
      const hasNoLimit = () => share === undefined && (this.#isOff || this.#ends > ends);
      if (hasNoLimit()) return { share: null };
      const read = await this.#parts.helper
        .ask({ kind: 'limit-cpu', quotaUs })
        .catch(async (error: unknown) => {
          // The limit disappears when the container exits, and the engine reports the exit slightly later.
          if (await eventually(hasNoLimit, endReportMs)) return undefined;
          throw error;
        });
      if (read === undefined) return { share: null };
      const isItsOwn = read.quotaUs === (this.#target.quota?.quotaUs ?? -1);
      return { share: isItsOwn ? null : read.quotaUs / read.periodUs };
    },
  };

  get clock(): NodeClock | undefined {
    return this.#parts.clock;
  }

  get ends(): number {
    return this.#ends;
  }

  /** Called when the engine reports that the container has exited. */
  onExit(code: number, lastWords: () => Promise<string | undefined>): void {
    this.#isOff = true;
    this.#ends++;
    if (this.#isReleased) return;
    void this.ended(code, this.#target.restartPolicy, lastWords);
  }

  /** Called when the engine reports that the container has started, whether or not this run started it. */
  async onStart(): Promise<void> {
    if (this.#isReleased) return;
    const joined = this.#joining.then(() => this.#join());
    this.#joining = joined.catch(() => undefined);
    await joined;
  }

  /** Stops tracking exits and starts, because the run is over. */
  release(): void {
    this.#isReleased = true;
    this.#parts.helper.leave();
  }

  async #join(): Promise<void> {
    const { engine, helper, reapply, clock } = this.#parts;
    const { id, container } = this.#target;
    const { ends } = this;
    const facts = await engine.attempt(`inspect the container ${container}`, (docker) =>
      docker.getContainer(id).inspect(),
    );
    // It has already exited again. The next start will be reported too.
    if (!facts.State.Running) return;
    try {
      this.#target = targetOf(this.name, facts);
      await helper.rejoin(this.#target);
      await clock?.prepare();
    } catch (error) {
      if (this.#ends > ends) return;
      throw error;
    }
    this.#isOff = false;
    await reapply(this.name);
    await this.#settle('ended');
  }

  /** Sends the container's stop signal. False if its process is still running when `docker stop` would kill it. */
  async #stop(): Promise<boolean> {
    const { stopSignal, stopTimeoutMs } = this.#target;
    const { ends } = this;
    await this.#parts.helper.ask({ kind: 'signal', signal: stopSignal });
    if (await eventually(() => this.#ends > ends, stopTimeoutMs)) return true;
    this.#parts.note(
      `${this.name} did not exit within ${stopTimeoutMs / 1000} s of its stop signal ${stopSignal}, so it is being killed, as "docker stop" would do`,
    );
    return false;
  }

  async #prepareKill(): Promise<void> {
    refuseEnds([this.#parts.target]);
    await this.#record('ended');
    this.endIsExpected = true;
  }

  async #record(change: TargetChange): Promise<void> {
    if (!this.#changes.has(change)) this.#changes.set(change, await this.#parts.record(change, this.#target));
  }

  async #settle(change: TargetChange): Promise<void> {
    const settle = this.#changes.get(change);
    this.#changes.delete(change);
    await settle?.();
  }
}
