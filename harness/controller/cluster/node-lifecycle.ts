// Looks after the nodes while operations run: gives the exit watch its facts, and checks at the end that all nodes are back.

import { awaitLeaderCall, isWait } from '../../../checkers/faults/liveness.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import type { Link, NodeName } from '../../core/environment.ts';
import { linkName } from '../../core/links.ts';
import { healthOf } from '../../core/node-health.ts';
import { hasRestartPolicy, rolesOf } from '../../core/system-roles.ts';
import type { Clock } from '../../core/time/clock.ts';
import { type ExitCondition, exitConditions } from '../../facts/recorded-facts.ts';
import type { FaultContext } from '../../nemesis/fault-context.ts';
import type { Nemesis } from '../../nemesis/nemesis.ts';
import { type Supervisor, superviseNodes } from '../../nemesis/process/restart-crashed.ts';
import { faultNeeds } from '../../nemesis/registry.ts';
import { excuseOutage } from '../../verdict/live.ts';
import { awaitReturns } from './await-returns.ts';
import type { Cluster } from './cluster.ts';
import { usedNodes } from './used-nodes.ts';

interface Run extends Cluster {
  readonly context: FaultContext;
  /** The clock of the history. */
  readonly clock: Clock;
  /** How much longer than planned the system has to recover. */
  readonly extraMs: () => number;
}

export class NodeLifecycle {
  /** Replaces the run's nemesis. */
  readonly nemesis: Nemesis;
  readonly #run: Run;
  readonly #supervisor: Supervisor | undefined;
  readonly #traffic = new Map<string, Link>();
  /** Present while a fault is being injected or healed. */
  #faultCall: PromiseWithResolvers<void> | undefined;
  #healedAt: number | undefined;

  constructor(run: Run, faults: Nemesis) {
    const { plan, state, exits, context, clock } = run;
    this.#run = run;
    const observing = observingFirst(faults, context);
    const hasPolicies = exits.nodes.some(({ name }) => hasRestartPolicy(plan.system, name));
    const mayFillDisk = plan.faults.some((fault) => faultNeeds(fault).includes('disk-full'));
    const mayRestart =
      hasPolicies || mayFillDisk || (plan.continueAfter ?? plan.system.compose) !== undefined;
    const supervisor = mayRestart ? superviseNodes(context, observing) : undefined;
    this.#supervisor = supervisor;
    this.nemesis = supervisor?.nemesis ?? observing;
    state.end.signal.addEventListener('abort', () => void supervisor?.stop());
    exits.beginOperations({
      clock,
      supervisor,
      conditionsOf: (node) => this.#conditionsOf(node),
      usedBy: (node) => this.#usedBy(node),
      awaitFaultCall: () => this.#faultCall?.promise,
      isHealthy: async (node) => (await healthOf(node, context, state.end.signal)).isHealthy,
    });
  }

  /** Must receive every event of the history, after it has been recorded. */
  observe({ process, type, f }: Op): void {
    if (process !== 'nemesis') return;
    if (f === awaitLeaderCall && type === 'invoke') this.#healedAt = this.#run.context.timer.now();
    if (this.#run.plan.system.roles !== undefined)
      for (const link of this.#run.context.environment.net.linksInUse?.() ?? [])
        this.#traffic.set(linkName(link), link);
    this.#faultCall?.resolve();
    this.#faultCall = type === 'invoke' && !isWait(f) ? Promise.withResolvers() : undefined;
  }

  /** Whether waiting for the node is pointless, because it has crashed or need not come back. */
  isGone(node: NodeName): boolean {
    const { exits, state } = this.#run;
    const conditions = this.#conditionsOf(node);
    if (exits.lostNodes.has(node)) return true;
    return (
      conditions.length > 0 &&
      excuseOutage({ nodes: [node], conditions }, state.judgedSoFar())?.effect === 'valid'
    );
  }

  #conditionsOf(node: NodeName): readonly ExitCondition[] {
    return exitConditions.filter((condition) => this.#run.context.nodeStates.has(node, condition));
  }

  #usedBy(node: NodeName): readonly NodeName[] {
    const { plan, context } = this.#run;
    return usedNodes(node, {
      roles: rolesOf(plan.system, plan.summary.nodes),
      dependenciesOf: (user) => plan.system.dependenciesOf(user).map((used) => used.node),
      traffic: context.environment.net.linksInUse && [...this.#traffic.values()],
    });
  }

  /** Call this once all faults are healed. A run that was cut short records no returns. `afterReturns` runs while exits are still watched. */
  async finish(afterReturns: () => Promise<void>): Promise<void> {
    const { plan, state, exits, context, extraMs } = this.#run;
    const isCutShort = () => state.end.signal.aborted || state.problems.length > 0;
    this.#faultCall?.resolve();
    if (plan.returnTimeoutMs !== undefined && !isCutShort()) {
      const cluster = {
        ...context,
        nodes: exits.nodes,
        exits,
        healedAt: this.#healedAt ?? context.timer.now(),
        timeoutMs: plan.returnTimeoutMs + extraMs(),
        conditionsOf: (node: NodeName) => this.#conditionsOf(node),
        isGone: (node: NodeName) => this.isGone(node),
      };
      state.observer.onWaitFor?.('nodes to return');
      const returns = await awaitReturns(cluster, state.end.signal);
      if (!isCutShort()) {
        state.seen.nodeReturns = returns;
        await afterReturns();
      }
    }
    await this.#supervisor?.stop();
    await exits.endOperations();
    if (exits.lostNodes.size > 0) state.seen.crashedNodes = [...exits.lostNodes];
    if (plan.system.roles !== undefined)
      state.seen.usedNodes = Object.fromEntries(plan.summary.nodes.map((node) => [node, this.#usedBy(node)]));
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
