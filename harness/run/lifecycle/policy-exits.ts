// Decides whether the exit of a node with a restart policy is part of the system's design, or a crash.

import type { FaultBandLike } from '../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import { plural } from '../../../checkers/plural.ts';
import type { Link, NodeName, UnexpectedExit } from '../../core/environment.ts';
import { groupBy } from '../../core/group-by.ts';
import { linkName } from '../../core/links.ts';
import { isOrdinaryExit } from '../../core/process/ordinary-exit.ts';
import { errorLine } from '../../core/process/process-log.ts';
import { type Clock, nanosPerMs } from '../../core/time/clock.ts';
import type { FaultContext } from '../nemesis/fault-context.ts';
import { isWait } from '../nemesis/waits.ts';
import { disruptions, usedNodes } from './exit-causes.ts';
import { healthOf } from './node-health.ts';
import { countedExits } from './restart-count.ts';

/** A node may notice a fault this long after the service that it uses is back. */
const graceNanos = 5_000 * nanosPerMs;
/** As in Docker, a restart has succeeded once the node has been up this long. */
const stableNanos = 10_000 * nanosPerMs;
const brokenConnection =
  /ECONNRESET|EPIPE|ETIMEDOUT|broken pipe|connection (?:reset|closed|lost|terminated|timed out)|(?:lost|closed) (?:the )?connection/i;

export interface PolicyRun extends Pick<FaultContext, 'environment' | 'system' | 'timer'> {
  readonly bands: readonly FaultBandLike[];
  /** The clock of the history. */
  readonly clock: Clock;
  readonly history: () => History;
  readonly crashes: () => readonly UnexpectedExit[];
  readonly signal: AbortSignal;
  readonly warn: (text: string) => void;
  readonly restart: (node: NodeName) => void;
  /** The node has already been restarted. */
  readonly onCrash: (exit: UnexpectedExit) => void;
}

type TimedExit = UnexpectedExit & { readonly time: number };

export class PolicyExits {
  readonly #run: PolicyRun;
  readonly #traffic = new Map<string, Link>();
  /** Exits wait here while a fault is being injected or healed, because the history shows its targets only afterwards. */
  readonly #undecided: TimedExit[] = [];
  readonly #excused: (TimedExit & { readonly cause: string })[] = [];
  /** These are retries if the node completes, and crashes if it does not. */
  readonly #failedJobs: TimedExit[] = [];
  readonly #exitTimes = new Map<NodeName, readonly number[]>();
  readonly #lastSeenDown = new Map<NodeName, number>();
  /** The nodes whose latest exit was a crash. */
  readonly #crashed = new Set<NodeName>();
  #isFaultChanging = false;
  #decisions: Promise<void> = Promise.resolve();

  constructor(run: PolicyRun) {
    this.#run = run;
  }

