// Collects the evidence for a simulated store's violation in two replays: the first shows which calls matter, and the second
// captures the code behind them.

import { plural } from '../../../../checkers/plural.ts';
import { isClientMessage } from '../../../../reports/model/cause/merged-steps.ts';
import { operationNumber } from '../../../../reports/model/operations/operation-numbers.ts';
import { capitalized } from '../../../../reports/model/violation/describe-violation.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import { type Evidence, type Frame, noEvidence, type Step } from '../../../run-directory/explanation.ts';
import type { TestRun } from '../../../run-directory/finished-run.ts';
import type { RunViolation } from '../../runner/run-violation.ts';
import type { Inspector, Watch } from '../inspection/inspector.ts';
import { type Call, clientMachine, type Journal } from '../inspection/journal.ts';
import { type ResolvedStacks, resolveStacks, symbolsFor, withSources } from '../stacks/resolve-stacks.ts';
import type { Symbols } from '../stacks/symbols.ts';
import { codeOfCall } from './code-of-call.ts';
import type { FollowedOperation } from './follow-operation.ts';
import { type CallStep, stepOf, stepsOf } from './steps.ts';
import { Tracker, type Trail } from './trail.ts';

const maxCertainSteps = 24;
const maxUncertainSteps = 12;
const maxStacks = 60;
/** How long before the violation the journal's payloads are still read. */
const maxLookBack = 60_000 * nanosPerMs;

export async function collectEvidence(
  run: TestRun,
  violation: RunViolation,
  inspector: Inspector,
): Promise<Evidence> {
  const since = (violation.counterexample?.from ?? -Infinity) - maxLookBack;
  const replay = await inspector.replay({ since, savesCalls: true });
  if (replay === undefined)
    return {
      ...noEvidence,
      gaps: ['There are no steps, because `why` was interrupted or had no time left.'],
    };
  if (!replay.isIdentical)
    return {
      ...noEvidence,
      gaps: [
        'The replay that recorded the calls of this run differed from it, so its calls cannot be shown. "faultline replay" tells whether the run repeats without recording.',
      ],
    };
  const { journal } = replay;
  const trail = new Tracker(run, journal).trailOf(violation);
  const { traffic, moments, operations } = trail;
  const diagrams = operations.map((followed) => ({ followed, ...shownSteps(followed, trail) }));
  const steps = diagrams.flatMap((diagram) => diagram.steps);
  // Replies come early, because their stacks are compared with each other.
  const calls = [
    ...moments.map(({ call }) => call),
    ...[...steps.filter(({ step }) => isClientMessage(step)), ...steps].flatMap(({ call }) => call ?? []),
  ];
  const captured = [...new Set(calls)].filter(({ node }) => node !== clientMachine).slice(0, maxStacks);
  const { stacks, gaps } = await captureStacks(captured, trail, journal, inspector);
  const withCode = ({ step, call }: CallStep, followed: FollowedOperation | undefined): Step => {
    const others = operations.filter((each) => each !== followed);
    const code = call && codeOfCall(call, followed, traffic, stacks, others);
    if (call === undefined || code === undefined) return step;
    const quoted = (frames: readonly Frame[]): Frame[] => withSources(frames, call, journal);
    return {
      ...step,
      code: { stack: quoted(code.stack), returned: quoted(code.returned), elsewhere: quoted(code.elsewhere) },
    };
  };
  return {
    highlights: moments.map(({ text, call, followed, isGuess }) => ({
      text,
      ...(isGuess && { isGuess }),
      step: withCode({ step: stepOf(call, traffic, followed), call }, followed),
    })),
    diagrams: diagrams.map(({ followed, steps: own, omitted }) => ({
      title: capitalized(trail.nameOf(followed)),
      operation: operationNumber(run.history, followed.operation.id),
      steps: own.map((step) => withCode(step, followed)),
      notes: notesOn(followed, omitted),
    })),
    gaps: [...gaps],
  };
}

/** The requests and replies, the steps that matter, and the first of the certain and of the uncertain ones. */
function shownSteps(
  followed: FollowedOperation,
  { traffic, until, moments }: Trail,
): { steps: readonly CallStep[]; omitted: number } {
  const all = stepsOf(followed, traffic, until);
  const first = new Set([
    ...all.filter(({ step }) => !step.isUncertain).slice(0, maxCertainSteps),
    ...all.filter(({ step }) => step.isUncertain).slice(0, maxUncertainSteps),
    ...all.filter(({ step }) => isClientMessage(step)).slice(-maxCertainSteps),
  ]);
  const steps = all.filter(
    (each) =>
      first.has(each) || each.step.kind === 'failure' || moments.some(({ call }) => call === each.call),
  );
  return { steps, omitted: all.length - steps.length };
}

function notesOn({ exchange }: FollowedOperation, omitted: number): string[] {
  return [
    exchange.requests.length === 0 && 'No request of this operation was found on the network.',
    exchange.isShared &&
      'Other operations used the same connection at that time, so the request and the reply may be theirs.',
    omitted > 0 && `It had ${plural(omitted, 'more step')} than are shown.`,
  ].filter((note) => note !== false);
}

async function captureStacks(
  calls: readonly Call[],
  trail: Trail,
  journal: Journal,
  inspector: Inspector,
): Promise<ResolvedStacks> {
  const symbols = await symbolsFor(calls, journal);
  const stacks = calls.filter(({ program = -1 }) => symbols.get(program)?.hasStacks).map(({ id }) => id);
  if (stacks.length === 0) return resolveStacks(symbols, journal);
  const replay = await inspector.replay({
    stacks,
    watches: watchesFor(trail, calls, symbols),
    since: Infinity,
  });
  if (replay?.isIdentical) return resolveStacks(symbols, replay.journal);
  const reason =
    replay === undefined
      ? '`why` was interrupted or had no time left'
      : 'the replay that captures them differed from the run';
  return { stacks: new Map(), gaps: [`There are no stacks, because ${reason}.`] };
}

/** For each operation and process, the period from its first call to the last captured one. */
function watchesFor(
  { operations }: Trail,
  captured: readonly Call[],
  symbols: ReadonlyMap<number, Symbols>,
): readonly Watch[] {
  const processOf = ({ node, process }: Pick<Call, 'node' | 'process'>): string => `${node}/${process}`;
  const periods = operations.flatMap(({ calls }) =>
    [...Map.groupBy(calls.keys(), processOf).values()].flatMap((inProcess): Watch[] => {
      const [first, last] = [inProcess[0], inProcess.findLast((call) => captured.includes(call))];
      const addresses = symbols.get(last?.program ?? -1)?.watched;
      return first && last && addresses
        ? [{ node: first.node, process: first.process, from: first.time, to: last.time, addresses }]
        : [];
    }),
  );
  const merged: Watch[] = [];
  for (const period of periods.sort((a, b) => a.from - b.from)) {
    const index = merged.findIndex((each) => processOf(each) === processOf(period) && each.to >= period.from);
    const earlier = merged[index];
    if (earlier === undefined) merged.push(period);
    else merged[index] = { ...earlier, to: Math.max(earlier.to, period.to) };
  }
  return merged;
}
