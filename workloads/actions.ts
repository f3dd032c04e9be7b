// Runs an adapter's actions concurrently, and its `always` properties in between. At the end, it checks all properties until the
// `eventually` ones hold. After the quiet time, it checks them again and runs the actions once more.

import {
  actions,
  awaitUnfinishedCall,
  hasPassed,
  isUnrecognized,
  type Step,
  type StepInput,
} from '../checkers/actions/steps.ts';
import type { Op } from '../checkers/history/operation.ts';
import type { Stream } from '../harness/core/random.ts';
import { concurrencyLimit } from '../harness/generator/feedback.ts';
import { type OpGenerator, pipe, type Wrapper, wrapper } from '../harness/generator/generator.ts';
import { flipFlop, phases } from '../harness/generator/order.ts';
import { any, mix } from '../harness/generator/parallel.ts';
import { none, repeat, sequence } from '../harness/generator/sources.ts';
import { onThreads } from '../harness/generator/threads.ts';
import { delay } from '../harness/generator/timing.ts';
import { whileProgressing } from './backlog.ts';
import { furtherRounds } from './further-rounds.ts';
import type { WorkloadParts, WorkloadSize } from './registry.ts';

const checkIntervalMs = 100;
/** A process is expensive to start, and takes no simulated time to do so. */
const commandIntervalMs = 500;
/** Job queues commonly need a minute to notice that a worker has died. */
export const defaultDeadlineMs = 120_000;
/** Outlasts the common leases and visibility timeouts of 30 s, and the sweep that follows them. */
export const simulatedQuietTimeMs = 65_000;
/** An action may take much longer than a store's read or write, so short phases wait for it. */
const firstSuccessTimeoutsMs = { function: 15_000, command: 60_000 };

export function actionsWorkload({
  steps = [],
  idOffset = 0,
  quietTimeMs = 0,
  finalTimeoutMs = defaultDeadlineMs,
  stream,
  nodes,
  concurrency,
}: WorkloadSize): WorkloadParts {
  const callsOf = (kind: Step['kind']): OpGenerator[] =>
    namesOf(
      steps.filter(({ isCommand }) => !isCommand),
      kind,
    ).map((f) => repeat({ f }));
  // Few test programs can run beside a copy of themselves.
  const commands = steps
    .filter(({ kind, isCommand }) => isCommand && kind !== 'eventually')
    .map(({ name }) => pipe(repeat({ f: name }), delay(commandIntervalMs), concurrencyLimit(1)));
  const checks = pipe(flipFlop(...callsOf('always')), delay(checkIntervalMs));
  const inputs = withInputs(idOffset, stream.fork('inputs'));
  const [always, eventually] = [namesOf(steps, 'always'), namesOf(steps, 'eventually')];
  const names = steps.map(({ name }) => name);
  const generator = pipe(any(mix(stream, ...callsOf('action')), checks, ...commands), inputs);
  const required = namesOf(steps, 'action');
  const size = { nodes, concurrency, actions: required };
  return {
    calls: names,
    answers: [...names, awaitUnfinishedCall],
    reads: [...always, ...eventually, awaitUnfinishedCall],
    generator,
    finalGenerator: pipe(finalChecks(always, eventually, size), inputs),
    finalSeesAll: true,
    // A user who has lowered the timeout claims that the system is that fast.
    ...(finalTimeoutMs >= defaultDeadlineMs && {
      finalTimeLimit: (timeoutMs, onTimeout) => whileProgressing(required, timeoutMs, onTimeout),
    }),
    ...(quietTimeMs > 0 && {
      recheck: { quietTimeMs, generator: pipe(rechecks(always, eventually, size), inputs) },
      lapGenerator: generator,
    }),
    lapCalls: [...required, ...always],
    closingGenerator: awaitUnfinished(finalTimeoutMs, Math.min(nodes, concurrency)),
    firstSuccessTimeoutMs: firstSuccessTimeoutsMs[commands.length === 0 ? 'function' : 'command'],
    checker: { checker: actions, steps },
    required,
    progressCalls: required,
  };
}

function namesOf(steps: readonly Step[], kind: Step['kind']): readonly string[] {
  return steps.filter((step) => step.kind === kind).map(({ name }) => name);
}

/** A node that has never answered a property gets this many tries, once the property holds elsewhere. It may be a standby. */
const maxTriesOfSilentNode = 2;
/** One that has served before, or throws an unrecognized error, may just shed load, lag behind, or have closed its idle connections. */
const maxTriesAfterErrors = 10;

interface Size extends Pick<WorkloadSize, 'nodes' | 'concurrency'> {
  readonly actions: readonly string[];
}

