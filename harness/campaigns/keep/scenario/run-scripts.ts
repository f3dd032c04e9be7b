// The scripts that may repeat a run's violation with other seeds, the simplest first.

import { isRead } from '../../../../checkers/history/reads.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import { failingDiskFaults } from '../../../facts/disk-faults.ts';
import { type FocusedRun, mainViolation } from '../../runner/main-violation.ts';
import { occurredAt } from '../../runner/run-violation.ts';
import { acceptsAnyCalls } from '../../why/violation-scripts.ts';
import { callEvents, electionEvents, faultEvents, type RunEvent, triggerEvents } from './run-events.ts';
import { canPrint } from './scenario-source.ts';
import type { Script, Step } from './step.ts';
import { type Pace, stepsOfEvents } from './steps-of-events.ts';

/** A longer script is no easier to read than a schedule. */
const maxSteps = 60;
/** How long the faults outlast the violation, which may come later with another seed. */
const slackMs = 300;
/** The workload's time before the faults of each round, to write what they may lose. */
const leadInMs = 500;

/** A correct node may exit under these faults, so no later step could count on it. */
const mayEndNode: readonly string[] = [...failingDiskFaults, 'corrupt'];

const eager: Pace = { maxIdleMs: 0 };
const brisk: Pace = { maxIdleMs: 300 };
const asRecorded: Pace = { maxIdleMs: 3_000 };

export function scriptsOfRun(run: FocusedRun): readonly Script[] {
  const { history, plan } = run;
  const violation = mainViolation(run);
  // With several roles, neither "the leader" nor "a majority" names any nodes.
  if (violation === undefined || (plan.roles?.length ?? 1) > 1) return [];
  const atMs = (occurredAt(run, violation) ?? history.time(history.length - 1)) / nanosPerMs;
  const faults = faultEvents(run, atMs, atMs + slackMs);
  if (faults.some(({ fault }) => mayEndNode.includes(fault))) return [];
  const elections = electionEvents(run).filter((election) => election.atMs <= atMs);
  const { counterexample } = violation;
  const calls = counterexample && acceptsAnyCalls(plan) ? callEvents(run, counterexample) : [];
  const stepsOf = (events: readonly RunEvent[], pace: Pace): readonly Step[] =>
    stepsOfEvents([...elections, ...triggerEvents(run, atMs), ...events].toSorted(byTime), plan, pace);
  const withCalls = (pace: Pace, rounds: number): Script => ({
    steps: stepsOf([...faults, ...calls], pace),
    rounds,
    hasWorkload: false,
  });
  const withWorkload = (pace: Pace, rounds: number): Script => ({
    steps: [{ kind: 'sleep', ms: leadInMs }, ...stepsOf(faults, pace)],
    rounds,
    hasWorkload: true,
  });
  return [
    // Reads alone could only fail through the workload's keys.
    ...(calls.every(({ call }) => isRead(call, plan.reads))
      ? []
      : [withCalls(eager, 1), withCalls(eager, 10)]),
    ...(faults.length === 0 ? [] : [withWorkload(asRecorded, 5), withWorkload(brisk, 15)]),
  ].filter((script) => script.steps.length <= maxSteps && canPrint(script));
}

function byTime(a: RunEvent, b: RunEvent): number {
  return a.atMs - b.atMs || rankOf(a) - rankOf(b);
}

/** A partition that replaces another one follows its heal. */
function rankOf(event: RunEvent): number {
  if (event.kind === 'trigger') return 0;
  return event.kind === 'heal' && event.fault === 'partition' ? 1 : 2;
}
