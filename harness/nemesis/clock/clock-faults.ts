// The faults `clock` and `monotonic`.

import { anySystem } from '../../facts/fault-traits.ts';
import { type FaultType, nodeNames } from '../fault-context.ts';
import { injectionsOn } from '../fault-schedule.ts';
import { leaseJumpMs, withAimedSkew } from './aimed-skew.ts';
import { clockFault } from './clock-fault.ts';

const weights = { primaries: 2, one: 1, minority: 1, majority: 1, all: 1 };

/** Wall clocks jump, strobe and run at a wrong rate, as in Jepsen. */
const randomSkew = clockFault(
  {
    name: 'clock',
    about: 'makes the wall clocks of some nodes jump, strobe or drift, then resets them',
    needs: ['clock'],
    whyUnsupported: anySystem,
    minNodes: 1,
    targets: 'nodes',
    effect: 'other',
    storeOwes: 'recovery',
    onRunningCluster: {
      changes: 'ptrace and a patch of the processes’ vDSO (with libfaketime: files in /dev/shm/faultline)',
    },
    band: {
      name: 'clock',
      from: ['bump-clock', 'strobe-clock', 'rate-clock'],
      to: ['reset-clock'],
      colour: '#A0E9E3',
    },
  },
  [
    { call: { f: 'bump-clock', value: { targets: 'primaries', byMs: -leaseJumpMs } }, weight: 2 },
    ...injectionsOn('bump-clock', weights),
    ...injectionsOn('strobe-clock', weights),
    ...injectionsOn('rate-clock', weights),
  ],
);

/** Also accompanies partitions and pauses of the leader, unless the user has aimed it at other nodes. */
export const wallClock: FaultType = {
  ...randomSkew,
  make(context) {
    const { targets, environment } = context;
    const fault = randomSkew.make(context);
    if (targets?.includes('primaries') === false) return fault;
    const aim = { nodes: nodeNames(environment), sparesFollowers: targets?.includes('followers') === false };
    return { ...fault, accompany: (during) => withAimedSkew({ ...aim, during }) };
  },
};

/**
 * Changes the rate of the monotonic clock, which processes use for timeouts and leases, along with the wall clock. Neither
 * clock jumps, because processes hang if the monotonic clock goes backward. This fault therefore cannot be combined with
 * `wallClock`.
 */
export const monotonicClock: FaultType = clockFault(
  {
    name: 'monotonic',
    about: 'makes the monotonic and wall clocks of some nodes run fast or slow, then resets them',
    needs: ['clock-monotonic'],
    whyUnsupported: anySystem,
    minNodes: 1,
    targets: 'nodes',
    effect: 'other',
    storeOwes: 'nothing',
    onRunningCluster: { refused: 'the monotonic clock of a running process cannot be changed' },
    band: { name: 'monotonic', from: ['rate-monotonic'], to: ['reset-monotonic'], colour: '#A0CDE9' },
  },
  [
    { call: { f: 'rate-monotonic', value: { targets: 'primaries', rate: 0.5 } }, weight: 2 },
    ...injectionsOn('rate-monotonic', weights),
  ],
);
