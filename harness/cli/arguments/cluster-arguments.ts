// The arguments of `faultline cluster`.

import { UsageError } from '../../core/errors.ts';
import { list, needed, number, text, toggle } from '../../plan/flags/flag.ts';
import type { ArgumentsOf } from '../../plan/flags/parse-args.ts';

export const maxClusterNodes = 9;
export const defaultClusterNodes = 3;

const actions = 'up, status, down, or a verb of a scenario, such as cut, heal, kill, start, read or write';

const upFlags = {
  system: {
    ...text('up: the path of an adapter, or a name from "faultline list systems" [default: register]'),
    placeholder: 'SYSTEM',
  },
  env: text('up: where the nodes run, local or docker [default: local, or docker for an image]'),
  nodes: number(`up: number of nodes, 1 to ${maxClusterNodes} [default: ${defaultClusterNodes}]`),
  workload: text('up: the workload whose calls you can make [default: register]'),
  nemesis: {
    ...text('up: further faults to prepare, such as clock,power'),
    placeholder: 'FAULTS',
  },
  out: { ...text('up: directory for results [default: faultline-runs]'), placeholder: 'DIR' },
  mutant: text('up: inject this bug into the built-in register'),
  'snapshot-every': number("up: log entries between the built-in register's snapshots [default: 10000]"),
  groups: number("up: number of the built-in register's Raft groups, 1 to 16 [default: 1]"),
  'power-loss': toggle('up: a killed node of the built-in register loses its unsynced data'),
};

export const clusterSyntax = {
  name: 'cluster',
  about: 'run a store, inject faults and make calls by hand, then check them',
  positionals: {
    action: needed(actions, `the action is missing: ${actions}`),
    arguments: list('the nodes, such as n1, n2,n3, leader or followers, then any key and values'),
  },
  flags: { ...upFlags, dir: text('state directory of the cluster', 'faultline-cluster') },
};

export type ClusterArguments = ArgumentsOf<typeof clusterSyntax>;

/** Throws UsageError for an argument or a flag that the action does not take. Only the running cluster knows its verbs. */
export function refuseMisplacedArguments(args: ClusterArguments): void {
  const { action } = args;
  const [extra] = args.arguments;
  if (extra !== undefined && (action === 'up' || action === 'down'))
    throw new UsageError(`cluster ${action}: unexpected argument '${extra}' (see faultline cluster --help)`);
  const flags = Object.keys(upFlags) as (keyof typeof upFlags)[];
  const flag = flags.find((name) => args[name] !== upFlags[name].default);
  if (flag !== undefined && action !== 'up') throw new UsageError(`--${flag} is only for cluster up`);
}
