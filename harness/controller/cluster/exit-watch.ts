// Records every exit that no fault brought about, and acts on it: restarts the node, or ends the run. The table of excuses decides
// whether an exit is a crash, here as in the final check.

import { crashSite, exceptionOf } from '../../core/crash-logs/crash-site.ts';
import { crashedText } from '../../core/crash-logs/crashed-text.ts';
import { hadMemoryFault, hasGivenUp, isPlainStop, reasonOf } from '../../core/crash-logs/exit-kind.ts';
import { registerFrame } from '../../core/crash-logs/register-frames.ts';
import type { Node, NodeName, UnexpectedExit } from '../../core/environment.ts';
import type { RunningVersion } from '../../core/system.ts';
import { systemOfNode } from '../../core/system-roles.ts';
import { type Clock, nanosPerMs } from '../../core/time/clock.ts';
import { realTime } from '../../core/time/run-time.ts';
import type { ExitCondition, RecordedExit } from '../../facts/recorded-facts.ts';
import type { Supervisor } from '../../nemesis/process/restart-crashed.ts';
import { excuseExit, isCompletion, isRecycling, nodesOf, outagesBefore } from '../../verdict/live.ts';
import { isKnownViolation } from '../../verdict/names.ts';
import type { RunState } from '../state/run-state.ts';
import type { TestPlan } from '../state/test-plan.ts';
import { countedExits, firstRestartDelayMs, stableMs } from './restart-count.ts';
import { neverServed, startError } from './start-errors.ts';

const maxStartupRestarts = 8;
/** The longest delay of a restart, and a second of work. */
const minRecyclingMs = 3_000;

/** The cluster while operations run. */
export interface Operating {
  /** The clock of the history. */
  readonly clock: Clock;
  /** Absent if nothing can restart a node in this run. */
  readonly supervisor: Supervisor | undefined;
  readonly conditionsOf: (node: NodeName) => readonly ExitCondition[];
  readonly usedBy: (node: NodeName) => readonly NodeName[];
  /** Waits for the fault call in progress, whose targets the history shows only afterwards. */
  readonly awaitFaultCall: () => Promise<void> | undefined;
  readonly isHealthy: (node: Node) => Promise<boolean>;
}

export class ExitWatch {
  /** Set once the environment is up. */
  nodes: readonly Node[] = [];
  /** The nodes that have not served yet. */
  readonly starting: Set<NodeName>;
  /** The nodes whose latest crash is a new violation, or has left them down. */
  readonly lostNodes = new Set<NodeName>();
  /** A node has crashed in a way that the run does not continue after. */
  hasNewCrash = false;
  readonly #plan: TestPlan;
  readonly #state: RunState;
  /** The nodes whose latest exit was a crash. */
  readonly #crashed = new Set<NodeName>();
  #operating: Operating | undefined;
  /** The history's clock, which outlasts the operations. */
  #clock: Clock | undefined;
  #hasOperated = false;
  #decisions: Promise<void> = Promise.resolve();

  constructor(plan: TestPlan, state: RunState) {
    this.#plan = plan;
    this.#state = state;
    this.starting = new Set(plan.summary.nodes);
  }

  beginOperations(operating: Operating): void {
    this.#operating = operating;
    this.#clock = operating.clock;
  }

  async endOperations(): Promise<void> {
    await this.#decisions;
    this.#operating = undefined;
    this.#hasOperated = true;
  }

  /** Whether the node's latest exit was a crash. */
  hasCrashed(node: NodeName): boolean {
    return this.#crashed.has(node);
  }

