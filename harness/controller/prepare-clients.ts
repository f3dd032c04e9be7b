// Decides which node each client thread talks to, and which of the workload's calls it leaves out.

import type { Op } from '../../checkers/history/operation.ts';
import { defined } from '../core/defined.ts';
import type { Node, NodeName } from '../core/environment.ts';
import type { Stream } from '../core/random.ts';
import { clientNodes } from '../core/roles.ts';
import type { Client } from '../core/system.ts';
import { adds } from '../facts/additions.ts';
import { EarlyTimeouts } from './interpreter/early-timeouts.ts';
import type { InterpreterOptions } from './interpreter/interpreter.ts';
import { paddingClient } from './interpreter/padding-client.ts';
import { RefusedCalls } from './interpreter/refused-calls.ts';
import { stoppedCalls } from './interpreter/stopped-calls.ts';
import type { ScheduleOptions } from './phases/schedule-options.ts';
import { clientsWaitForResume } from './phases/wait-for-resume.ts';
import type { RunningTest } from './state/running-test.ts';
import type { TestPlan } from './state/test-plan.ts';

type ClientOptions = Omit<InterpreterOptions, 'generator' | 'nemesis' | 'clock' | 'record' | 'signal'>;

export interface Clients {
  readonly interpreter: ClientOptions;
  readonly schedule: Pick<ScheduleOptions, 'stream' | 'restraint'>;
  observe(op: Op): void;
}

/** Starts client processes before the history begins, so that they take no time from the warm-up. */
export async function startClients(test: RunningTest): Promise<Disposable | undefined> {
  const { plan, state } = test;
  const { startClients: start } = plan.system;
  if (start === undefined) return undefined;
  const findNode = assignThreads(test);
  const targets = Array.from({ length: plan.summary.concurrency }, (_, thread) => findNode(thread));
  return state.stage('clients up', () => start(targets, state.end.signal, plan.workload.object));
}

export function prepareClients(test: RunningTest, stream: Stream): Clients {
  const { plan } = test;
  const { summary, workload } = plan;
  const findNode = assignThreads(test);
  const nodeOf = (thread: number): NodeName => findNode(thread).name;
  const isStopped = plan.stopped && stoppedCalls(plan.stopped);
  const refused = plan.avoidRefusals ? new RefusedCalls(nodeOf, workload.reads) : undefined;
  const early = earlyTimeoutsOf(test);
  const isHermetic = plan.environment.simulatesController === true;
  return {
    interpreter: {
      threads: summary.concurrency,
      nodeOf,
      openClient: (thread, _process, signal) =>
        openClient(plan, findNode(thread), signal, (node) => early?.avoids(thread, node) === true),
      ...(early && { watchCall: (call) => early.watch(call) }),
      opTimeoutMs: summary.opTimeoutMs,
      isLeftOut: (planned, now) => isStopped?.(planned, now) === true || refused?.isLeftOut(planned) === true,
      findReplyMismatch: workload.findReplyMismatch,
      ...defined({ answers: workload.answers, isOwnCall: plan.isOwnCall }),
      ...(isHermetic && { stream: stream.fork('threads'), hasThreadStreams: true }),
    },
    schedule: { stream, ...(plan.waitForResume && { restraint: clientsWaitForResume(nodeOf) }) },
    observe(op) {
      refused?.observe(op);
      early?.observe(op);
    },
  };
}

function earlyTimeoutsOf({ plan: { summary, workload }, time }: RunningTest): EarlyTimeouts | undefined {
  if (!adds(summary, 'early-timeouts')) return undefined;
  return new EarlyTimeouts({
    nodes: summary.nodes,
    writes: workload.progressCalls ?? [],
    timers: time.timers,
  });
}

/** The nodes that serve clients get the threads in turn. */
function assignThreads({ plan, environment }: RunningTest): (thread: number) => Node {
  const names = clientNodes(plan.summary);
  const serving = environment.nodes.filter(({ name }) => names.includes(name));
  return (thread) => {
    const node = serving[thread % serving.length];
    if (node === undefined) throw new Error(`thread ${thread} has no node`);
    return node;
  };
}

async function openClient(
  { system, workload, summary, isOwnCall }: TestPlan,
  node: Node,
  signal: AbortSignal,
  isAvoided: (node: NodeName) => boolean,
): Promise<Client> {
  const client = await system.openClient(node, signal, workload.object, isOwnCall);
  client.avoid?.(isAvoided);
  const { largeValueBytes: bytes } = summary;
  return bytes === undefined ? client : paddingClient(client, bytes);
}
