// Cuts links between nodes, in many shapes, and heals them. Cuts and heals count only if probes confirm them.

import type { Call } from '../../../checkers/history/operation.ts';
import { defined } from '../../core/defined.ts';
import type { NodeName } from '../../core/environment.ts';
import { refusedLinks } from '../../core/links.ts';
import type { Random, Stream } from '../../core/random.ts';
import { clientNodes } from '../../core/roles.ts';
import { elapsedMs } from '../../core/time/clock.ts';
import { anySystem, firewallRules } from '../../facts/fault-traits.ts';
import { aimInjections } from '../aim-injections.ts';
import { chooseNodes, lastWriters, leaderTargets } from '../choose-nodes.ts';
import { callKey, type FaultContext, type FaultType, nodeNames, recordIntent } from '../fault-context.ts';
import { type Injection, injectionsOn, scheduled } from '../fault-schedule.ts';
import { hostInjections } from '../hosts.ts';
import { canFailOver } from '../leaders/may-have-leader.ts';
import { type Fault, type FaultDescription, type FaultOutcome, restoreOrder } from '../nemesis.ts';
import { failed, skipped } from '../outcomes.ts';
import { distinctRoles, withinRole } from '../roles/role-context.ts';
import { chooseTwoRoles, extendToOtherRoles, twoRoleInjections, withoutQuorum } from '../roles/role-links.ts';
import { parseRoleTarget, twoRoles } from '../roles/role-target.ts';
import type { namedOnly, Targets } from '../targets.ts';
import { sometimesAwaitReply } from './await-reply.ts';
import { changeNet } from './change-net.ts';
import { cutLinks } from './cut-links.ts';
import { failover } from './failover.ts';
import { describeGrudge, grudgeJson } from './grudges.ts';
import { cutLeaderLink } from './leader-link.ts';
import {
  awaitsNode,
  needsLeader,
  parseShape,
  planPartition,
  type Shape,
  type ShapeName,
} from './partition-shapes.ts';

const description: FaultDescription = {
  name: 'partition',
  about: 'partitions the network (isolated leader, halves, ring, bridge or one-way), then heals it',
  needs: [],
  whyUnsupported: anySystem,
  minNodes: 2,
  targets: 'partitions',
  effect: 'isolates',
  storeOwes: 'recovery',
  onRunningCluster: { changes: firewallRules, alsoNeeds: ['drop'] },
  band: { name: 'partition', from: ['start-partition'], to: ['stop-partition'], colour: '#E9DCA0' },
};

/** Isolating the leader finds the most violations. The excluded shapes are used only on request. */
const weights: Readonly<
  Record<Exclude<ShapeName, (typeof namedOnly)[number] | 'each-leader' | 'leader-link'>, number>
> = {
  leader: 6,
  'random-halves': 2,
  'one-way': 2,
  'majorities-ring': 1,
  bridge: 1,
  one: 1,
  halves: 1,
};

const injections: readonly Injection[] = [
  ...injectionsOn('start-partition', weights),
  { call: { f: 'start-partition', value: 'each-leader' }, weight: 0, isFollowed: true },
];

/** These shapes cut nothing in a smaller cluster. */
const needThreeNodes: readonly unknown[] = ['bridge', 'majorities-ring'];

const basisText = {
  appends: '',
  writes: ', going by its writes',
  traffic: ', going by the traffic',
  none: '',
};

/** How long to wait for the next leader to be elected. */
const electionTimeoutMs = 10_000;
const pollMs = 50;

const manner = { duringChanges: 'strikes', usesTriggers: true } as const;

export const partition: FaultType = { description, make };

