// The rows of the table of excuses for nodes that do not serve after the last heal.

import { clockErrorMs, maxClockErrorMs } from '../../../checkers/faults/clock-error.ts';
import { liveness } from '../../../checkers/faults/liveness.ts';
import type { NodeName } from '../../core/environment.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { failingDiskFaults } from '../nemesis/machine/disk-faults.ts';
import { type Excuse, type JudgedRun, type Outage, withUsed } from './excuse.ts';
import { dispensableNodes } from './intact-majority.ts';

/** The nodes and those that they use, without the damaged ones that an intact majority has to do without. */
function withNeeded(outage: Outage, run: JudgedRun): readonly NodeName[] {
  const dispensable = dispensableNodes(outage.nodes, run);
  return withUsed(outage.nodes, run).filter((node) => !dispensable.includes(node));
}

export const allowedStall = {
  id: 'allowed',
  effect: 'unknown',
  outage: (_, { plan }) => plan.allow?.includes(liveness) === true && `--allow ${liveness} accepts it`,
} as const satisfies Excuse;

export const outageExcuses = [
  allowedStall,
  {
    id: 'needs-operator',
    effect: 'unknown',
    outage(outage, run) {
      const hit =
        run.timeline.firstHit(failingDiskFaults, withUsed(outage.nodes, run)) ??
        run.timeline.firstHit(['corrupt'], withNeeded(outage, run));
      return hit && `a store may need an operator after ${hit}`;
    },
  },
  {
    id: 'lost-state',
    effect: 'unknown',
    outage(outage, run) {
      const needed = (node: NodeName): boolean => withNeeded(outage, run).includes(node);
      const [hit] = (run.plan.stateLosses ?? []).flatMap(
        ({ faults, nodes }) => run.timeline.firstHit(faults, nodes.filter(needed)) ?? [],
      );
      return hit && `this system does not claim to keep its state after ${hit}`;
    },
  },
  {
    id: 'known-crash',
    effect: 'unknown',
    outage(outage, run) {
      const down = withUsed(outage.nodes, run).find((node) => run.crashedNodes?.includes(node));
      return down && `a crash keeps ${down} down`;
    },
  },
  {
    id: 'untried',
    effect: 'unknown',
    outage: ({ untried = [] }) => untried.length > 0 && `no write was attempted on ${untried.join(', ')}`,
  },
  {
    id: 'clock',
    effect: 'stall',
    outage(outage, run) {
      const nodes = outage.nodes.length === 0 ? run.plan.nodes : withUsed(outage.nodes, run);
      const hit = run.timeline.firstHit(['clock', 'monotonic'], nodes);
      if (hit === undefined || clockErrorMs(run.timeline.history) <= maxClockErrorMs) return false;
      return `${hit} may have postponed its timers beyond any deadline`;
    },
  },
  {
    id: 'real-time',
    effect: 'stall',
    outage: ({ isPrompt }, { plan }) =>
      !traitsOf(plan.environment).hasVirtualTime &&
      isPrompt !== true &&
      'in real time this cannot be distinguished from a slow machine',
  },
  {
    id: 'cut-short',
    effect: 'stall',
    outage: ({ isCutShort }) => isCutShort === true && 'the run was stopped before the recovery timeout',
  },
] as const satisfies readonly Excuse[];
