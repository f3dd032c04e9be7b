// Makes the faults of a plan, and combines them into the run's nemesis.

import { faultSpans } from '../../checkers/faults/fault-spans.ts';
import type { Op } from '../../checkers/history/operation.ts';
import { defined } from '../core/defined.ts';
import { diskTimeoutMs } from '../core/process/lossy-disk.ts';
import type { Stream } from '../core/random.ts';
import type { LeaderClaim } from '../core/system.ts';
import { nanosPerMs } from '../core/time/clock.ts';
import { awaitLeader } from '../nemesis/await-leader.ts';
import { needsRareCode } from '../nemesis/await-rare-code.ts';
import { composeNemesis, type NamedNemesis } from '../nemesis/compose.ts';
import {
  basicContext,
  type FaultContext,
  type FaultSettings,
  nodeNames,
  type Pace,
  type RunView,
} from '../nemesis/fault-context.ts';
import { WriteEvidence } from '../nemesis/leaders/write-evidence.ts';
import type { FaultCall, Nemesis } from '../nemesis/nemesis.ts';
import { planOutages } from '../nemesis/outages.ts';
import { nodeStates } from '../nemesis/process/node-states.ts';
import type { RaftMessages } from '../nemesis/raft-messages.ts';
import { faultBands, makeFault } from '../nemesis/registry.ts';
import { trackReachedNodes } from '../nemesis/roles/reached-roles.ts';
import { withoutCompleted } from '../nemesis/roles/role-context.ts';
import { Triggers } from '../nemesis/triggers/triggers.ts';
import { isKnownViolation, majorityCheck, majoritySignature } from '../verdict/names.ts';
import type { ScheduleOptions } from './phases/schedule-options.ts';
import type { RunningTest } from './state/running-test.ts';
import type { TestPlan } from './state/test-plan.ts';

const callTimeoutMs = 30_000;
/** Longer than any fault's own timeout, so that the fault can report what it observed. */
const interpreterTimeoutMs = 120_000;

export interface PreparedNemesis {
  readonly context: FaultContext;
  readonly composed: Nemesis;
  /** When the interpreter gives up on a call. */
  readonly timeoutMs: number;
  readonly schedule: Pick<ScheduleOptions, 'faults' | 'outages'>;
  observe(op: Op): void;
}

/** `laps` waits for the closing laps, which the history records as calls of the nemesis. */
export function prepareNemesis(
  test: RunningTest,
  stream: Stream,
  raft: RaftMessages,
  laps: NamedNemesis | undefined,
): PreparedNemesis {
  const { plan, environment, time } = test;
  const writes = new WriteEvidence(plan.workload.reads);
  const triggers = new Triggers({ moments: environment.moments, raft, timer: time });
  let callTimeMs = 0;
  let current: FaultCall | undefined;
  const basic = basicContext(withoutCompleted(environment, plan.system), plan.system, time);
  const isRunning = ({ node }: LeaderClaim): boolean => context.nodeStates.state(node) === 'running';
  const context: FaultContext = {
    ...basic,
    nodeStates: nodeStates(nodeNames(environment), () => time.now()),
    pace: planPace(plan),
    settings: planSettings(plan),
    hostClockMs: () => time.wallMs(),
    stream,
    run: {
      ...viewRun(test, () => callTimeMs),
      isTimed: () => (current?.trigger ?? current?.isTimed) !== undefined,
    },
    // A node that was just killed or paused still has recent appends.
    leaderEvidence: {
      writes,
      appends: { leadersAmong: (nodes) => raft.leadersAmong(nodes)?.filter(isRunning) },
    },
    // A fault needs slow links to act between two messages.
    canAimBetweenMessages: () => environment.lacks('delay') === undefined && raft.isLive,
    triggers,
    simulator: environment,
  };
  if (needsRareCode(plan.faults, plan.faultTargets)) environment.rareCode?.watch();
  const faults = plan.faults.map((name) =>
    makeFault(name, { ...context, ...defined({ targets: plan.faultTargets?.[name] }) }),
  );

  const restartMs = environment.maxRestartDelayMs ?? 0;
  const stopGraceMs = Math.max(0, ...environment.nodes.map(({ image }) => image?.config.stopGraceMs ?? 0));
  // A busy kernel may take long to release a disk that has lost power.
  const diskMs = plan.faults.includes('power') ? diskTimeoutMs : 0;
  const parts = [...faults, awaitLeader(context, plan.leaderMs), ...(laps ? [laps] : [])];
  const composed = composeNemesis(parts, {
    timer: time,
    timeoutMs: callTimeoutMs + diskMs + restartMs,
    stopGraceMs,
  });
  return {
    context,
    composed: { ...composed, invoke: (call, signal) => composed.invoke((current = call), signal) },
    timeoutMs: interpreterTimeoutMs + (laps?.nemesis.timeoutMs ?? 0) + restartMs + stopGraceMs,
    schedule: { faults, outages: planOutages(plan, environment, stream) },
    observe(op) {
      if (op.process === 'nemesis' && op.type === 'invoke') callTimeMs = Math.floor(op.time / nanosPerMs);
      writes.observe(op);
      triggers.observe(op);
    },
  };
}

function planPace(plan: TestPlan): Pace {
  return {
    intervalMs: plan.nemesisIntervalMs,
    isIntervalDefault: plan.isIntervalDefault === true,
    intervalGrows: plan.intervalGrows === true,
    shortestWaitMs: plan.shortestWaitMs,
    faultCount: plan.faults.length,
  };
}

function planSettings(plan: TestPlan): FaultSettings {
  return {
    allNodes: plan.summary.nodes,
    untargetedFaults: plan.faults.filter((name) => plan.faultTargets?.[name] === undefined),
    cutClients: plan.cutClients,
    recoveryTimeoutMs: plan.recovery?.timeoutMs,
    isMajorityStallKnown: isKnownViolation(plan.continueAfter ?? [], majorityCheck, majoritySignature),
    trialStallMs: plan.stopOnCrash === true && plan.overtimeMs ? plan.overtimeMs : undefined,
  };
}

function viewRun(
  { plan, environment, state }: RunningTest,
  callTimeMs: () => number,
): Omit<RunView, 'isTimed'> {
  return {
    intend: async (intent) => state.directory.intend(intent),
    activeFaults: () =>
      faultSpans(state.history(), faultBands(plan.faults)).flatMap(({ fault, endIndex }) =>
        endIndex === undefined ? fault : [],
      ),
    reachedNodes: trackReachedNodes({ environment, system: plan.system }),
    callTimeMs: plan.environment.simulatesController === true ? callTimeMs : () => undefined,
    isDiscarded: () =>
      state.end.signal.aborted && !state.end.isCutOff && !plan.keep && plan.summary.isAttached !== true,
  };
}
