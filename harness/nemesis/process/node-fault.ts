// A fault that puts chosen nodes into a bad state and back: kill and start, pause and resume, fill a disk and free it.

import type { Node, NodeName } from '../../core/environment.ts';
import type { Random } from '../../core/random.ts';
import { rolesOf } from '../../core/system-roles.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { chooseNodes } from '../choose-nodes.ts';
import { callKey, type FaultContext, type FaultType, nodeNames, recordIntent } from '../fault-context.ts';
import { type Injection, injectionsOn, scheduled } from '../fault-schedule.ts';
import { hostInjections } from '../hosts.ts';
import type { Fault, FaultDescription, FaultOutcome } from '../nemesis.ts';
import { type Details, failed, skipped } from '../outcomes.ts';
import { dataLossRandom, spareMajorities } from '../roles/data-loss.ts';
import { withinRoleOf } from '../roles/role-context.ts';
import { parseForced, parseTargets, type TargetSpec } from '../targets.ts';
import { actOnNodes } from './act-on-nodes.ts';
import { Postponed } from './await-replication.ts';
import {
  joinHeals,
  namedProcessFault,
  type ProcessActions,
  parseProcessTarget,
} from './named-process-fault.ts';
import type { NodeAction } from './node-states.ts';

export interface NodeFault extends Omit<FaultDescription, 'band'> {
  readonly colour: string;
  readonly restoreOrder: number;
  /**
   * Whether the fault makes the nodes of this role lose replicated data. If so, every call picks from the same minority, unless it names
   * other targets.
   */
  readonly losesData?: (context: FaultContext) => boolean;
  /** How often each kind of target is chosen, if the usual mix does not suit the fault. */
  readonly weights?: { readonly [targets: string]: number };
  /** The call that injects the fault. It takes targets. */
  readonly inject: NodeCall;
  /** The call that heals the fault. It takes targets, and defaults to all nodes. */
  readonly heal: NodeCall;
  /** The actions on one of a node's processes. If absent, the fault hits all of them. */
  readonly perProcess?: ProcessActions;
}

export interface NodeCall {
  readonly action: NodeAction;
  /** The name of the call, if it differs from the action. */
  readonly f?: string;
  /** Throws Postponed if the action is not possible now. */
  readonly require?: (node: Node, context: FaultContext) => void;
  /** Throws if the effect was not seen. The result goes into the evidence of the node. */
  readonly act: (
    node: Node,
    context: FaultContext,
    signal: AbortSignal,
    random: Random,
  ) => Promise<Details | void>;
}

/** Favor leaders and small groups: violations occur while the rest of the cluster keeps running. */
const usualWeights = { primaries: 4, one: 2, minority: 2, 'minority-third': 1, majority: 1, all: 1 };
const quorumBreakingTargets: readonly unknown[] = ['majority', 'all'];
/** The majority keeps its data. */
const minorityWeights = { one: 2, minority: 1 };

export function nodeFault(fault: NodeFault): FaultType {
  const {
    colour,
    inject,
    heal,
    restoreOrder: _order,
    losesData: _loses,
    weights: _weights,
    perProcess,
    ...traits
  } = fault;
  if ((traits.targets === 'processes') !== (perProcess !== undefined))
    throw new TypeError(
      `the fault ${fault.name} must have perProcess if and only if its targets are processes`,
    );
  const band = {
    name: fault.name,
    from: [inject.f ?? inject.action],
    to: [heal.f ?? heal.action],
    colour,
  };
  const description = { ...traits, band };
  return { description, make: (context) => makeNodeFault(fault, description, context) };
}