  /** Must receive every event of the history, after it has been recorded. */
  observe({ process, type, f }: Op): void {
    if (process !== 'nemesis') return;
    for (const link of this.#run.environment.net.linksInUse?.() ?? [])
      this.#traffic.set(linkName(link), link);
    this.#isFaultChanging = type === 'invoke' && !isWait(f);
    if (!this.#isFaultChanging) this.#decideAll();
  }

  /** Restarts the node, and decides later. Returns false for an exit that is a crash in any case. */
  handle(exit: UnexpectedExit): boolean {
    const { system, clock, restart, warn } = this.#run;
    if (system.restartsAfter?.(exit) !== true || !isOrdinaryExit(exit)) return false;
    if (this.#crashed.has(exit.node) && this.hasExitedRecently(exit.node)) return false;
    this.#crashed.delete(exit.node);
    const times = [...(this.#exitTimes.get(exit.node) ?? []), clock.now()];
    this.#exitTimes.set(exit.node, times);
    const limit = system.maxRestarts?.(exit.node) ?? Infinity;
    if (countedExits(times.map((time) => time / nanosPerMs)) > limit) {
      this.#crashed.add(exit.node);
      warn(`node ${exit.node} has used up its restart policy, which allows ${plural(limit, 'restart')}`);
      return false;
    }
    this.#undecided.push({ ...exit, time: clock.now() });
    restart(exit.node);
    if (!this.#isFaultChanging) this.#decideAll();
    return true;
  }

  /** A node in a crash loop can look healthy between two exits. */
  hasExitedRecently(node: NodeName): boolean {
    const { system, clock } = this.#run;
    const exitedAt = this.#exitTimes.get(node)?.at(-1) ?? -Infinity;
    return system.hasCompleted?.(node) !== true && clock.now() - exitedAt < stableNanos;
  }

  /** Decides what is left, and returns a note for each node whose exits were no crashes. */
  async finish(): Promise<readonly string[]> {
    const { system, signal, onCrash } = this.#run;
    this.#decideAll();
    await this.#decisions;
    for (const exit of this.#failedJobs) {
      if (system.hasCompleted?.(exit.node) === true)
        this.#excused.push({ ...exit, cause: 'before it completed' });
      else if (!signal.aborted) onCrash(exit);
    }
    return [...groupBy(this.#excused, ({ node }) => node)].map(([node, exits]) => {
      const causes = [...new Set(exits.map(({ cause }) => cause))].join(' and ');
      const reason = errorLine(exits[0]?.lastWords ?? '');
      const times = exits.length === 1 ? 'once' : plural(exits.length, 'time');
      return `node ${node} exited ${times} ${causes}, and its restart policy started it again${reason === '' ? '' : `: ${reason}`}`;
    });
  }

  #decideAll(): void {
    for (const exit of this.#undecided.splice(0))
      this.#decisions = this.#decisions.then(() => this.#decide(exit));
  }

  async #decide(exit: TimedExit): Promise<void> {
    const { system, onCrash } = this.#run;
    const fault = await this.#faultBehind(exit);
    if (fault !== undefined) this.#excused.push({ ...exit, cause: `after ${fault}` });
    else if (system.mayComplete?.(exit.node) === true) this.#failedJobs.push(exit);
    else {
      this.#crashed.add(exit.node);
      onCrash(exit);
    }
  }

  /** Such as `kill on db`. */
  async #faultBehind({ node: user, time, lastWords }: TimedExit): Promise<string | undefined> {
    const { environment, system, bands, history, crashes, clock, signal } = this.#run;
    const used = usedNodes(system, user, [...this.#traffic.values()]);
    // The crash of a used node is reported by itself, and may be accepted.
    const crashed = crashes()
      .filter(({ node }) => used.includes(node))
      .map(({ node, time: at = 0 }) => ({ fault: 'a crash', node, from: at, to: at }));
    const earlier = [...disruptions(history(), bands, user, used), ...crashed].filter(
      ({ from }) => from <= time,
    );
    const isActive = earlier.some(({ to }) => to === Infinity);
    // A database may replay its log for much longer than the grace period.
    const healed = environment.nodes.filter(
      ({ name }) => name !== user && earlier.some(({ node }) => node === name),
    );
    for (const node of isActive ? [] : healed)
      if (!(await healthOf(node, this.#run, signal)).isHealthy)
        this.#lastSeenDown.set(node.name, clock.now());
    const recent = earlier.findLast(
      ({ node, to }) => time <= Math.max(to, this.#lastSeenDown.get(node) ?? 0) + graceNanos,
    );
    // An idle connection fails only when it is next used, however long after the fault. That explains one exit.
    const previousExit = this.#excused.findLast(({ node }) => node === user)?.time ?? -Infinity;
    const unnoticed = earlier.findLast(
      ({ fault, from }) =>
        from > previousExit && (fault === 'power' || brokenConnection.test(errorLine(lastWords))),
    );
    const cause = recent ?? unnoticed;
    return cause && `${cause.fault} on ${cause.node}`;
  }
}
