// Administration of the register cluster over its HTTP API. Requests are idempotent and repeated until a node confirms
// them.

import * as v from 'valibot';
import type { Node } from '../../../harness/core/environment.ts';
import { EnvironmentError } from '../../../harness/core/errors.ts';
import type { Administration, Shards } from '../../../harness/core/system.ts';
import { realTime } from '../../../harness/core/time/run-time.ts';
import { askNode } from '../client/ask-node.ts';
import { shardCount } from '../sharding/shards.ts';

const askTimeoutMs = 2_500;
const retryPauseMs = 100;

const membership = v.object({
  voters: v.array(v.string()),
  joins: v.optional(v.record(v.string(), v.number()), {}),
});
const statusShape = v.object({ role: v.string(), term: v.number(), membership });
const snapshotShape = v.object({
  snapshotIndex: v.number(),
  counts: v.object({ snapshotsInstalled: v.number() }),
});
const errorShape = v.object({ error: v.object({ code: v.string(), message: v.string() }) });

/** `startNewNode` starts the program on an empty node that has never voted, and resolves when it is ready. */
export function registerAdministration(
  startNewNode: (node: Node, nodes: readonly Node[], signal: AbortSignal) => Promise<void>,
): Required<Omit<Administration, 'joinTimeoutMs' | 'membersSeenBy'>> {
  return {
    voters,
    async remove(node, nodes, signal) {
      const others = nodes.filter((other) => other !== node);
      let done: string | undefined;
      do {
        const remove = { remove: node.name, joined: await latestJoin(node.name, nodes, signal) };
        // A repeated request may find the node already removed, because the first answer was lost.
        done = await repeatUntilDone(others, '/membership', remove, signal, ['unknown-node', 'joined-anew']);
      } while (done === 'joined-anew');
    },
    async requestRemoval(node, leader, signal) {
      const joined = await latestJoin(node.name, [leader], signal);
      await ask(leader, 'POST', '/membership', signal, { remove: node.name, joined });
    },
    async join(node, nodes, signal) {
      await startNewNode(node, nodes, signal);
      const others = nodes.filter((other) => other !== node);
      const { host, port } = node.listen('peer');
      const add = { add: node.name, address: `${host}:${port}` };
      const promote = { promote: node.name };
      let done: string | undefined;
      do {
        await repeatUntilDone(others, '/membership', add, signal);
        done = await repeatUntilDone(others, '/membership', promote, signal, ['unknown-node']);
        // The node may have been removed in between.
      } while (done === 'unknown-node');
    },
    async handOver(to, nodes, signal) {
      await repeatUntilDone(nodes, '/transfer', { to: to.name }, signal);
    },
    snapshots: {
      index: async (node, signal) => (await snapshotStatus(node, signal)).snapshotIndex,
      installed: async (node, signal) => (await snapshotStatus(node, signal)).counts.snapshotsInstalled,
      async take(node, signal, options) {
        const answer = await ask(node, 'POST', '/snapshot', signal, options);
        if (answer?.status !== 200)
          throw new EnvironmentError(`${node.name} did not acknowledge the snapshot`);
      },
    },
  };
}

export function registerShards(groups: number): Shards {
  return {
    count: shardCount,
    groups,
    stopped: new Set(),
    move: async (shard, to, nodes, signal) => {
      await repeatUntilDone(nodes, '/shards', { shard, to }, signal);
    },
    stop: async (group, node, signal) => {
      await repeatUntilDone([node], '/groups', { stop: group }, signal);
    },
    start: async (group, node, signal) => {
      await repeatUntilDone([node], '/groups', { start: group }, signal);
    },
  };
}

async function snapshotStatus(node: Node, signal: AbortSignal): Promise<v.InferOutput<typeof snapshotShape>> {
  const status = v.safeParse(snapshotShape, (await ask(node, 'GET', '/status', signal))?.body);
  if (status.success) return status.output;
  throw new EnvironmentError(`${node.name} did not report its status`);
}

/** Only of the nodes that answer. */
async function statuses(
  nodes: readonly Node[],
  signal: AbortSignal,
): Promise<readonly v.InferOutput<typeof statusShape>[]> {
  const answers = await Promise.all(
    nodes.map(async (node) => {
      const status = v.safeParse(statusShape, (await ask(node, 'GET', '/status', signal))?.body);
      return status.success ? [status.output] : [];
    }),
  );
  return answers.flat();
}

/** The number of the node's latest join that any node knows, or 0. */
async function latestJoin(name: string, nodes: readonly Node[], signal: AbortSignal): Promise<number> {
  const known = await statuses(nodes, signal);
  return Math.max(0, ...known.map(({ membership }) => membership.joins[name] ?? 0));
}

/** The voters by the view of the newest leader. Throws if there is none. */
async function voters(nodes: readonly Node[], signal: AbortSignal): Promise<readonly string[]> {
  const leaders = (await statuses(nodes, signal)).filter(({ role }) => role === 'leader');
  const [leader] = leaders.toSorted((a, b) => b.term - a.term);
  if (leader === undefined) throw new EnvironmentError('there is no leader');
  return leader.membership.voters;
}

/** Repeats the request until a node accepts it, or refuses it with one of `doneCodes`, which is then returned. */
async function repeatUntilDone(
  nodes: readonly Node[],
  path: string,
  body: unknown,
  signal: AbortSignal,
  doneCodes: readonly string[] = [],
): Promise<string | undefined> {
  let last = 'no node responded';
  for (;;) {
    for (const node of nodes) {
      if (signal.aborted) break;
      const answer = await ask(node, 'POST', path, signal, body);
      if (answer?.status === 200) return undefined;
      const refusal = v.safeParse(errorShape, answer?.body);
      if (!refusal.success) continue;
      const { code, message } = refusal.output.error;
      if (doneCodes.includes(code)) return code;
      last = message;
    }
    if (signal.aborted) throw new EnvironmentError(`POST ${path} ${JSON.stringify(body)}: ${last}`);
    await (nodes[0]?.time ?? realTime).sleep(retryPauseMs);
  }
}

function ask(node: Node, method: 'GET' | 'POST', path: string, signal: AbortSignal, body?: unknown) {
  const request = { method, path, ...(body !== undefined && { body: JSON.stringify(body) }) };
  return askNode(node, request, askTimeoutMs, signal);
}
