// The periods of a run in which a majority owed service: it was up and fully connected, and the other nodes were down or cut off
// from all of it. Pure.

import { cutOffNodes, hears, lostPeers } from '../../../checkers/faults/connectivity.ts';
import type { Evidence } from '../../../checkers/faults/fault-record.ts';
import { type FaultCall, hadBegun } from '../../../checkers/faults/fault-spans.ts';
import { type FaultOfNode, nodeFaults } from '../../../checkers/faults/node-faults.ts';
import type { NodeName } from '../../core/environment.ts';
import { failingDiskFaults } from '../../facts/disk-faults.ts';
import { noneRemoved } from '../../facts/membership-calls.ts';
import type { JudgedPlan } from '../../facts/recorded-facts.ts';
import type { JudgedRun } from './judged-run.ts';

/** No fault was injected or healed between these two indexes of the history. */
export interface HealthyPeriod {
  readonly from: number;
  readonly to: number;
  readonly majority: readonly NodeName[];
  readonly down: readonly NodeName[];
  readonly cutOff: readonly NodeName[];
}

/** Those between the first fault and the last heal that last at least `minNanos`. */
export function healthyPeriods(run: JudgedRun, minNanos: number): readonly HealthyPeriod[] {
  const { plan, timeline } = run;
  const { history } = timeline;
  const isOf = (names: readonly string[], { f }: FaultCall): boolean =>
    plan.faults.some(({ name, from, to }) => names.includes(name) && [...from, ...to].includes(f));
  const names = plan.faults.map(({ name }) => name);
  const changes = timeline.calls.filter(
    (call) => isOf(names, call) && (call.outcome.status === 'applied' || hadBegun(history, call)),
  );
  const damagedAt = changes.find((call) => isOf(lastingFaults(plan), call))?.index ?? Infinity;
  const end = Math.min(damagedAt, timeline.indexOf('recovery'), history.length - 1);
  const calm = changes
    .map(({ completion }, place) => ({
      from: completion,
      to: Math.min(end, changes[place + 1]?.index ?? end),
    }))
    .filter(({ from, to }) => from < to && history.time(to) - history.time(from) >= minNanos)
    .filter(({ from, to }) => {
      const earlier = changes.filter((call) => call.index < to && isOf(['membership'], call));
      return areMembersSettled(
        earlier,
        timeline.calls.filter(({ completion }) => completion <= from),
      );
    });
  if (calm.length === 0) return [];
  const faults = nodeFaults(history, plan.faults, plan.nodes, Infinity);
  return calm.flatMap(({ from, to }) => {
    const active = faults.filter(({ startIndex, endIndex = Infinity }) => startIndex < to && endIndex > from);
    const sides = sidesUnder(active, exitedNodes(run, from, to), run);
    return sides === undefined ? [] : { from, to, ...sides };
  });
}

/**
 * A node that has not learned of a change may rightly refuse to hear the new member. That keeps its name, so all nodes must have agreed
 * twice: before the grow, and with the full cluster. A grow first compares their lists, even if it has nothing to add.
 */
function areMembersSettled(changes: readonly FaultCall[], calls: readonly FaultCall[]): boolean {
  const last = changes.at(-1);
  if (last === undefined) return true;
  const allAgreed = ({ outcome: { evidence } }: FaultCall): boolean =>
    evidence.membersAgree === true && evidence.silentMembers === undefined;
  const growth = changes.findLast(({ f, outcome }) => f === 'grow' && outcome.status === 'applied');
  return (
    (growth === undefined || allAgreed(growth)) &&
    calls.some((call) => call.index >= last.index && call.outcome.reason === noneRemoved && allAgreed(call))
  );
}

/** After one of these, a node may be damaged, or its timers may be far off. */
function lastingFaults({ stateLosses = [], unsyncedNodes = [] }: JudgedPlan): readonly string[] {
  return [
    ...failingDiskFaults,
    'corrupt',
    'clock',
    'monotonic',
    ...stateLosses.flatMap(({ faults }) => faults),
    ...(unsyncedNodes.length > 0 ? ['power'] : []),
  ];
}

/** The nodes that have exited by themselves, unless a call has seen them run again before the period. */
function exitedNodes({ exits, timeline }: JudgedRun, from: number, to: number): readonly NodeName[] {
  const { history, calls } = timeline;
  return exits.flatMap(({ node, at = Infinity }) => {
    const isBack = calls.some(
      ({ index, completion, outcome }) =>
        history.time(index) > at && completion <= from && outcome.evidence.nodes?.[node]?.now === 'running',
    );
    return at <= history.time(to) && !isBack ? node : [];
  });
}

/** Undefined unless these faults leave a healthy majority. */
function sidesUnder(
  active: readonly FaultOfNode[],
  exited: readonly NodeName[],
  { plan, timeline }: JudgedRun,
): Omit<HealthyPeriod, 'from' | 'to'> | undefined {
  const stops = active.filter(({ kind }) => kind === 'dead' || kind === 'paused');
  const cuts = active.filter(({ fault }) => fault === 'partition');
  if (stops.length + cuts.length < active.length) return undefined;
  const partition: Evidence =
    timeline.calls.find(({ index }) => index === cuts[0]?.startIndex)?.outcome.evidence ?? {};
  const roles = plan.roles?.filter(({ isOneShot }) => !isOneShot).map(({ nodes }) => nodes) ?? [plan.nodes];
  const nodes = roles.flat();
  const down = nodes.filter((node) => exited.includes(node) || stops.some((stop) => stop.node === node));
  const cutOff = cutOffNodes(partition, plan.nodes).filter((node) => !down.includes(node));
  const majority = nodes.filter((node) => !down.includes(node) && !cutOff.includes(node));
  const isHealthy = (node: NodeName): boolean => majority.includes(node);
  if (roles.some((role) => 2 * role.filter(isHealthy).length <= role.length)) return undefined;
  if (majority.some((node) => lostPeers(partition, node, majority).length > 0)) return undefined;
  // A node that a supervisor has restarted may be up, and must not be half connected either.
  const isStopped = (node: NodeName): boolean => stops.some((stop) => stop.node === node && stop.isConfirmed);
  const isApart = (node: NodeName): boolean =>
    majority.every((member) => !hears(partition, node, member) && !hears(partition, member, node));
  const isHarmless = (node: NodeName): boolean =>
    isStopped(node) || isApart(node) || lostPeers(partition, node, majority).length === 0;
  return nodes.every(isHarmless) ? { majority, down, cutOff } : undefined;
}
