// Strikes nodes right after the steps that they seldom take, with the run's other faults. Each strike is an ordinary call of such a
// fault. The storm's own two calls only set the conditions: the clients' pace, and that faults act at once.

import { roleTraitsOf } from '../../core/system-roles.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import { anySystem, startsTooSlowly } from '../../facts/fault-traits.ts';
import { parseConditions, startStorm, stopStorm, stormFault } from '../../facts/storm-conditions.ts';
import type { OpGenerator } from '../../generator/generator.ts';
import { phases } from '../../generator/order.ts';
import { deferred, none, sequence } from '../../generator/sources.ts';
import { majorityWaitMs } from '../await-write.ts';
import { runningNodes } from '../choose-nodes.ts';
import { type FaultContext, type FaultType, nodeNames, type Pace } from '../fault-context.ts';
import { type Fault, type FaultDescription, type FaultOutcome, restoreOrder } from '../nemesis.ts';
import { failed, skipped } from '../outcomes.ts';
import { awaitReady } from '../process/start-process.ts';
import { faultsOfStorm, maySyncLater } from './storm-faults.ts';
import { type StormOptions, stormSchedule } from './storm-schedule.ts';
import { afterWrite } from './waits.ts';

const description: FaultDescription = {
  name: stormFault,
  about: 'strikes with the other faults in quick succession, in the simulator right after rare steps',
  needs: [],
  whyUnsupported: anySystem,
  minNodes: 3,
  // Only a role is a target. Targets are parsed before it is known whether the adapter has a fault of this name.
  targets: 'nodes',
  effect: 'other',
  storeOwes: 'recovery',
  onRunningCluster: startsTooSlowly,
  band: { name: stormFault, from: [startStorm], to: [stopStorm], colour: '#C9CED6' },
};

export const storm: FaultType = { description, make };

const electionsMs = { min: 200, assumed: 1_000, max: 3_000 };
/** For a store that may need one particular node, and so owes no write, and for one whose stall is known. */
const maxWaitInElections = 5;

/** Calls: `{f: 'start-storm', value: {electionMs, clients}}` and `{f: 'stop-storm'}`. */
function make(context: FaultContext): Fault {
  const { storm: shared, settings, system } = context;
  const faults = faultsOfStorm(settings.untargetedFaults, maySyncLater(system));

  async function stop(): Promise<FaultOutcome> {
    if (shared.conditions === undefined) return skipped('no storm was active');
    shared.conditions = undefined;
    return { status: 'applied', evidence: {} };
  }

  const schedule = (lengthMs: number): OpGenerator =>
    withElectionTime(context.pace, faults, (electionMs, time) =>
      stormSchedule({
        nodes: nodeNames(context.environment),
        allNodes: settings.allNodes,
        faults,
        electionMs,
        ...planWaits(context, electionMs),
        steps: context.simulator.steps,
        stream: context.stream.fork('nemesis/storm'),
        endsAt: time + lengthMs * nanosPerMs,
      }),
    );

  return {
    ...description,
    nemesis: {
      fs: [startStorm, stopStorm],
      restoreOrder: restoreOrder.net,
      async invoke({ f, value }, signal) {
        if (f === stopStorm) {
          await awaitRestarted(context, signal);
          return stop();
        }
        const conditions = parseConditions(value);
        shared.conditions = conditions;
        return conditions === undefined
          ? failed(
              `unknown conditions ${JSON.stringify(value)}; expected {"electionMs":500,"clients":"steady"}`,
            )
          : { status: 'applied', evidence: { conditions } };
      },
      restore: stop,
    },
    generator: none,
    takeover: { faults, schedule },
    recovery: sequence([{ f: stopStorm }]),
  };
}

/** The majority owes no write while one of its nodes is still starting. A node that is cut off may never be ready. */
async function awaitRestarted(context: FaultContext, signal: AbortSignal): Promise<void> {
  const { storm: shared, linkRules, environment } = context;
  const cut = linkRules.of('partition')?.links ?? [];
  const names = nodeNames(environment);
  const isCutOff = (name: string): boolean =>
    cut.filter(({ from, to }) => to === name && names.includes(from)).length > names.length / 2;
  const starting = runningNodes(context).filter(({ name }) => shared.restarted.has(name) && !isCutOff(name));
  shared.restarted.clear();
  await Promise.all(starting.map((node) => awaitReady(node, context, signal)));
}

/** If a majority that owes a write has not served, the trial already has its verdict. */
function planWaits(
  { system, settings }: FaultContext,
  electionMs: number,
): Pick<StormOptions, 'majorityTimeoutMs' | 'maxStallMs'> {
  const { recoveryTimeoutMs, isMajorityStallKnown, trialStallMs } = settings;
  const isOwed = roleTraitsOf(system).availableWithMajority === true && recoveryTimeoutMs !== undefined;
  if (!isOwed || isMajorityStallKnown)
    return { majorityTimeoutMs: maxWaitInElections * electionMs, maxStallMs: trialStallMs };
  return {
    majorityTimeoutMs: majorityWaitMs(recoveryTimeoutMs),
    maxStallMs: trialStallMs === undefined ? undefined : 0,
  };
}

/** It is the user's interval, or else the time that the others take for a write while the leader is cut off. */
function withElectionTime(
  { isIntervalDefault, intervalMs }: Pace,
  faults: readonly string[],
  then: (electionMs: number, time: number) => OpGenerator,
): OpGenerator {
  const goOn = (ms: number): OpGenerator => deferred((time) => then(Math.ceil(ms), time));
  if (!isIntervalDefault) return goOn(intervalMs);
  if (!faults.includes('partition')) return goOn(electionsMs.assumed);
  const healAfter = (ms: number): OpGenerator =>
    phases(sequence([{ f: 'stop-partition' }]), goOn(Math.max(electionsMs.min, ms)));
  return phases(
    sequence([{ f: 'start-partition', value: 'leader' }]),
    afterWrite(electionsMs.max, healAfter),
  );
}
