// Generates load in phases, each with a number of closed-loop clients. Every phase and node group has its own keys, which
// identify its operations afterward.

import type { History } from '../../../checkers/history/history.ts';
import { runFacts } from '../../../reports/model/operations/run-facts.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { LeaderLine } from '../../facts/leader-claims.ts';
import { type OpGenerator, pipe, type Thread } from '../../generator/generator.ts';
import { phases as inTurn, once } from '../../generator/order.ts';
import { fromFunction, none, repeat } from '../../generator/sources.ts';
import { onClients, onNemesis, onThreads } from '../../generator/threads.ts';
import { timeLimit } from '../../generator/timing.ts';
import type { Workload } from '../../generator/workload.ts';
import { latencyOf } from './measured-values.ts';
import type { Speed } from './scorecard.ts';

const KEYS = 32;
/** Before the first phase, all clients connect and the processes warm up. */
const WARM_UP_MS = 2_000;

export interface LoadPhase {
  /** Phases with the same label are repetitions. */
  readonly label: string;
  readonly ms: number;
  readonly clients: number;
  /** The index of the node that all clients use. By default, they are spread over all nodes. */
  readonly node?: number;
  readonly readsOnly?: boolean;
  /**
   * The index of the first client when clients are spread over all nodes. Default: 0, which uses
   * the first node.
   */
  readonly first?: number;
}

export interface Load {
  readonly phases: readonly LoadPhase[];
  /** Groups of this many nodes are measured separately. By default, all nodes form one group. */
  readonly groupSize?: number;
}

/** The throughput and latency of one group's clients in a phase. */
export interface LoadResult extends Speed {
  readonly label: string;
  readonly clients: number;
  readonly group: number;
  /** If all clients used one node, whether that node was the leader. */
  readonly atLeader?: boolean;
}

/** Reads and writes, which `loadScript` generates. */
export const loadWorkload: Workload = {
  name: 'load',
  generator: none,
  checker: { checker: 'linearizable', model: 'register' },
  required: ['read', 'write'],
  progressCalls: [],
};

export function loadScript({ phases, groupSize }: Load, nodes: number): OpGenerator {
  const threads = threadsOf({ phases }, nodes);
  const script = phases.map(({ ms, clients, node, readsOnly = false, first = 0 }, i) => {
    const isUsed = (thread: number) =>
      node === undefined
        ? (thread - first + threads) % threads < clients
        : thread % nodes === node && thread < clients * nodes;
    const groupAt = (thread: Thread | undefined) =>
      typeof thread === 'number' ? groupOf(thread % nodes, groupSize) : 0;
    return pipe(
      callsOn((thread) => `p${i}g${groupAt(thread)}`, readsOnly),
      timeLimit(ms),
      onThreads((thread) => typeof thread === 'number' && isUsed(thread)),
    );
  });
  return inTurn(
    pipe(repeat({ f: 'await-leader' }), once, onNemesis),
    pipe(
      callsOn(() => 'warm'),
      timeLimit(WARM_UP_MS),
      onClients,
    ),
    ...script,
  );
}

/** `prefix` gives each client's key prefix. */
function callsOn(prefix: (thread: Thread | undefined) => string, readsOnly = false): OpGenerator {
  return fromFunction((n, { free: [thread] }) => {
    const key = `${prefix(thread)}-${n % KEYS}`;
    return readsOnly || (n + Math.floor(n / KEYS)) % 2 === 0
      ? { f: 'read', key }
      : { f: 'write', key, value: n };
  });
}

/** The threads that the phases need. */
export function threadsOf({ phases }: Load, nodes: number): number {
  return Math.max(...phases.map(({ clients, node }) => clients * (node === undefined ? 1 : nodes)));
}

function groupOf(node: number, groupSize = Infinity): number {
  return Math.floor(node / groupSize);
}

export function measureLoad(
  history: History,
  { phases, groupSize }: Load,
  nodes: readonly string[],
  leaders: readonly LeaderLine[],
): readonly LoadResult[] {
  const successes = successesByPhase(history);
  const groups = groupOf(nodes.length - 1, groupSize) + 1;
  return phases.flatMap(({ label, clients, ms, node }, phase) =>
    Array.from({ length: groups }, (_, group) => {
      const { from, latencies, ends } = successes.get(`p${phase}g${group}`) ?? noSuccess;
      const inTime = ends.filter((end) => end <= from + ms * nanosPerMs).length;
      return {
        label,
        clients,
        group,
        perSecond: Math.round((inTime / ms) * 1e4) / 10,
        ...latencyOf(latencies),
        ...(node === undefined ? {} : { atLeader: wasLeaderAt(leaders, nodes[node], from) }),
      };
    }),
  );
}

interface Successes {
  /** The time of the first invocation. */
  readonly from: number;
  readonly latencies: number[];
  readonly ends: number[];
}

const noSuccess: Successes = { from: 0, latencies: [], ends: [] };

function successesByPhase(history: History): ReadonlyMap<string, Successes> {
  const found = new Map<string, Successes>();
  for (const index of runFacts(history).invocations) {
    const [id = ''] = history.key(index)?.split('-') ?? [];
    const from = history.time(index);
    const successes = found.get(id) ?? { from, latencies: [], ends: [] };
    found.set(id, successes);
    const completion = history.partner(index);
    if (completion === -1 || history.type(completion) !== 'ok') continue;
    successes.latencies.push(history.time(completion) - from);
    successes.ends.push(history.time(completion));
  }
  return found;
}

function wasLeaderAt(leaders: readonly LeaderLine[], node: string | undefined, time: number): boolean {
  return leaders.findLast((line) => line.node === node && line.time <= time)?.term !== undefined;
}
