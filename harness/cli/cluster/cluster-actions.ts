// What `faultline cluster up` does for the other `cluster` commands. Each action resolves to the text that the command prints.

import { askNode } from '../../../cluster/built-in/client/ask-node.ts';
import { textTable } from '../../../reports/text/text-table.ts';
import type { Environment, Node } from '../../core/environment.ts';
import { EnvironmentError, UsageError } from '../../core/errors.ts';
import { linksOf } from '../../core/links.ts';
import type { Administration, RoleSystem } from '../../core/system.ts';
import { isolateOne } from '../../nemesis/network/grudges.ts';
import type { ClusterAction } from '../arguments/cluster-arguments.ts';

const actionTimeoutMs = 30_000;
const timeoutMs = 3_000;

type Action = Exclude<ClusterAction, 'up' | 'down'>;
type Status = Readonly<Record<string, unknown>> & {
  readonly membership?: { readonly voters?: readonly string[] };
};

/** Actions throw UsageError where the state of the cluster does not allow them. */
export function clusterActions(
  { nodes, net }: Environment,
  system: RoleSystem,
): Readonly<Record<Action, (node: Node) => Promise<string>>> {
  const administration = () => administrationOf(system);
  const names = nodes.map(({ name }) => name);
  const isolated = new Set<string>();
  const inTime = () => AbortSignal.timeout(actionTimeoutMs);

  const statuses = () =>
    Promise.all(
      nodes.map(async (node) => {
        const answer = await askNode(node, { method: 'GET', path: '/status' }, timeoutMs, inTime());
        return [node, answer?.body as Status | undefined] as const;
      }),
    );

  const voters = async () => votersIn(await statuses());

  /** A removed node starts with empty data when it is added again, as a new member. */
  async function end(node: Node): Promise<void> {
    if ((await node.state()) === 'paused') await node.signal('SIGCONT');
    if ((await node.state()) !== 'dead') await system.stop(node);
    await node.wipe();
  }

  async function running(node: Node): Promise<Node> {
    if ((await node.state()) === 'dead') throw new UsageError('the node is not running');
    return node;
  }

  return {
    status: async () => statusTable(await statuses()),
    async add(wanted?: Node) {
      const { remove, join } = administration();
      const present = await voters();
      const node = wanted ?? nodes.find(({ name }) => !present.includes(name));
      if (node === undefined) throw new UsageError('all available nodes are already voters');
      if (present.includes(node.name)) throw new UsageError('the node is already a voter');
      if ((await node.state()) !== 'dead') {
        // Left by a failed addition, which may have reached other nodes.
        await remove(node, nodes, inTime());
        await end(node);
      }
      await system.setUp(node, nodes);
      await join(node, nodes, inTime());
      return `${node.name} was added; voters: ${(await voters()).join(', ')}`;
    },
    async remove(node) {
      const present = await voters();
      if (!present.includes(node.name)) throw new UsageError('the node is not a voter');
      if (present.length === 1) throw new UsageError('the node is the only voter');
      await administration().remove(node, nodes, inTime());
      await end(node);
      return `${node.name} was removed; voters: ${present.filter((name) => name !== node.name).join(', ')}`;
    },
    async transfer(wanted?: Node) {
      const answers = await statuses();
      const present = votersIn(answers);
      const [other] =
        answers.find(([{ name }, status]) => present.includes(name) && status?.['role'] === 'follower') ?? [];
      const to = wanted ?? other;
      if (to === undefined) throw new UsageError('there is no follower to transfer leadership to');
      if (!present.includes(to.name)) throw new UsageError('the node is not a voter');
      await administration().handOver(to, nodes, inTime());
      return `${to.name} is the leader.`;
    },
    async kill(node) {
      await (await running(node)).signal('SIGKILL');
      return `${node.name} was killed; to restart it with its data: faultline cluster start ${node.name}`;
    },
    async pause(node) {
      await (await running(node)).signal('SIGSTOP');
      return `${node.name} is paused; to resume it: faultline cluster start ${node.name}`;
    },
    async start(node) {
      const state = await node.state();
      if (state === 'running') throw new UsageError('the node is already running');
      if (state === 'paused') await node.signal('SIGCONT');
      else {
        await system.start(node, nodes);
        await system.awaitReady(node, inTime());
      }
      return `${node.name} is running.`;
    },
    async cut({ name }) {
      isolated.add(name);
      await net.cut(isolateOne(names, name));
      return `${name} is isolated from the other nodes, but clients still reach it; to heal it: faultline cluster heal ${name}`;
    },
    async heal({ name }) {
      if (!isolated.delete(name)) throw new UsageError('the node is not isolated');
      // Other nodes stay cut off.
      const others = names.filter((other) => !isolated.has(other));
      await net.shape(linksOf(others, [name]), undefined);
      return `${name} is reconnected.`;
    },
  };
}

function administrationOf({ administration }: RoleSystem): Required<Administration> {
  if (administration !== undefined) return administration as Required<Administration>;
  throw new UsageError('not possible with --groups');
}

type Answers = readonly (readonly [Node, Status | undefined])[];

/** From the leader, or else from the node that has committed most. */
function votersIn(answers: Answers): readonly string[] {
  const known = answers.map(([, status]) => status).filter((status) => status !== undefined);
  const best =
    known.find(({ role }) => role === 'leader') ??
    known.toSorted((a, b) => Number(b['commit']) - Number(a['commit']))[0];
  if (best === undefined) throw new EnvironmentError('no node responds');
  return (best.membership?.voters ?? []).toSorted();
}

const columns = ['NODE', 'ROLE', 'TERM', 'VOTER', 'LAST', 'COMMIT', 'APPLIED', 'SNAPSHOT', 'URL, STATE HASH'];

function statusTable(answers: Answers): string {
  const voters = answers.some(([, status]) => status !== undefined) ? votersIn(answers) : [];
  const rows = answers
    .filter(([{ name }, status]) => status !== undefined || voters.includes(name))
    .map(([node, status]) => {
      const { host, port } = node.endpoint('client');
      const url = `http://${host}:${port}`;
      if (status === undefined) return [node.name, 'unreachable', '-', '-', '-', '-', '-', '-', url];
      const { role, term, lastIndex, commit, applied, snapshotIndex, hash } = status;
      const votes = voters.includes(node.name) ? 'yes' : 'no';
      const numbers = [lastIndex, commit, applied, snapshotIndex];
      return [node.name, role, term, votes, ...numbers, `${url}  ${String(hash)}`].map(String);
    });
  return textTable([columns, ...rows]).join('\n');
}
