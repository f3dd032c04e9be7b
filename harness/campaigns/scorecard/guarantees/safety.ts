// Safe under every fault: one run per fault, checked with the default checker. The built-in register also runs transactions
// and locks under faults.

import { traitsOf } from '../../../core/environment-traits.ts';
import { faultNames } from '../../../nemesis/registry.ts';
import type { RandomSchedules } from '../random-schedules.ts';
import type { Experiment, Guarantee, Setting } from '../scorecard.ts';
import { assessSafety } from './conclusions.ts';

/** These faults are covered by the timing guarantee. */
const timingFaults = ['pause', 'freeze', 'clock', 'monotonic', 'long-delay'];
/** The faults of each run under `--short`. */
const shortRunFaults = [['partition'], ['loss', 'disk-full']];
/** Under `--short`, the experiments for other guarantees inject these faults. */
const faultsCoveredElsewhere = ['kill', 'power', 'snapshot', 'membership', 'slow'];
/** Only multi-group systems have shards, and only some systems have several versions. */
const optionalFaults = ['move-shard', 'leave-group', 'stop-group', 'upgrade'];
/** A storm only injects other faults, which have their own experiments. */
const faults = faultNames.filter((fault) => ![...timingFaults, ...optionalFaults, 'storm'].includes(fault));
/** These workloads expose transaction bugs that single operations cannot. */
const transactionWorkloads = { transactions: 'append', locks: 'lock' };

const name = 'safety';

/**
 * Also checks the other guarantees' runs: a violation counts against safety, whatever the run
 * measures.
 */
export const safetyGuarantee = (others: readonly Guarantee[]): Guarantee => ({
  name,
  title: 'Safe under every fault',
  leftOut({ system, environment }) {
    const tested = [...shortRunFaults, faultsCoveredElsewhere].flat();
    const untested = faults.filter((fault) => !tested.includes(fault)).join(', ');
    return `safety under ${untested}${system === 'register' && !traitsOf(environment).hasVirtualTime ? '; transactions and locks' : ''}`;
  },
  experiments: (isShort, setting) => [
    ...(isShort ? shortRunFaults : faults.map((fault) => [fault])).map((each) => safetyUnder(each, setting)),
    ...transactionRuns(isShort, setting),
    ...randomSchedules(name, ['violation', 'invariant', 'crash'], isShort, setting),
    ...others
      .flatMap((other) => other.experiments(isShort, setting))
      .filter(
        (each) =>
          !each.name.startsWith(name) && each.schedules === undefined && each.config.system === undefined,
      ),
  ],
  // The other guarantees report why their runs reached no verdict.
  assess: (results) =>
    assessSafety(
      results.filter(
        (each) => each.name.startsWith(name) || ['valid', 'violation'].includes(each.conclusion),
      ),
    ),
});

/** Many bugs need several faults in a certain order. Only the simulator can try many. */
export function randomSchedules(
  guarantee: string,
  breaks: RandomSchedules['breaks'],
  isShort: boolean,
  { system, environment }: Setting,
): readonly Experiment[] {
  if (system !== 'register' || !traitsOf(environment).hasVirtualTime) return [];
  const schedules = { count: isShort ? 100 : 400, breaks };
  return [{ name: `${guarantee}-random-schedules`, config: {}, schedules }];
}

/** Only for the register, since other systems guarantee different isolation levels. */
function transactionRuns(isShort: boolean, setting: Setting): readonly Experiment[] {
  if (setting.system !== 'register' || (isShort && !traitsOf(setting.environment).hasVirtualTime)) return [];
  const { config } = safetyUnder(['partition'], setting);
  return Object.entries(transactionWorkloads).map(([what, workload]) => ({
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