/**
 * Tries each `eventually` property on one node after the other, since few test programs can run beside a copy of themselves. Each
 * round ends with the `always` properties, so that they see the state in which the others came to hold.
 */
function finalChecks(
  always: readonly string[],
  eventually: readonly string[],
  { nodes, concurrency, actions: actionNames }: Size,
  earlierAnswers: readonly Op[] = [],
): OpGenerator {
  const once = (names: readonly string[]): OpGenerator => sequence(names.map((f) => ({ f })));
  const nodeOf = (process: Op['process']): number => (Number(process) % concurrency) % nodes;
  const isOpen = (f: string, node: number, final: readonly Op[], served: readonly Op[]): boolean => {
    const isOwn = (op: Op): boolean => nodeOf(op.process) === node;
    const calls = final.filter((op) => op.f === f);
    const own = calls.filter(isOwn);
    if (own.some(({ type }) => type === 'ok')) return !own.some(hasPassed);
    const firstPass = calls.find(hasPassed);
    if (firstPass === undefined || own.length < maxTriesOfSilentNode) return true;
    const since = own.filter(({ index }) => index > firstPass.index);
    const mayAnswer = own.slice(-1).some(isUnrecognized) || served.some(isOwn) || earlierAnswers.some(isOwn);
    return mayAnswer && since.length < maxTriesAfterErrors;
  };
  const round = (final: readonly Op[], served: readonly Op[]): readonly OpGenerator[] =>
    Array.from({ length: Math.min(nodes, concurrency) }, (_, node) => {
      const open = eventually.filter((f) => isOpen(f, node, final, served));
      return open.length === 0
        ? []
        : pipe(
            once(open),
            onThreads((thread) => nodeOf(thread) === node),
          );
    }).flat();
  const next = (final: readonly Op[], served: readonly Op[]): OpGenerator | undefined => {
    const waiting = round(final, served);
    if (waiting.length > 0) return phases(...waiting, once(always));
    const unanswered = always.filter((f) => final.findLast((op) => op.f === f)?.type !== 'ok');
    return unanswered.length > 0 ? once(unanswered) : undefined;
  };
  const needs = (op: Op): boolean => op.type === 'ok' && actionNames.includes(op.f);
  return pipe(phases(...round([], []), once(always)), furtherRounds({ needs, next }));
}

/** The same checks again, but for the `eventually` properties that have missed their deadline already. */
function rechecks(always: readonly string[], eventually: readonly string[], size: Size): OpGenerator {
  const isDecided = ({ f, type }: Op): boolean => type === 'ok' && eventually.includes(f);
  return afterEvents(isDecided, (answers) => {
    const lastAnswers = [...new Map(answers.map((op) => [`${op.node} ${op.f}`, op])).values()];
    const hasHeld = (f: string): boolean => {
      const own = lastAnswers.filter((op) => op.f === f);
      return own.length > 0 && own.every(hasPassed);
    };
    return finalChecks(always, eventually.filter(hasHeld), size, answers);
  });
}

/** Like any call, the wait needs a connection, so it tries one node after the other. */
function awaitUnfinished(timeoutMs: number, nodes: number): OpGenerator {
  const next = (tries: readonly Op[], timedOut: readonly Op[]): OpGenerator | undefined =>
    timedOut.length === 0 || tries.length >= nodes || tries.some(hasPassed)
      ? undefined
      : pipe(
          repeat({ f: awaitUnfinishedCall, value: timeoutMs }, 1),
          onThreads((thread) => thread === tries.length),
        );
  return pipe(none, furtherRounds({ needs: ({ error }) => error?.code === 'timeout', next }));
}

/** Becomes the generator that `make` returns for the selected events, when it is first asked. */
function afterEvents(
  selects: (event: Op) => boolean,
  make: (events: readonly Op[]) => OpGenerator,
  events: readonly Op[] = [],
): OpGenerator {
  const self: OpGenerator = {
    next: (context) => make(events).next(context),
    update: (_, event) => (selects(event) ? afterEvents(selects, make, [...events, event]) : self),
  };
  return self;
}

/** Gives each call the next ID, and the seed of its random numbers. */
function withInputs(idOffset: number, stream: Stream): Wrapper {
  return wrapper(0, {
    next(self, context) {
      const next = self.inner.next(context);
      if (next.kind !== 'op') return self.pass(next);
      const value: StepInput = { id: idOffset + self.state + 1, seed: stream.integer(self.state, 2 ** 31) };
      return self.pass(next, self.state, { ...next.op, call: { ...next.op.call, value } });
    },
    update: (self, context, event) =>
      self.around(self.inner.update(context, event), self.state + Number(event.type === 'invoke')),
  });
}
