// The arguments of `faultline cluster`.

import { shardCount } from '../../../cluster/built-in/sharding/shards.ts';
import { UsageError } from '../../core/errors.ts';
import { unknownName } from '../../core/unknown-name.ts';
import { needed, number, text, toggle } from '../../plan/flags/flag.ts';
import { integerInRange } from '../../plan/flags/flag-values.ts';
import type { ArgumentsOf } from '../../plan/flags/parse-args.ts';

const faults = ['kill', 'pause', 'start', 'cut', 'heal'] as const;
const clusterActions = ['up', 'status', 'add', 'remove', 'transfer', ...faults, 'down'] as const;
export type ClusterAction = (typeof clusterActions)[number];

const maxNodes = 9;
const needNode: readonly ClusterAction[] = ['remove', ...faults];
const takeNode: readonly ClusterAction[] = ['add', 'transfer', ...needNode];

export const clusterSyntax = {
  name: 'cluster',
  about: 'run the built-in register and inject faults by hand',
  positionals: {
    action: needed(clusterActions.join(', '), `the action is missing: ${clusterActions.join(', ')}`),
    node: text('the node to act on, such as n1'),
  },
  flags: {
    nodes: number(`up: number of nodes, 1 to ${maxNodes} [default: 3]`),
    dir: text('state directory of the cluster', 'faultline-cluster'),
    'snapshot-every': number('up: log entries between snapshots [default: 10000]'),
    groups: number('up: number of Raft groups, 1 to 16 [default: 1]'),
    'power-loss': toggle('up: a killed node loses its unsynced data'),
  },
};

export type ClusterArguments = ArgumentsOf<typeof clusterSyntax>;

/** Throws UsageError for an action that does not exist, and for a node or a flag that it lacks or does not take. */
export function clusterAction(args: ClusterArguments): ClusterAction {
  const { node } = args;
  const action = clusterActions.find((each) => each === args.action);
  if (action === undefined) throw unknownName('cluster', args.action, clusterActions);
  if (node !== undefined && !takeNode.includes(action))
    throw new UsageError(`cluster ${action} ${node}: ${action} takes no node`);
  if (node === undefined && needNode.includes(action))
    throw new UsageError(`cluster ${action}: the node is missing`);
  const flags = ['nodes', 'snapshot-every', 'groups', 'power-loss'] as const;
  const flag = flags.find((name) => args[name] !== clusterSyntax.flags[name].default);
  if (flag !== undefined && action !== 'up') throw new UsageError(`--${flag} is only for cluster up`);
  return action;
}

/** For `cluster up`. Throws UsageError. */
export function clusterSize(args: ClusterArguments): {
  readonly nodes: number;
  readonly snapshotEvery?: number;
  readonly groups?: number;
} {
  const { groups, 'snapshot-every': every } = args;
  return {
    nodes: integerInRange('nodes', args.nodes ?? 3, 1, maxNodes),
    ...(groups !== undefined && { groups: integerInRange('groups', groups, 1, shardCount) }),
    ...(every !== undefined && { snapshotEvery: integerInRange('snapshot-every', every, 1, 999_999) }),
  };
}