  /** How often the node has exited in the last `withinMs`, other than to be recycled after it had stayed up. */
  recentExits(node: NodeName, withinMs: number): number {
    const since = (this.#operating?.clock.now() ?? Infinity) - withinMs * nanosPerMs;
    const exits = this.#state.exits.filter((exit) => exit.node === node);
    return exits.filter((exit, i) => {
      const { at = -Infinity } = exit;
      const hasStayedUp = at - (exits[i - 1]?.at ?? -Infinity) > minRecyclingMs * nanosPerMs;
      return at > since && !(isRecycling(exit) && hasStayedUp);
    }).length;
  }

  onExit(seen: UnexpectedExit): void {
    // It was told to stop, and did.
    if (seen.isRequested === true && isPlainStop(seen)) return;
    if (seen.child !== undefined) return this.#onChildCrash(seen, seen.child.delayMs);
    const exit = this.#withFacts(seen);
    const node = this.nodes.find(({ name }) => name === exit.node);
    const isExplained = exit.conditions !== undefined || exit.isRequested === true;
    const error = isExplained ? undefined : startError(exit, this.#plan.system.ports, node);
    if (error !== undefined)
      return exit.stage === 'startup' ? this.#state.abort(error) : this.#state.endFor(error);
    const isLooping = this.#crashed.has(exit.node) && this.recentExits(exit.node, stableMs) > 0;
    this.#state.exits.push(exit);
    if (isCompletion(exit)) this.#plan.system.markCompleted(exit.node);
    if (exit.stage === 'startup') this.#onStartupExit(exit, node);
    else this.#onLaterExit(exit, isLooping);
  }

  /** The node lives on, so there is nothing to restart. */
  #onChildCrash(exit: UnexpectedExit, delayMs: number): void {
    const time = (this.#clock?.now() ?? -1) - delayMs * nanosPerMs;
    this.#state.exits.push({
      ...exit,
      ...this.#versionOf(exit.node),
      ...(time < 0 ? { stage: 'startup' } : { stage: 'operations', time }),
    });
  }

