// The client of the workload `actions`. Each call runs one of the adapter's actions or properties.

import {
  awaitUnfinishedCall,
  type Step,
  type StepInput,
  type StepResult,
  stepText,
} from '../../../checkers/actions/steps.ts';
import { returnedFalse } from '../../../checkers/history/answers-no.ts';
import type { Call, Outcome } from '../../../checkers/history/operation.ts';
import type { ActionContext, ActionFields } from '../../../harness/api/adapter-actions.ts';
import { clientCode } from '../../../harness/core/client-code.ts';
import { defined } from '../../../harness/core/defined.ts';
import type { Node } from '../../../harness/core/environment.ts';
import { withHttpStatus } from '../../../harness/core/http-responses.ts';
import { Stream } from '../../../harness/core/random.ts';
import type { Client } from '../../../harness/core/system.ts';
import { nanosPerMs } from '../../../harness/core/time/clock.ts';
import { type RunTime, realTime } from '../../../harness/core/time/run-time.ts';
import type { Store } from '../adapter.ts';
import { connectOrPause } from '../clients/adapter-client.ts';
import {
  isResponse,
  NoError,
  RefusedError,
  ResultError,
  refuseNoAnswer,
  valueOfReply,
} from '../clients/call-results.ts';
import { withFreshSignal } from '../clients/fresh-signal.ts';
import { KeptConnection } from '../clients/kept-connection.ts';
import type { Placement } from '../startup/placement.ts';
import type { StoreCluster } from '../startup/store-cluster.ts';
import { type DeclaredStep, declaredSteps } from './declared-steps.ts';
import { outcomeOfError } from './error-outcomes.ts';
import { runAddresses } from './node-addresses.ts';
import { requiredPrograms } from './probe-programs.ts';
import { ProgramRunner } from './program-runner.ts';
import { ReceivedData } from './received-data.ts';
import { RunningCalls } from './running-calls.ts';
import { errorWithLocation } from './thrown-errors.ts';

export interface ActionSystem<Connection> {
  readonly adapter: Store<Connection>;
  readonly cluster: StoreCluster<Connection>;
  readonly placement: Placement | undefined;
  readonly directory: string | undefined;
}

/** By the first node of a run. Each run has new nodes, and the clients of all roles agree on which is the first. */
const states = new WeakMap<Node, Promise<unknown>>();
/** Also by the first node. */
const runningCalls = new WeakMap<Node, RunningCalls>();
const programRunners = new WeakMap<Node, ProgramRunner>();

/** Throws if the node cannot be reached. */
export async function openActionClient<Connection>(
  { adapter, cluster, placement, directory }: ActionSystem<Connection>,
  node: Node,
  opening: AbortSignal,
  keepsConnection = false,
): Promise<Client> {
  const time = node.time ?? realTime;
  const steps = new Map(declaredSteps(adapter).map((declared) => [declared.step.name, declared]));
  const addresses = runAddresses(node, cluster.nodes, placement);
  const [firstNode = node] = placement === undefined ? cluster.nodes : [...placement.roles().values()].flat();
  const connection = await connectOrPause(adapter, cluster.viewOf(node), time, opening);
  const waitTime = new Stopwatch(time);
  const running = runningCalls.get(firstNode) ?? new RunningCalls();
  runningCalls.set(firstNode, running);
  // A program may know the address of a running cluster by itself.
  const required = cluster.isAdopted ? undefined : requiredPrograms([...steps.values()]);
  const programs = programRunners.get(firstNode) ?? new ProgramRunner(required, directory, time);
  programRunners.set(firstNode, programs);
  const kept = keepsConnection ? new KeptConnection() : undefined;
  let isSpent = false;

  async function run(
    { step, body }: DeclaredStep,
    { id, seed }: StepInput,
    signal: AbortSignal,
  ): Promise<StepResult> {
    if (!states.has(firstNode)) states.set(firstNode, createState(adapter as ActionFields));
    const numbers = Stream.of(seed).source();
    const context: ActionContext = {
      ...addresses,
      id,
      state: await states.get(firstNode),
      random: () => numbers.next(),
    };
    if (typeof body === 'function')
      return resultOfAnswer(
        step,
        await clientCode.run(stepText(step), () => body.call(adapter, connection, context, signal)),
      );
    return waitTime.measure(() => programs.run(step.kind, body, context, signal));
  }

  async function invoke({ f, value }: Call, signal: AbortSignal): Promise<Outcome> {
    if (f === awaitUnfinishedCall) {
      const left = await waitTime.measure(() => running.awaitAll(time, Number(value), signal));
      return { type: 'ok', value: { ...left, ...running.takeLateFailures() } };
    }
    const declared = steps.get(f) as DeclaredStep;
    const end = running.begin(declared.step);
    using data = declared.step.kind === 'eventually' ? new ReceivedData(signal) : undefined;
    let outcome: Outcome;
    try {
      const result = await withFreshSignal(signal, (fresh) => run(declared, value as StepInput, fresh));
      outcome = Object.keys(result).length === 0 ? { type: 'ok' } : { type: 'ok', value: result };
      kept?.noteSuccess();
    } catch (error) {
      outcome = outcomeOfError(error, declared.step, adapter, signal.aborted);
      // Even a failed assertion may have left a transaction open.
      isSpent = !(kept?.survives(error, outcome.type === 'fail') || error instanceof RefusedError);
    }
    const result = (outcome.type === 'ok' ? (outcome.value ?? {}) : {}) as StepResult;
    end(signal.aborted ? result.failure : undefined);
    const late = outcome.type === 'ok' && !signal.aborted ? running.takeLateFailures() : {};
    const more = { ...late, ...defined({ received: result.failure && data?.digest() }) };
    return Object.keys(more).length === 0 ? outcome : { type: 'ok', value: { ...result, ...more } };
  }

  return {
    // A test program has a timeout of its own, and so has the wait for unfinished calls.
    startupMs: () => waitTime.totalMs,
    get isSpent() {
      return isSpent;
    },
    invoke: (call, signal) => withHttpStatus(() => invoke(call, signal)),
    close: async () => {
      await adapter.disconnect?.(connection);
    },
  };
}

async function createState(adapter: ActionFields): Promise<unknown> {
  try {
    return adapter.state === undefined ? {} : await adapter.state();
  } catch (error) {
    throw new ResultError(`state threw an error: ${errorWithLocation(error)}`);
  }
}

/** A result that means "no" must not pass for a success. */
async function resultOfAnswer({ name, kind }: Step, answer: unknown): Promise<StepResult> {
  // Other objects are often a library's handles, which have promises of their own.
  if (Array.isArray(answer) || answer instanceof Error) refuseNoAnswer(answer, 'it');
  if (isResponse(answer)) await valueOfReply(answer, name);
  if (answer !== false) return {};
  if (kind === 'action') throw new NoError(returnedFalse('it'));
  return { failure: { summary: 'it returned false' } };
}

class Stopwatch {
  readonly #time: RunTime;
  #finishedMs = 0;
  #startedAt: number | undefined;

  constructor(time: RunTime) {
    this.#time = time;
  }

  get totalMs(): number {
    return (
      this.#finishedMs +
      (this.#startedAt === undefined ? 0 : (this.#time.now() - this.#startedAt) / nanosPerMs)
    );
  }

  async measure<T>(work: () => Promise<T>): Promise<T> {
    this.#startedAt = this.#time.now();
    try {
      return await work();
    } finally {
      this.#finishedMs = this.totalMs;
      this.#startedAt = undefined;
    }
  }
}
