// The client of the workload `actions`. Each call runs one of the adapter's actions or properties.

import {
  type LateFailure,
  type Step,
  type StepInput,
  type StepResult,
  stepText,
  testBugCode,
} from '../../../checkers/actions/steps.ts';
import type { Outcome } from '../../../checkers/history/operation.ts';
import { clientCode } from '../../../harness/core/client-code.ts';
import type { Node } from '../../../harness/core/environment.ts';
import { errorText } from '../../../harness/core/error-text.ts';
import { Stream } from '../../../harness/core/random.ts';
import type { Client } from '../../../harness/core/system.ts';
import { nanosPerMs } from '../../../harness/core/time/clock.ts';
import { type RunTime, realTime } from '../../../harness/core/time/run-time.ts';
import type { Store } from '../adapter.ts';
import { connectOrPause, isDefinite } from '../clients/adapter-client.ts';
import {
  isResponse,
  NoError,
  RefusedError,
  ResultError,
  refuseNoAnswer,
  valueOfReply,
} from '../clients/call-results.ts';
import { withFreshSignal } from '../clients/fresh-signal.ts';
import type { Placement } from '../startup/placement.ts';
import type { StoreCluster } from '../startup/store-cluster.ts';
import type { ActionContext, ActionFields } from './action-fields.ts';
import { type DeclaredStep, declaredSteps } from './declared-steps.ts';
import { runAddresses } from './node-addresses.ts';
import { defaultProgramTimeoutMs, runTestProgram } from './test-program.ts';
import { errorWithLocation, failureOf, testBugOf } from './thrown-errors.ts';

export interface ActionSystem<Connection> {
  readonly adapter: Store<Connection>;
  readonly cluster: StoreCluster<Connection>;
  readonly placement: Placement | undefined;
  readonly directory: string | undefined;
}

/** By the first node of a run. Each run has new nodes, and the clients of all roles agree on which is the first. */
const states = new WeakMap<Node, Promise<unknown>>();
/** Also by the first node: the failures that the run's next completed call will record. */
const lateFailures = new WeakMap<Node, LateFailure[]>();

/** Throws if the node cannot be reached. */
export async function openActionClient<Connection>(
  { adapter, cluster, placement, directory }: ActionSystem<Connection>,
  node: Node,
  opening: AbortSignal,
): Promise<Client> {
  const time = node.time ?? realTime;
  const steps = new Map(declaredSteps(adapter).map((declared) => [declared.step.name, declared]));
  const addresses = runAddresses(node, cluster.nodes, placement);
  const [firstNode = node] = placement === undefined ? cluster.nodes : [...placement.roles().values()].flat();
  const connection = await connectOrPause(adapter, cluster.viewOf(node), time, opening);
  const programTime = new Stopwatch(time);
  const late = lateFailures.get(firstNode) ?? [];
  lateFailures.set(firstNode, late);
  let isSpent = false;

  function withLateFailures(outcome: Outcome, step: string, hasTimedOut: boolean): Outcome {
    if (outcome.type !== 'ok') return outcome;
    const result = (outcome.value ?? {}) as StepResult;
    if (hasTimedOut && result.failure !== undefined) late.push({ step, failure: result.failure });
    if (hasTimedOut || late.length === 0) return outcome;
    return { type: 'ok', value: { ...result, lateFailures: late.splice(0) } };
  }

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
    const timeout = time.timeout(body.timeoutMs ?? defaultProgramTimeoutMs);
    return programTime.measure(() =>
      runTestProgram(body, context, directory, AbortSignal.any([signal, timeout])),
    );
  }

  return {
    // A test program has a timeout of its own.
    startupMs: () => programTime.totalMs,
    get isSpent() {
      return isSpent;
    },
    async invoke({ f, value }, signal) {
      const declared = steps.get(f) as DeclaredStep;
      let outcome: Outcome;
      try {
        const result = await withFreshSignal(signal, (fresh) => run(declared, value as StepInput, fresh));
        outcome = Object.keys(result).length === 0 ? { type: 'ok' } : { type: 'ok', value: result };
      } catch (error) {
        // Even a failed assertion may have left a transaction open.
        isSpent = !(error instanceof RefusedError);
        outcome = outcomeOfError(declared.step, error, adapter.definite);
      }
      return withLateFailures(outcome, f, signal.aborted);
    },
    close: async () => void (await adapter.disconnect?.(connection)),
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
  if (kind === 'action') throw new NoError('it returned false');
  return { failure: { summary: 'it returned false' } };
}

function outcomeOfError(step: Step, error: unknown, definite: Store['definite']): Outcome {
  const failure = failureOf(error);
  if (failure !== undefined) return { type: 'ok', value: { failure } };
  const problem = testBugOf(error);
  if (problem !== undefined)
    return { type: 'info', error: { code: testBugCode, message: `bug in ${stepText(step)}: ${problem}` } };
  const message = errorText(error);
  if (isDefinite(error, definite)) return { type: 'fail', error: { code: 'refused', message } };
  return { type: 'info', error: { code: 'store-error', message } };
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
