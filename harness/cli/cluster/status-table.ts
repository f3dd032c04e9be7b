// `faultline cluster status`: a row for each node, with the columns that the store reports.

import { askNode } from '../../../cluster/built-in/client/ask-node.ts';
import { textTable } from '../../../reports/text/text-table.ts';
import type { Node } from '../../core/environment.ts';
import { runningLeaders } from '../../nemesis/choose-nodes.ts';
import type { Stage } from '../../scenario/script.ts';
import { statusOf } from '../../scenario/waits.ts';

const timeoutMs = 3_000;

const columns = [
  'node',
  'role',
  'term',
  'voter',
  'last',
  'commit',
  'applied',
  'snapshot',
  'address',
  'hash',
] as const;

type Row = { readonly [Column in (typeof columns)[number]]?: string | number | undefined };

interface RegisterStatus extends Pick<Row, 'role' | 'term' | 'commit' | 'applied' | 'hash'> {
  readonly lastIndex?: number;
  readonly snapshotIndex?: number;
  readonly membership?: { readonly voters?: readonly string[] };
}

/** `addresses` are by node. */
export async function statusTable(
  stage: Stage,
  nodes: readonly Node[],
  addresses: ReadonlyMap<string, string>,
): Promise<string> {
  const { context, signal } = stage;
  const leaders = context.system.leaderless ? [] : await runningLeaders(context, signal);
  const rows = await Promise.all(
    nodes.map(async (node): Promise<Row> => {
      const { name } = node;
      const state = await node.state();
      const reported = state === 'running' ? await reportOf(stage, node) : {};
      const role = reported.role ?? (leaders.includes(name) ? 'leader' : state);
      const removed = context.nodeStates.has(name, 'removed') && { role: 'removed', voter: 'no' };
      return { ...reported, node: name, role, address: addresses.get(name), ...removed };
    }),
  );
  const shown = columns.filter((column) => rows.some((row) => row[column] !== undefined));
  const cells = rows.map((row) => shown.map((column) => String(row[column] ?? '-')));
  return textTable([shown.map((column) => column.toUpperCase()), ...cells]).join('\n');
}

async function reportOf(stage: Stage, node: Node): Promise<Row> {
  const { system } = stage.context;
  if (system.isBuiltIn) return registerReport(node, stage.signal);
  if (system.status === undefined) return {};
  const status = await statusOf(stage, node.name);
  if (status === undefined) return { role: 'unreachable' };
  const { role, term, commitIndex, appliedIndex, hash } = status;
  return { role, term, commit: commitIndex, applied: appliedIndex, hash };
}

async function registerReport(node: Node, signal: AbortSignal): Promise<Row> {
  const answer = await askNode(node, { method: 'GET', path: '/status' }, timeoutMs, signal);
  if (answer === undefined) return { role: 'unreachable' };
  const { role, term, commit, applied, hash, lastIndex, snapshotIndex, membership } =
    answer.body as RegisterStatus;
  const voter = membership?.voters && (membership.voters.includes(node.name) ? 'yes' : 'no');
  return { role, term, voter, last: lastIndex, commit, applied, snapshot: snapshotIndex, hash };
}