/** Calls: `{f: 'start-partition', value: shape}` and `{f: 'stop-partition'}`. */
function make(context: FaultContext): Fault {
  const { timer } = context;
  const nodes = nodeNames(context.environment);
  const links = cutLinks(context, description.name);
  const stream = context.stream.fork('nemesis/partition');
  const isRunning = (name: NodeName) => context.nodeStates.state(name) === 'running';
  const served = clientNodes({ nodes, roles: context.system.roles });
  let invocations = 0;
  let minority: readonly NodeName[] = [];
  let hasHitLeader = false;

  async function start(
    shape: Shape,
    roleName: string | undefined,
    signal: AbortSignal,
  ): Promise<FaultOutcome> {
    const role = distinctRoles(context).find(({ name }) => name === roleName);
    const isReplacing = links.areCut();
    if (isReplacing && !replacesOthers(shape)) return skipped('a partition is already active');
    const focus = await chooseFocus(
      shape,
      role ? withinRole(context, role.name) : context,
      isReplacing ? minority : [],
      stream.fork('focus').fork(callKey(context, invocations)).source(),
      signal,
    );
    if (focus === undefined) return skipped('the other nodes have no leader');
    const random = stream.fork('shape').fork(callKey(context, invocations++)).source();
    const planned = planPartition(shape, role?.nodes ?? nodes, focus.nodes[0], random, isRunning);
    const grudge = role ? extendToOtherRoles(context, role, planned, random) : planned.grudge;
    const hasRoles = distinctRoles(context).length > 0;
    // An inferred leader that is down cannot be aimed at.
    const leaderBasis = focus.leaderBasis && (focus.nodes.length > 0 ? focus.leaderBasis : 'none');
    const note = hasRoles ? describeGrudge(grudge) : planned.note?.concat(basisText[leaderBasis ?? 'none']);
    const isolated = withoutQuorum(context, grudge);
    const clients = context.settings.cutClients ? isolated.filter((node) => served.includes(node)) : [];
    const chosen = {
      shape,
      ...defined({ ...waitFor(focus), leaderBasis }),
      ...(hasRoles && { minority: isolated }),
      ...(note === undefined ? {} : { note }),
      grudge: grudgeJson(grudge),
      ...(clients.length === 0 ? {} : { clients }),
      ...(isReplacing && { replaces: true }),
    };
    if (grudge.size === 0) return skipped(`this shape cuts no links on ${nodes.length} nodes`, chosen);
    const targets = clients.length === 0 ? chosen.grudge : { grudge: chosen.grudge, clients };
    const refused = await recordIntent(context, { f: 'start-partition', targets });
    if (refused !== undefined) return refused;
    // These partitions have already waited for their moment: an event, or a new leader.
    const isTimed = awaitsNode(shape) || isReplacing;
    const moment = isTimed ? {} : await sometimesAwaitReply(context, refusedLinks(grudge), random, signal);
    if (signal.aborted) return skipped('interrupted', chosen);
    minority = isolated;
    hasHitLeader = shape === 'leader' && focus.nodes.length > 0;
    return changeNet(
      timer,
      () => links.cut(grudge, clients),
      'the partition could not be verified on every link',
      { ...chosen, ...moment },
    );
  }

  /** Heals even if no partition is known, since an earlier heal may have failed. */
  async function stop(): Promise<FaultOutcome> {
    const wasCut = links.areCut();
    const outcome = await changeNet(timer, () => links.heal(), 'not every link could be verified as healed');
    if (outcome.status !== 'applied') return outcome;
    links.forget();
    return wasCut ? outcome : { ...outcome, status: 'skipped', reason: 'no partition was active' };
  }

  const heal = { f: 'stop-partition' };
  const cut = (tried: readonly NodeName[]): Call | undefined => {
    if (tried.length === 0) return leaderCall(context, stream);
    return hasHitLeader ? undefined : nextNodeCall(context, tried);
  };
  const isolated = () => (links.areCut() ? minority : []);
  return {
    ...description,
    failover: (timeoutMs, companions) =>
      failover({ cut, heal, isolated, times: context.firstFailover }, timeoutMs, companions),
    nemesis: {
      fs: ['start-partition', 'stop-partition'],
      restoreOrder: restoreOrder.net,
      async invoke(call, signal) {
        if (call.f === 'stop-partition') return stop();
        const { role, target = call.value } = parseRoleTarget(call.value) ?? {};
        const random = stream.fork('roles').fork(callKey(context, invocations)).source();
        const shape = parseShape(target === twoRoles ? chooseTwoRoles(context, random) : target);
        if (shape === undefined) return failed(`unknown shape ${JSON.stringify(call.value)}`);
        const cutBy = (each: Shape) => start(each, role, signal);
        return shape === 'leader-link' ? cutLeaderLink(context, cutBy, signal) : cutBy(shape);
      },
      restore: stop,
    },
    ...scheduled(context, stream, injectionsIn(context), heal, manner),
  };
}

