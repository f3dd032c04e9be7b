// Safe under every fault: one run per fault, checked with the default checker. The built-in register also runs transactions
// and locks under faults.

import { traitsOf } from '../../../core/environment-traits.ts';
import { faultNames } from '../../../run/nemesis/registry.ts';
import type { RandomSchedules } from '../random-schedules.ts';
import type { Experiment, PromiseType, Setting } from '../scorecard.ts';
import { safeUnderAll } from './conclusions.ts';

/** Their promise is that timing costs availability only. */
const ofTiming = ['pause', 'freeze', 'clock', 'monotonic', 'long-delay'];
/** By run. */
const short = [['partition'], ['loss', 'disk-full']];
/** The short experiments for other promises have these. */
const ofOthers = ['kill', 'power', 'snapshot', 'membership', 'slow'];
/** Only systems of several groups have shards, and only some have several versions. */
const ofFew = ['move-shard', 'leave-group', 'stop-group', 'upgrade'];
const faults = faultNames.filter((fault) => !ofTiming.includes(fault) && !ofFew.includes(fault));
/** The workloads that show bugs in the execution of transactions, which single operations do not have. */
const ofTransactions = { transactions: 'append', locks: 'lock' };

const name = 'safety';

/** Checks the runs of the other promises too: a violation counts here, whatever the run measures. */
export const safetyBeside = (others: readonly PromiseType[]): PromiseType => ({
  name,
  title: 'Safe under every fault',
  leftOut({ system, environment }) {
    const tested = [...short, ofOthers].flat();
    const left = faults.filter((fault) => !tested.includes(fault)).join(', ');
    return `safety under ${left}${system === 'register' && !traitsOf(environment).hasVirtualTime ? '; transactions and locks' : ''}`;
  },
  experiments: (isShort, setting) => [
    ...(isShort ? short : faults.map((fault) => [fault])).map((each) => safetyUnder(each, setting)),
    ...transactionRuns(isShort, setting),
    ...randomSchedules(name, ['violation', 'invariant', 'crash'], isShort, setting),
    ...others
      .flatMap((other) => other.experiments(isShort, setting))
      .filter(
        (each) =>
          !each.name.startsWith(name) && each.schedules === undefined && each.config.system === undefined,
      ),
  ],
  // The other promises report why their runs came to no verdict.
  assess: (results) =>
    safeUnderAll(
      results.filter(
        (each) => each.name.startsWith(name) || ['valid', 'violation'].includes(each.conclusion),
      ),
    ),
});

/** Many bugs need several faults in a certain order. Only the simulator can try many. */
export function randomSchedules(
  promise: string,
  breaks: RandomSchedules['breaks'],
  isShort: boolean,
  { system, environment }: Setting,
): readonly Experiment[] {
  if (system !== 'register' || !traitsOf(environment).hasVirtualTime) return [];
  const schedules = { count: isShort ? 100 : 400, breaks };
  return [{ name: `${promise}-random-schedules`, config: {}, schedules }];
}

/** Other systems promise different isolation levels. */
function transactionRuns(isShort: boolean, setting: Setting): readonly Experiment[] {
  if (setting.system !== 'register' || (isShort && !traitsOf(setting.environment).hasVirtualTime)) return [];
  const { config } = safetyUnder(['partition'], setting);
  return Object.entries(ofTransactions).map(([what, workload]) => ({
    name: `safety-${what}`,
    config: { ...config, workload, nemesis: ['partition', 'kill'] },
  }));
}

/** Clients have to succeed under each fault, and real systems take seconds to elect a leader. */
export function safetyUnder(nemesis: readonly string[], { environment }: Setting): Experiment {
  const length = traitsOf(environment).hasVirtualTime
    ? { timeLimitMs: 10_000 }
    : { timeLimitMs: 14_000, nemesisIntervalMs: 4_000 };
  return { name: `safety-${nemesis.join('-and-')}`, config: { nemesis, ...length } };
}
