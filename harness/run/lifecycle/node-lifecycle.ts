// Looks after the nodes while operations run: restarts those that exit, and checks at the end that all are back.

import { awaitLeaderCall } from '../../../checkers/faults/unrecovered-nodes.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import type { Node } from '../../core/environment.ts';
import { hasRestartPolicy } from '../../core/system-roles.ts';
import type { Clock } from '../../core/time/clock.ts';
import type { FaultContext } from '../nemesis/fault-context.ts';
import type { Nemesis } from '../nemesis/nemesis.ts';
import { type Supervisor, superviseNodes } from '../nemesis/process/restart-crashed.ts';
import { faultNeeds } from '../nemesis/registry.ts';
import type { RunState } from '../run-state.ts';
import type { TestPlan } from '../test-plan.ts';
import { awaitReturns } from './await-returns.ts';
import { disruptions, usedNodes } from './exit-causes.ts';
import { NodeService } from './node-service.ts';
import { PolicyExits } from './policy-exits.ts';

interface Run {
  readonly plan: TestPlan;
  readonly state: RunState;
  readonly context: FaultContext;
  /** Unlike the context's nodes, these include completed jobs. */
  readonly nodes: readonly Node[];
  /** The clock of the history. */
  readonly clock: Clock;
}

export class NodeLifecycle {
  /** Replaces the run's nemesis. */
  readonly nemesis: Nemesis;
  readonly #run: Run;
  readonly #supervisor: Supervisor | undefined;
  readonly #exits: PolicyExits | undefined;
  readonly #service: NodeService;
  readonly #completedAt = new Map<string, number>();
  #healedAt: number | undefined;

  constructor(run: Run, faults: Nemesis) {
    const { plan, state, context, nodes, clock } = run;
    this.#run = run;
    this.#service = new NodeService(plan, context.timer);
    state.onPresumedJob = (node) => void this.#completedAt.set(node, clock.now());
    this.nemesis = observingFirst(faults, context);
    const hasPolicies = nodes.some(({ name }) => hasRestartPolicy(plan.system, name));
    const mayFillDisk = plan.faults.some((fault) => faultNeeds(fault).includes('disk-full'));
    if (!hasPolicies && !mayFillDisk && (plan.continueAfter ?? plan.system.compose) === undefined) return;
    const supervisor = superviseNodes(context, this.nemesis);
    this.#supervisor = supervisor;
    this.nemesis = supervisor.nemesis;
    state.restartNode = (node) => supervisor.restart(node);
    state.ending.addEventListener('abort', () => void supervisor.stop());
    if (!hasPolicies) return;
    const exits = new PolicyExits({
      ...context,
      bands: plan.summary.faults,
      clock,
      history: () => state.history(),
      crashes: () => state.findings,
      signal: state.ending,
      warn: (text) => state.warn(text),
      restart: (node) => supervisor.restartByPolicy(node),
      onCrash: (exit) => state.unexpectedExit(exit, { isRestarted: true }),
    });
    this.#exits = exits;
    state.applyRestartPolicy = (exit) => exits.handle(exit);
  }

  /** Must receive every event of the history, after it has been recorded. */
  observe(op: Op): void {
    if (op.f === awaitLeaderCall && op.type === 'invoke') {
      this.#healedAt = this.#run.context.timer.now();
      this.#service.markHealed();
    }
    if (this.#run.plan.returns !== undefined) this.#service.observe(op);
    this.#exits?.observe(op);
  }

  /** A run that was cut short records nothing. */
  async #awaitReturns(): Promise<void> {
    const { plan, state, context, nodes } = this.#run;
    const isCutShort = () => state.ending.aborted || state.problems.length > 0;
    if (plan.returns === undefined || isCutShort()) return;
    const cluster = {
      ...context,
      nodes,
      healedAt: this.#healedAt ?? context.timer.now(),
      findOutage: (node: Node, signal: AbortSignal) => this.#service.findOutage(node, signal),
      faultAtCompletion: (node: string) => this.#faultAtCompletion(node),
      isLost: (node: string) => state.lostNodes.has(node),
      hasExitedRecently: (node: string) => this.#exits?.hasExitedRecently(node) === true,
    };
    const returns = await awaitReturns(plan.returns, cluster, state.ending);
    if (!isCutShort()) state.seen.nodeReturns = returns;
  }

  #faultAtCompletion(node: string): string | undefined {
    const { plan, state, context } = this.#run;
    const time = this.#completedAt.get(node);
    if (time === undefined) return undefined;
    const used = usedNodes(plan.system, node, context.environment.net.linksInUse?.() ?? []);
    const active = disruptions(state.history(), plan.summary.faults, node, used).find(
      ({ from, to }) => from <= time && time <= to,
    );
    return active && `${active.fault} on ${active.node}`;
  }

  /** Call this once all faults are healed. */
  async finish(): Promise<void> {
    const { state } = this.#run;
    await this.#awaitReturns();
    await this.#supervisor?.stop();
    state.applyRestartPolicy = undefined;
    for (const note of (await this.#exits?.finish()) ?? []) state.warn(note);
  }
}

/** Lets the system look at its nodes as late as possible before the first fault. */
function observingFirst(nemesis: Nemesis, { system }: FaultContext): Nemesis {
  if (system.observeHealthy === undefined) return nemesis;
  let observed: Promise<void> | undefined;
  return {
    ...nemesis,
    async invoke(call, signal) {
      if (call.f !== 'phase') await (observed ??= system.observeHealthy?.());
      return nemesis.invoke(call, signal);
    },
  };
}
