// The rows of the table of excuses for nodes that do not serve after the last heal.

import { clockErrorMs, maxClockErrorMs } from '../../../checkers/faults/clock-error.ts';
import { liveness } from '../../../checkers/faults/liveness.ts';
import type { NodeName } from '../../core/environment.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { failingDiskFaults } from '../../facts/disk-faults.ts';
import { type JudgedRun, withUsed } from '../record/judged-run.ts';
import { type Excuse, type Outage } from './excuse.ts';
import { dispensableNodes } from './intact-majority.ts';

const diskFaultNames = failingDiskFaults.map((name) => `\`${name}\``).join(', ');

/** The nodes and those that they use, without the damaged ones that an intact majority has to do without. */
function withNeeded(outage: Outage, run: JudgedRun): readonly NodeName[] {
  const dispensable = dispensableNodes(outage.nodes, run);
  return withUsed(outage.nodes, run).filter((node) => !dispensable.includes(node));
}

export const allowedStall = {
  id: 'allowed',
  level: 'detail',
  effect: 'unknown',
  text: {
    what: 'Not serving, and a missed deadline',
    nodes: 'Every node',
    howLong: 'The whole run',
    why: 'You passed `--allow liveness`.',
  },
  outage: (_, { plan }) => plan.allow?.includes(liveness) === true && `--allow ${liveness} accepts it`,
} as const satisfies Excuse;

/** These follow from what was done to the system, or from what the user accepts. */
const faultExcuses: readonly Excuse[] = [
  allowedStall,
  {
    id: 'corrupted',
    level: 'detail',
    effect: 'unknown',
    text: {
      what: 'Not serving',
      nodes: 'A node that `corrupt` has reached, and its users, but not an intact majority',
      howLong: 'The rest of the run',
      why: 'You asked for damage that only an operator can repair.',
    },
    outage(outage, run) {
      const hit = run.timeline.firstHit(['corrupt'], withNeeded(outage, run));
      return hit && `a store may need an operator after ${hit}`;
    },
  },
  {
    id: 'lost-state',
    level: 'detail',
    effect: 'unknown',
    text: {
      what: 'Not serving',
      nodes:
        'A node with `syncsLater` that has lost power, a Maelstrom node that was killed, and their users. ' +
        'After a power loss, not an intact majority.',
      howLong: 'The rest of the run',
      why: 'Such a node does not claim to keep its state.',
    },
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
    level: 'detail',
    effect: 'unknown',
    text: {
      what: 'Not serving',
      nodes: 'A node that a crash keeps down, and its users',
      howLong: 'While it is down',
      why: 'The crash is reported by itself.',
    },
    outage(outage, run) {
      const down = withUsed(outage.nodes, run).find((node) => run.crashedNodes?.includes(node));
      return down && `a crash keeps ${down} down`;
    },
  },
  {
    id: 'untried',
    level: 'detail',
    effect: 'unknown',
    text: {
      what: 'Accepting no write',
      nodes: 'A cluster with a node that still serves reads, and that no writer called',
      howLong: 'The whole run',
      why: 'That node may be the leader.',
    },
    outage: ({ untried = [] }) => untried.length > 0 && `no write was attempted on ${untried.join(', ')}`,
  },
  {
    id: 'needs-operator',
    level: 'detail',
    effect: 'stall',
    text: {
      what: 'Not serving',
      nodes: `A node that ${diskFaultNames} has reached, and its users`,
      howLong: 'The rest of the run',
      why: 'A store may need an operator after its disk has failed, but a bug looks the same.',
    },
    outage(outage, run) {
      const hit = run.timeline.firstHit(failingDiskFaults, withUsed(outage.nodes, run));
      return (
        hit &&
        `a store may need an operator after ${hit}; if yours does, let its process exit, or leave out that fault`
      );
    },
  },
  {
    id: 'clock',
    level: 'detail',
    effect: 'stall',
    text: {
      what: 'Not serving, and a missed deadline',
      nodes: `A node whose clock was wrong by more than ${maxClockErrorMs / 60_000} minutes, and its users`,
      howLong: 'The rest of the run',
      why: 'Deadlines grow by a clock’s error only up to that limit.',
    },
    outage(outage, run) {
      const nodes = outage.nodes.length === 0 ? run.plan.nodes : withUsed(outage.nodes, run);
      const hit = run.timeline.firstHit(['clock', 'monotonic'], nodes);
      if (hit === undefined || clockErrorMs(run.timeline.history) <= maxClockErrorMs) return false;
      return `${hit} may have postponed its timers beyond any deadline`;
    },
  },
];

export const outageExcuses = [
  ...faultExcuses,
  {
    id: 'real-time',
    level: 'detail',
    effect: 'stall',
    text: {
      what: 'Not serving, and a missed deadline',
      nodes: 'Every node outside of the simulator, unless it answers in time and only some of its calls fail',
      howLong: 'The whole run',
      why: 'A slow machine looks like a stuck system.',
    },
    outage: ({ isPrompt }, { plan }) =>
      !traitsOf(plan.environment).hasVirtualTime &&
      isPrompt !== true &&
      'in real time this cannot be distinguished from a slow machine',
  },
  {
    id: 'cut-short',
    level: 'detail',
    effect: 'stall',
    text: {
      what: 'Accepting no write, and failing the final reads of a key',
      nodes: 'A cluster whose run was stopped, as by a trial’s CPU limit',
      howLong: 'Until the recovery timeout',
      why: 'It might still have recovered.',
    },
    outage: ({ isCutShort }) => isCutShort === true && 'the run ended before the store had used up its time',
  },
] as const satisfies readonly Excuse[];