  #versionOf(name: NodeName): RunningVersion | undefined {
    const node = this.nodes.find((each) => each.name === name);
    // Other tooling decides what a running cluster runs.
    if (node === undefined || this.#plan.environment.attached !== undefined) return undefined;
    const role = systemOfNode(this.#plan.system, name);
    return role.startedVersion?.(node) ?? (role.releases && { version: role.releases.of(node) });
  }

  #withFacts(exit: UnexpectedExit): RecordedExit {
    const { node } = exit;
    const { system } = this.#plan;
    const { lastOpTime } = this.#state;
    const operating = this.#operating;
    const stage = this.starting.has(node) ? 'startup' : this.#hasOperated ? 'shutdown' : 'operations';
    const conditions = operating?.conditionsOf(node) ?? [];
    const uses = operating?.usedBy(node) ?? [];
    const downServices = uses.filter((each) => operating?.conditionsOf(each).includes('removed'));
    const isUnplanned = exit.isRequested !== true;
    return {
      ...exit,
      ...this.#versionOf(node),
      stage,
      ...(system.listsOutage(reasonOf(exit)) && { hasListedOutage: true }),
      ...(lastOpTime !== undefined && { time: lastOpTime }),
      ...(operating && { at: operating.clock.now(), uses }),
      ...(downServices.length > 0 && { downServices }),
      ...(conditions.length > 0 && { conditions }),
      ...(isUnplanned && system.mayComplete(node) && { mayBeJob: true }),
      ...(isUnplanned && this.#isSupervised(exit, stage) && { isSupervised: true }),
    };
  }

  /** Whether the node's restart policy applies to this exit, and is not used up. */
  #isSupervised(exit: UnexpectedExit, stage: RecordedExit['stage']): boolean {
    const { system } = this.#plan;
    if (!system.restartsAfter(exit)) return false;
    const earlier = this.#state.exits.filter((each) => each.node === exit.node && each.stage === stage);
    if (stage === 'startup') return earlier.length < maxStartupRestarts;
    const times = [...earlier.map(({ at = 0 }) => at), this.#operating?.clock.now() ?? 0];
    const limit = system.maxRestarts(exit.node) ?? Infinity;
    if (countedExits(times.map((time) => time / nanosPerMs)) <= limit) return true;
    if (!this.#crashed.has(exit.node))
      this.#state.warn(`node ${exit.node} has used up the restarts that its policy allows: ${limit}`);
    return false;
  }

  #onStartupExit(exit: RecordedExit, node: Node | undefined): void {
    const { observer, exits } = this.#state;
    if (isCompletion(exit)) return observer.note?.(`${exit.node} has completed`);
    if (this.#isCrash(exit)) {
      this.#onCrash(exit, false);
      const { system, stopOnCrash } = this.#plan;
      const hasDied =
        exit.isSupervised !== true && systemOfNode(system, exit.node).hasServed?.(exit.node) === true;
      // The built-in register prints a stack only for a bug, and has no start command that could be wrong.
      const isRegisterBug = system.isBuiltIn && registerFrame(exceptionOf(exit)) !== undefined;
      // A campaign passes --stop-on-crash for a store that has served in another run.
      if (hasDied || isRegisterBug || hadMemoryFault(exit) || (stopOnCrash === true && exit.code !== 0))
        return this.#state.end.forCrash();
    }
    if (exit.isSupervised !== true || node === undefined)
      return this.#state.abort(neverServed(exit, node?.logFiles[0]));
    observer.note?.(`restarting ${exit.node}`);
    const restarts = exits.filter((each) => each.node === exit.node).length - 1;
    // It fails if the run has ended meanwhile. Otherwise the wait for the node reports that it is not ready.
    void (node.time ?? realTime)
      .sleep(firstRestartDelayMs * 2 ** restarts)
      .then(() => this.#plan.system.start(node, this.nodes))
      .catch(() => undefined);
  }

  #onLaterExit(exit: RecordedExit, isLooping: boolean): void {
    const operating = this.#operating;
    const givesUp = hasGivenUp(exit);
    const isRestarted = exit.isSupervised === true && givesUp && !isLooping;
    if (isRestarted) operating?.supervisor?.restartByPolicy(exit.node);
    const decide = (decided: RecordedExit): void => {
      if (this.#isCrash(decided)) return this.#onCrash(decided, isRestarted);
      this.#crashed.delete(exit.node);
      // A process that stops after its disk was healed has no heal left to start it.
      const isLeftDown = exit.conditions === undefined && (exit.failedDiskCalls?.ofProcess ?? 0) > 0;
      if (!isRestarted && exit.isRequested !== true && (exit.isSupervised === true || isLeftDown))
        operating?.supervisor?.restartByPolicy(exit.node);
    };
    const dependsOnOthers =
      givesUp && (exit.isSupervised === true || exit.conditions?.includes('joining') === true);
    if (operating === undefined || !dependsOnOthers) return decide(exit);
    this.#decisions = this.#decisions.then(async () => decide(await this.#withDownServices(exit, operating)));
  }

  /** Looks at the services whose faults have been healed, since a database may replay its log for a long time afterwards. */
  async #withDownServices(exit: RecordedExit, operating: Operating): Promise<RecordedExit> {
    await operating.awaitFaultCall();
    const outages = outagesBefore(exit, this.#state.judgedSoFar());
    if (outages.some(({ to }) => to === Infinity)) return exit;
    const downServices = [...(exit.downServices ?? [])];
    for (const node of this.nodes)
      if (
        node.name !== exit.node &&
        outages.some((each) => each.node === node.name) &&
        !(await operating.isHealthy(node))
      )
        downServices.push(node.name);
    const { exits } = this.#state;
    return downServices.length === 0 ? exit : (exits[exits.indexOf(exit)] = { ...exit, downServices });
  }

  /** A burst of calls can bring on a known crash soon after a restart that was a success. */
  #hasServedSinceLastExit(node: NodeName): boolean {
    const { at = Infinity } = this.#state.exits.filter((exit) => exit.node === node).at(-2) ?? {};
    const history = this.#state.history();
    for (let index = history.length - 1; index >= 0 && history.time(index) > at; index--)
      if (
        history.type(index) === 'ok' &&
        history.node(index) === node &&
        history.time(history.partner(index)) > at
      )
        return true;
    return false;
  }

  #isCrash(exit: RecordedExit): boolean {
    return excuseExit(exit, this.#state.judgedSoFar()) === undefined;
  }

  #onCrash(exit: RecordedExit, isRestarted: boolean): void {
    const { node } = exit;
    this.#state.observer.note?.(`${node} ${crashedText(exit)} (${exit.signal ?? `exit code ${exit.code}`})`);
    const isKnown = this.#isKnownCrash(exit);
    this.hasNewCrash ||= !isKnown;
    this.#crashed.add(node);
    if (this.#operating === undefined) return;
    const { stopOnCrash, system } = this.#plan;
    // A restart policy keeps the run going, but the crash still counts.
    const goesOn = isKnown || (stopOnCrash !== true && system.restartsAfter(exit));
    // The heal starts a node that a fault has stopped.
    const isStartedByOthers = isRestarted || exit.isRequested === true || exit.restartedBy !== undefined;
    const hasServed = isKnown && this.#hasServedSinceLastExit(node);
    const isRestarting =
      goesOn && (isStartedByOthers || this.#operating.supervisor?.restart(node, hasServed) === true);
    if (isKnown && isRestarting) this.lostNodes.delete(node);
    else this.lostNodes.add(node);
    if (stopOnCrash === true && !isRestarting) this.#state.end.forCrash();
  }

  #isKnownCrash(exit: UnexpectedExit): boolean {
    const { continueAfter: known } = this.#plan;
    if (known === undefined) return false;
    const nodes = nodesOf(this.#state.history(), { exits: this.#state.crashes });
    return isKnownViolation(known, 'crashes', crashSite(exit, nodes));
  }
}
