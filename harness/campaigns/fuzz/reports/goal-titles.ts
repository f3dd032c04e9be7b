// The items of a campaign's or a gate's checklist, as the guarantees that their pages list.

import type { Checklist, Goal } from '../../../../checkers/checklist.ts';
import { liveness } from '../../../../checkers/faults/liveness.ts';
import { type Situation, situations } from '../../../../checkers/raft/situations.ts';
import {
  failoverGoal,
  featuresCheck,
  idleReadsCheck,
  majorityCheck,
  raftCheck,
  shutdownCheck,
  unreadableCheck,
} from '../../../verdict/names.ts';
import type { Campaign } from '../campaign.ts';

const checkNames = new Map([
  ['linearizable', 'Linearizability'],
  ['crashes', 'No crashes'],
  ['logs', 'No forbidden log lines'],
  ['exceptions', 'No lasting programming errors'],
  ['invariants', 'Node invariants'],
  [raftCheck, "Raft's rules"],
  [majorityCheck, 'A healthy majority serves'],
  [idleReadsCheck, 'Reads need no write'],
  [unreadableCheck, 'Acknowledged data can be read'],
  [featuresCheck, "The register's feature checks"],
  [shutdownCheck, 'Nodes shut down'],
  ['assertions', "The store's assertions"],
  ['stats', 'Operations succeed'],
  ['scenario', 'Scenarios finish'],
]);

const recoveryTitle = 'Recovery after faults';

const runNames = new Map([
  ['trials', 'Enough fuzz trials'],
  ['campaign', 'The campaign finishes'],
]);

/** In the order of the rows: what the system guarantees comes before what the tests covered. */
const goalTitles: Readonly<Record<Goal['kind'], (name: string) => string>> = {
  // A run has this check only beside its recovery, when a node that another has replaced no longer serves.
  check: (name) => (name === liveness ? recoveryTitle : (checkNames.get(name) ?? `The check "${name}"`)),
  property: (name) => `The property "${name}"`,
  action: (name) => `The action "${name}"`,
  recovery: () => recoveryTitle,
  node: () => 'Every node comes back',
  fault: (name) => `Fault ${name} takes effect`,
  target: (name) => `Fault ${name} takes effect`,
  situation: (name) =>
    name === failoverGoal.name ? 'Failover' : `Reached: ${situations[name as Situation] ?? name}`,
  rule: () => 'Each Raft rule holds in its cases, except those not checked',
  setting: (name) => `The adapter reads the setting '${name}'`,
  call: () => 'Each kind of call succeeds',
  overlap: () => 'Calls are tried during faults',
  workload: (name) => `Workload ${name} reaches a verdict`,
  combination: () => 'Each workload works with each setting and cluster size',
  run: (name) => runNames.get(name) ?? 'Every run completes',
};

export function goalTitle({ kind, name }: Goal): string {
  return goalTitles[kind](name);
}

const systemKinds: readonly Goal['kind'][] = ['property', 'action', 'recovery', 'node'];

/** Whether the goal is about the tests, and not about the system. */
export function isCoverageGoal({ kind, name }: Goal): boolean {
  if (kind === 'check') return name === 'stats';
  return !systemKinds.includes(kind) && !(kind === failoverGoal.kind && name === failoverGoal.name);
}

export function inOrderOfKinds<Item extends Goal>(items: readonly Item[]): readonly Item[] {
  const kinds = Object.keys(goalTitles);
  return items.toSorted((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind));
}

/** A campaign lists each finding beside the check that it violates. Here the check is enough. */
export function campaignItems({ verdict: { checklist }, findings }: Campaign): Checklist {
  const isFinding = ({ kind, name }: Goal): boolean =>
    kind === 'check' && !checkNames.has(name) && findings.some(({ signature }) => signature === name);
  const others = checklist.filter((item) => item.status !== 'violated' || !isFinding(item));
  return inOrderOfKinds(others.some(({ status }) => status === 'violated') ? others : checklist);
}