function waitFor({ reached, trigger, waitedMs }: Targets) {
  return { reached, trigger, waitedMs };
}

/** The call that isolates a leader, if the user's targets allow it. */
function leaderCall(context: FaultContext, stream: Stream): Call | undefined {
  const { injections: allowed } = aimInjections(context, injectionsIn(context), stream.fork('failover'));
  return allowed.find(({ call }) => {
    const { role, target = call.value } = parseRoleTarget(call.value) ?? {};
    if (target !== 'leader') return false;
    const { system, environment } = role === undefined ? context : withinRole(context, role);
    return canFailOver({ system, nodes: environment.nodes });
  })?.call;
}

/** While nothing shows the leader, each node is isolated in turn. With roles, that would cut it from the services that it uses too. */
function nextNodeCall(context: FaultContext, tried: readonly NodeName[]): Call | undefined {
  const nodes = nodeNames(context.environment);
  const next = nodes.find((node) => !tried.includes(node));
  if (next === undefined || distinctRoles(context).length > 0) return undefined;
  return { f: 'start-partition', value: [[next], nodes.filter((node) => node !== next)] };
}

function injectionsIn(context: FaultContext): readonly Injection[] {
  const isSmall = context.environment.nodes.length < 3;
  return [
    ...hostInjections(context, 'start-partition', 'links'),
    ...twoRoleInjections(context, 'start-partition'),
    ...injections.filter(({ call }) => !isSmall || !needThreeNodes.includes(call.value)),
  ];
}

/** The nodes that the shape is built around. Undefined if it needs a leader that is not `isolated`, and there is none. */
async function chooseFocus(
  shape: Shape,
  context: FaultContext,
  isolated: readonly NodeName[],
  random: Random,
  signal: AbortSignal,
): Promise<Targets | undefined> {
  if (awaitsNode(shape)) return chooseNodes(context, shape, random, signal);
  if (shape === 'last-writer') return { nodes: lastWriters(context) };
  if (!needsLeader(shape)) return { nodes: [] };
  const leaders = await leadersOfMajority(context, isolated, signal);
  // This shape only prefers the leader.
  return shape === 'one-way' && leaders ? { nodes: leaders.nodes } : leaders;
}

/** Waits for a leader that is not `isolated`, since such a node may still claim leadership. Returns undefined on timeout. */
async function leadersOfMajority(
  context: FaultContext,
  isolated: readonly NodeName[],
  signal: AbortSignal,
): Promise<Targets | undefined> {
  const { timer } = context;
  const startedAt = timer.now();
  for (;;) {
    const leaders = await leaderTargets(context, signal);
    const others = leaders.nodes.filter((name) => !isolated.includes(name));
    if (others.length > 0 || leaders.nodes.length === 0) return { ...leaders, nodes: others };
    if (signal.aborted || elapsedMs(timer, startedAt) > electionTimeoutMs) return undefined;
    await timer.sleep(pollMs, signal);
  }
}

/**
 * Whether the shape replaces an active partition. Explicit grudges do, because a recorded run may have had several in a
 * row.
 */
function replacesOthers(shape: Shape): boolean {
  return shape === 'each-leader' || (typeof shape === 'object' && !Array.isArray(shape));
}