function makeNodeFault(fault: NodeFault, description: FaultDescription, context: FaultContext): Fault {
  const { environment, timer } = context;
  const stream = context.stream.fork(`nemesis/${fault.name}`);
  const [injectName = '', healName = ''] = [...description.band.from, ...description.band.to];
  const roles = rolesOf(context.system, nodeNames(environment));
  const lossyRoles = roles.filter(({ nodes: [node = ''] }) => fault.losesData?.(withinRoleOf(context, node)));
  const losesData = lossyRoles.length === roles.length;
  const processFault = fault.perProcess && namedProcessFault(context, fault.perProcess);
  const injections = losesData
    ? injectionsOn(injectName, minorityWeights)
    : usualInjections(fault, context, injectName);
  const manner = duringChanges(fault, context, lossyRoles.length > 0);
  let invocations = 0;

  async function perform(
    f: string,
    spec: TargetSpec,
    signal: AbortSignal,
    { isLast = false, isForced = false } = {},
  ): Promise<FaultOutcome> {
    const { action, act, require } = f === injectName ? fault.inject : fault.heal;
    const startedAt = timer.now();
    const invocation = callKey(context, invocations++);
    const random = losesData ? dataLossRandom(context) : stream.fork('targets').fork(invocation).source();
    const isEligible = (name: NodeName) => losesData || context.nodeStates.allows(name, action);
    const chosen = await chooseNodes(context, spec, random, signal, isEligible);
    const mayHitMajority = f === injectName && roles.length > 1 && !Array.isArray(spec) && !isForced;
    const { nodes: targets, ...choice } = mayHitMajority
      ? spareMajorities(context, chosen, lossyRoles)
      : chosen;
    const refused = f === injectName ? await recordIntent(context, { f, targets }) : undefined;
    if (refused !== undefined) return refused;
    if (f === injectName && lossyRoles.length > 0)
      for (const target of targets) context.nodeStates.set(target, 'unprotected', isForced);
    const draws = stream.fork('how').fork(invocation);
    const { seen, nothingLeft, ...outcome } = await actOnNodes(
      context,
      environment.nodes.filter((node) => targets.includes(node.name)),
      {
        action,
        act: (node, timeoutSignal) => act(node, context, timeoutSignal, draws.fork(node.name).source()),
        isLast,
        require: (node) =>
          Array.isArray(spec) && lossyRoles.length > 0
            ? advisingForce(spec, () => require?.(node, context))
            : require?.(node, context),
      },
      signal,
    );
    const evidence = {
      targets,
      ...choice,
      ...(isForced && { force: true }),
      ...(nothingLeft === undefined ? {} : { nothingLeft }),
      nodes: seen,
      ms: elapsedMs(timer, startedAt),
    };
    return { ...outcome, evidence };
  }

  async function healAll(spec: TargetSpec, signal: AbortSignal, isLast = false): Promise<FaultOutcome> {
    const perNode = await perform(healName, spec, signal, { isLast });
    return joinHeals(perNode, await processFault?.heal());
  }

  return {
    ...description,
    nemesis: {
      fs: [injectName, healName],
      restoreOrder: fault.restoreOrder,
      async invoke({ f, value }, signal) {
        const processTarget = parseProcessTarget(value);
        if (processFault !== undefined && processTarget !== undefined)
          return processFault.inject(
            processTarget,
            stream.fork('targets').fork(callKey(context, invocations++)).source(),
            signal,
          );
        const forced = parseForced(value);
        const spec = forced?.targets ?? parseTargets(value, f === healName ? 'all' : undefined);
        if (spec === undefined) return failed(`unknown targets ${JSON.stringify(value)}`);
        return f === healName
          ? healAll(spec, signal)
          : perform(f, spec, signal, { isForced: forced?.force === true });
      },
      async restore() {
        if (fault.heal.action === 'start' && lossyRoles.length === 0 && context.run.isDiscarded())
          return skipped('the cluster is about to be discarded');
        return healAll('all', new AbortController().signal, lossyRoles.length > 0);
      },
    },
    ...scheduled(
      context,
      stream,
      lossyRoles.length > 0 ? injections.map((each) => ({ ...each, isLasting: true })) : injections,
      { f: healName, value: 'all' },
      { duringChanges: manner, usesTriggers: manner === 'restarts' },
    ),
  };
}

/** Tells a user who has named the nodes how to get a call made that `require` refuses. */
function advisingForce(targets: readonly NodeName[], require: () => void): void {
  try {
    require();
  } catch (error) {
    if (!(error instanceof Postponed)) throw error;
    const forced = JSON.stringify({ targets, force: true });
    throw new Postponed(`${error.message}; to make the call anyway, give it the value ${forced}`);
  }
}

function duringChanges(
  { effect, storeOwes }: NodeFault,
  { targets }: FaultContext,
  losesData: boolean,
): 'waits' | 'strikes' | 'restarts' {
  // The loss of a node's data is safe only while the members stay the same, and a single process is hit without the node's state.
  if (
    losesData ||
    storeOwes !== 'recovery' ||
    targets?.some((each) => parseProcessTarget(each) !== undefined)
  )
    return 'waits';
  return effect === 'kills' && targets === undefined ? 'restarts' : 'strikes';
}

function usualInjections({ weights }: NodeFault, context: FaultContext, f: string): readonly Injection[] {
  return [
    ...hostInjections(context, f, 'nodes'),
    ...injectionsOn(f, weights ?? usualWeights).map((each) =>
      weights === undefined && quorumBreakingTargets.includes(each.call.value)
        ? { ...each, breaksQuorum: true }
        : each,
    ),
  ];
}
