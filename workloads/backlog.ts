// Tells a backlog from a loss: a system is still at work for as long as a failing property, or a replica's final reads, keep seeing
// something new.

import { hasPassed, resultOf } from '../checkers/actions/steps.ts';
import type { Op } from '../checkers/history/operation.ts';
import type { Spent } from '../harness/core/catch-up-wait.ts';
import { nanosPerMs } from '../harness/core/time/clock.ts';
import { earlier, type OpGenerator, pending, type Wrapper, wrapper } from '../harness/generator/generator.ts';

/** An answer that changes for another reason must not keep a run waiting forever, so each action is allowed this long, or more if jobs are slow. */
const baseMsPerAction = 2_000;
/** An uptime in minutes looks like a slow job, so slow jobs get at most this much more in all. */
const maxSlowJobsMs = 30 * 60_000;

/** What the failed tries of one property on one node have seen. */
interface Sightings {
  readonly answers: readonly string[];
  /** The first and the latest try since the last new answer. */
  readonly from: number;
  readonly to: number;
}

interface State {
  readonly actions: number;
  readonly seen: Readonly<Record<string, Sightings>>;
  /** The longest time that an answer stayed the same before it changed, which is about as long as a job takes. */
  readonly jobNanos: number;
  readonly startedAt?: number;
  /** When the wait last began anew, and what the run had cost by then. */
  readonly wait?: { readonly from: number; readonly cost: number };
  readonly progressAt: number;
}

type Answers = (op: Op) => readonly (readonly [subject: string, answer: string])[];

const failedProperty: Answers = (op) => {
  const { failure, received, output } = resultOf(op);
  return failure === undefined ? [] : [[`${op.node} ${op.f}`, JSON.stringify([failure, received, output])]];
};

interface Extension {
  /** The system calls that the nodes have made so far. */
  readonly cost?: (() => number) | undefined;
  /** Once the timeout has passed, it returns the whole wait, given the newest answer about each subject and what it has taken since the latest progress. */
  readonly waitMs: (newest: ReturnType<Answers>, spent: Spent) => number;
}

/** Like `timeLimit`, but the time counts from the latest progress. Needs the events of the whole run. */
export function whileProgressing(
  actions: readonly string[],
  timeoutMs: () => number,
  onTimeout: OpGenerator,
  answersOf: Answers = failedProperty,
  { cost = () => 0, waitMs }: Extension = { waitMs: timeoutMs },
): Wrapper {
  return wrapper<State>(
    { actions: 0, seen: {}, jobNanos: 0, progressAt: 0 },
    {
      next(self, context) {
        const { startedAt = context.time, progressAt, actions: count, jobNanos } = self.state;
        const maxNanos =
          count * baseMsPerAction * nanosPerMs + Math.min(2 * count * jobNanos, maxSlowJobsMs * nanosPerMs);
        const from = Math.min(Math.max(startedAt, progressAt), startedAt + maxNanos);
        const wait = self.state.wait?.from === from ? self.state.wait : { from, cost: cost() };
        const timeoutAt = from + timeoutMs() * nanosPerMs;
        const spent = (): Spent => ({
          waitedMs: (context.time - from) / nanosPerMs,
          systemCalls: cost() - wait.cost,
        });
        const deadline =
          context.time < timeoutAt
            ? timeoutAt
            : from + waitMs(newestAnswers(self.state), spent()) * nanosPerMs;
        const state = wait === self.state.wait ? self.state : { ...self.state, startedAt, wait };
        const next = self.inner.next(context);
        if (context.time >= deadline && next.kind !== 'exhausted') return onTimeout.next(context);
        if (next.kind !== 'pending') return self.pass(next, state);
        return pending(self.around(next.rest, state), earlier(next.until, deadline));
      },
      update(self, context, op) {
        const answers = self.state.startedAt === undefined ? [] : answersOf(op);
        const count =
          self.state.actions + Number(answers.length === 0 && actions.includes(op.f) && hasPassed(op));
        const state = answers.reduce(
          (before, [subject, answer]) => withAnswer(before, subject, answer, op.time),
          { ...self.state, actions: count },
        );
        return self.around(self.inner.update(context, op), state);
      },
    },
  );
}

function newestAnswers({ seen }: State): ReturnType<Answers> {
  return Object.entries(seen).map(([subject, { answers }]) => [subject, answers.at(-1) ?? '']);
}

function withAnswer(state: State, subject: string, answer: string, time: number): State {
  const last = state.seen[subject];
  if (last?.answers.includes(answer))
    return { ...state, seen: { ...state.seen, [subject]: { ...last, to: time } } };
  return {
    ...state,
    seen: { ...state.seen, [subject]: { answers: [...(last?.answers ?? []), answer], from: time, to: time } },
    ...(last && { progressAt: time, jobNanos: Math.max(state.jobNanos, last.to - last.from) }),
  };
}
