// Strikes nodes at the moments that seldom come, with the run's other faults. Each strike is an ordinary call of such a fault, with its
// trigger. The storm's own calls only set the conditions: the clients' pace, and that faults act at once.

import type { Json } from '../../../checkers/json.ts';
import { roleTraitsOf } from '../../core/system-roles.ts';
import { anySystem, startsTooSlowly } from '../../facts/fault-traits.ts';
import {
  burstCall,
  parseBurst,
  parseConditions,
  startStorm,
  stopStorm,
  stormFault,
} from '../../facts/storm-conditions.ts';
import { none, sequence } from '../../generator/sources.ts';
import { majorityWaitMs } from '../await-write.ts';
import { runningNodes } from '../choose-nodes.ts';
import { type FaultContext, type FaultType, nodeNames } from '../fault-context.ts';
import { type Fault, type FaultDescription, type FaultOutcome, restoreOrder } from '../nemesis.ts';
import { failed, skipped } from '../outcomes.ts';
import { awaitReady } from '../process/start-process.ts';
import { faultsOfStorm, maySyncLater } from './storm-faults.ts';
import { runStorms, type Waits } from './storm-script.ts';

const description: FaultDescription = {
  name: stormFault,
  about: 'strikes with the other faults in quick succession, right before or after rare events',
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

/** For a store that may need one particular node, and so owes no write, and for one whose stall is known. */
const maxWaitInElections = 5;

/** Calls: `{f: 'start-storm', value: {electionMs, clients}}`, `{f: 'burst', value: {node, writes}}` and `{f: 'stop-storm'}`. */
function make(context: FaultContext): Fault {
  const { storm: shared, settings, system } = context;
  const faults = faultsOfStorm(settings.untargetedFaults, maySyncLater(system));

  async function stop(): Promise<FaultOutcome> {
    if (shared.conditions === undefined) return skipped('no storm was active');
    shared.conditions = undefined;
    return { status: 'applied', evidence: {} };
  }

  return {
    ...description,
    nemesis: {
      fs: [startStorm, burstCall, stopStorm],
      restoreOrder: restoreOrder.net,
      async invoke({ f, value }, signal) {
        if (f === burstCall) return announceBurst(value);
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
    takeover: {
      faults,
      run: (stage, lengthMs) =>
        runStorms(context, stage, { faults, lengthMs, planWaits: (ms) => planWaits(context, ms) }),
    },
    recovery: sequence([{ f: stopStorm }]),
  };
}

/** The clients act on its invocation. */
function announceBurst(value: Json | undefined): FaultOutcome {
  const burst = parseBurst(value);
  return burst === undefined
    ? failed(`unknown burst ${JSON.stringify(value)}; expected {"node":"n1","writes":2}`)
    : { status: 'applied', evidence: { burst } };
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
function planWaits({ system, settings }: FaultContext, electionMs: number): Waits {
  const { recoveryTimeoutMs, isMajorityStallKnown, trialStallMs } = settings;
  const isOwed = roleTraitsOf(system).availableWithMajority === true && recoveryTimeoutMs !== undefined;
  if (!isOwed || isMajorityStallKnown)
    return { majorityTimeoutMs: maxWaitInElections * electionMs, maxStallMs: trialStallMs };
  return {
    majorityTimeoutMs: majorityWaitMs(recoveryTimeoutMs),
    maxStallMs: trialStallMs === undefined ? undefined : 0,
  };
}
