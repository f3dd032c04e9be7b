// Runs a user's scenario, and says how it ended and on which line.

import { AssertionError } from 'node:assert';
import { basename } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { durationText } from '../../checkers/time-text.ts';
import type { CallOutcome, Scenario, Verbs } from '../api/scenario.ts';
import { isInPackage, placesOf } from '../core/error-place.ts';
import { errorText } from '../core/error-text.ts';
import { UsageError } from '../core/errors.ts';
import { isFailedAssertion } from '../core/failed-assertion.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import type { ScenarioEnd } from '../facts/scenario-end.ts';
import { nodeNames } from '../nemesis/fault-context.ts';
import { ImpossibleStep } from './impossible-step.ts';
import type { Stage } from './script.ts';
import { makeVerbs, type Verb, type Vocabulary } from './verbs.ts';

export interface ScenarioRun extends Vocabulary {
  readonly scenario: Scenario;
  /** For an error without a line. */
  readonly name: string;
  readonly timeLimitMs: number;
}

type Failure = Omit<Extract<ScenarioEnd, { place: string }>, 'steps'>;

interface OpenStep {
  readonly verb: string;
  readonly place: string;
  readonly ended: PromiseWithResolvers<void>;
  lastAttempt?: CallOutcome;
}

/** What they wait for may never happen. */
const droppedWaits = ['leader', 'until'];
const maxReasonLength = 300;

export async function runScenario(stage: Stage, run: ScenarioRun): Promise<ScenarioEnd> {
  const table = makeVerbs(stage, run);
  const stopped = Promise.withResolvers<Failure>();
  const open = new Set<OpenStep>();
  const missed = new Set<string>();
  let steps = 0;

  /** An impossible step ends the scenario, and never settles, so no `catch` can hide it. */
  function watched(verb: string, act: Verb): (...args: unknown[]) => Promise<unknown> {
    return async function step(...args) {
      const current: OpenStep = { verb, place: callerOf(step) ?? run.name, ended: Promise.withResolvers() };
      const onRetry = (outcome: CallOutcome): void => void (current.lastAttempt = outcome);
      open.add(current);
      steps++;
      try {
        return await act(args, { place: current.place, onRetry, onMissed: () => missed.add(current.place) });
      } catch (error) {
        // The condition of `until` is the user's own code.
        if (!(error instanceof ImpossibleStep || error instanceof UsageError)) throw error;
        stopped.resolve(impossibleStep(current, error.message));
        return await new Promise(() => {});
      } finally {
        open.delete(current);
        current.ended.resolve();
      }
    };
  }

  /** It stops the scenario too, so that a `catch` or a race cannot hide it. */
  function assert(condition: unknown, message = 'the condition is false'): void {
    const remedy = whyAlwaysTrue(condition);
    if (remedy !== undefined) {
      stopped.resolve(impossibleStep({ verb: 'assert', place: callerOf(assert) ?? run.name }, remedy));
      throw new ImpossibleStep(remedy);
    }
    if (condition) return;
    const error = new AssertionError({ message, stackStartFn: assert });
    stopped.resolve(thrownBy(run, error));
    throw error;
  }

  /** Those that the scenario has not awaited, as in `forEach`, and those that follow from them. */
  async function remainingSteps(): Promise<void> {
    for (;;) {
      const step = open.values().find(({ verb }) => !droppedWaits.includes(verb));
      if (step === undefined) return;
      await step.ended.promise;
      await stage.sleep(1);
    }
  }

  async function play(): Promise<Failure | undefined> {
    const verbs = table.entries().map(([verb, act]) => [verb, watched(verb, act)]);
    const nodes = nodeNames(stage.context.environment);
    try {
      await run.scenario({ ...Object.fromEntries(verbs), nodes: [...nodes], assert } as Verbs);
      await remainingSteps();
      return undefined;
    } catch (error) {
      return thrownBy(run, error);
    }
  }

  const late = stage.sleep(run.timeLimitMs).then(() => outOfTime(run, [...open].at(-1)));
  const failure = await Promise.race([stopped.promise, play(), late]);
  if (failure === undefined && steps === 0)
    return { kind: 'impossible', place: run.name, reason: 'it made no step', steps };
  if (failure === undefined)
    return { kind: 'finished', steps, ...(missed.size > 0 && { missedTriggers: [...missed] }) };
  stage.cancelSteps();
  return { ...failure, steps };
}

function whyAlwaysTrue(condition: unknown): string | undefined {
  if (typeof condition === 'function') return 'it got a function; call it, or wait for it with `await until`';
  return typeof Object(condition).then === 'function' ? 'it got a promise; add `await`' : undefined;
}

function impossibleStep({ verb, place }: Pick<OpenStep, 'verb' | 'place'>, why: string): Failure {
  return { kind: 'impossible', place, reason: `${verb} could not happen: ${why}` };
}

function outOfTime({ name, timeLimitMs }: ScenarioRun, step: OpenStep | undefined): Failure {
  const limit = `the time limit of ${durationText(timeLimitMs * nanosPerMs)}`;
  if (step === undefined) {
    const reason = `it was waiting for something other than a verb at ${limit}; to pause, use the verb sleep`;
    return { kind: 'impossible', place: name, reason };
  }
  const { node, error } = step.lastAttempt ?? {};
  const last =
    node === undefined ? '' : `; its last attempt, at ${node}, got ${error?.message ?? error?.code}`;
  return {
    kind: 'impossible',
    place: step.place,
    reason: `${step.verb} was still waiting at ${limit}${last}`,
  };
}

function thrownBy({ name }: ScenarioRun, error: unknown): Failure {
  const isAssertion = isFailedAssertion(error);
  const text = isAssertion ? (error as Error).message : errorText(error);
  const reason = stripVTControlCharacters(text).replaceAll(/\s+/g, ' ').trim().slice(0, maxReasonLength);
  const hint =
    error instanceof ReferenceError ? '; if that is a verb, add it to the parameter of the scenario' : '';
  return { kind: isAssertion ? 'assertion' : 'error', place: placeOf(error) ?? name, reason: reason + hint };
}

function callerOf(called: (...args: never[]) => unknown): string | undefined {
  const trace = {};
  Error.captureStackTrace(trace, called);
  return placeOf(trace);
}

/** The innermost line outside of packages, such as an assertion library. The scenarios that come with Faultline are in one themselves. */
function placeOf(error: unknown): string | undefined {
  const places = placesOf(error);
  const place = places.find((each) => !isInPackage(each)) ?? places[0];
  return place && `${basename(place.file)}:${place.line}`;
}
