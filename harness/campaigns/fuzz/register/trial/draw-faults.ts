// Draws the faults of a trial. Only one to four at a time, because the cluster recovers in between, so that effects become visible,
// and because one fault can hide a bug that another reveals (swarm testing, Groce et al., ISSTA 2012).

import type { Condition, Mutant } from '../../../../../cluster/built-in/mutants/mutant.ts';
import {
  type EventFaultName,
  eventFaultNames,
} from '../../../../../cluster/built-in/simulator/faults/registry.ts';
import { diskFaults } from '../../../../facts/disk-faults.ts';

/**
 * No mutant needs these faults. With `monotonic`, lease reads of some mutants would be stale without their bug, and with `corrupt`,
 * those without self-checks would lose data.
 */
const withoutMutant: readonly string[] = ['disk-full', 'disk-read-only', 'corrupt', 'monotonic'];

/** Every fault that a trial can have. */
export const trialFaults: readonly string[] = [
  'partition',
  'kill',
  'terminate',
  'pause',
  'freeze',
  'power',
  'crash-loop',
  'clock',
  'delay',
  'loss',
  'duplicate',
  'reorder',
  'reset',
  'slow',
  'transfer',
  'snapshot',
  'membership',
  ...withoutMutant,
  ...eventFaultNames,
];

const otherDiskFaults = diskFaults.filter(({ name }) => !trialFaults.includes(name));

/** Registered faults that trials never have, with the reason. A new fault belongs here or in `trialFaults`. */
export const excludedFaults: Readonly<Record<string, string>> = {
  storm: 'the faults at events hit the same moments exactly',
  'long-delay': 'late-kind delays messages past the election timeout',
  'crash-voter': 'crash-after-vote hits the same moment exactly',
  'catch-up': 'snapshot forces the same transfer, and verifies it',
  'slow-cpu': 'the simulated register uses no CPU time',
  hold: 'the simulated register makes no system calls',
  'slow-thread': 'the simulated register makes no system calls',
  ...Object.fromEntries(
    otherDiskFaults.map(({ name }) => [name, 'the simulated register makes no system calls']),
  ),
  upgrade: 'the register has one version',
  'stop-group': 'it needs several Raft groups, and trials of the correct register have one',
  'move-shard': 'it needs several Raft groups, and trials of the correct register have one',
  'leave-group': 'it needs several Raft groups, and trials of the correct register have one',
};

/** The faults for a condition. If there are no others to choose from, the mutant has no effect without them. */
const faultsFor: Partial<Record<Condition, readonly string[]>> = {
  'crash at an event': [
    'crash-at-commit',
    'crash-new-leader',
    'crash-after-vote',
    'crash-after-answer',
    'crash-at-disk',
  ],
  'torn writes': ['crash-at-disk'],
  'failing syncs': ['failing-sync'],
  'membership changes': ['change-voters'],
  'late messages': ['late-kind'],
  transfers: ['cut-at-handover'],
};

/** Commands that a cluster of several groups does not support. */
const ofOneGroup: readonly string[] = ['transfer', 'snapshot', 'membership', 'change-voters'];

/** The faults that trials with this mutant, or with none, can have. */
export function faultsToDraw(mutant: Mutant | undefined): readonly string[] {
  if (mutant === undefined) return trialFaults;
  const isSharded = mutant.unmasking.groups !== undefined;
  return trialFaults.filter(
    (name) => !withoutMutant.includes(name) && !(isSharded && ofOneGroup.includes(name)),
  );
}

export interface DrawnFaults {
  readonly nemesis: readonly string[];
  readonly events: readonly EventFaultName[];
}

/** `draw` returns a number in [0, 1) for each name, always the same for the same name. */
export function drawFaults(draw: (what: string) => number, mutant: Mutant | undefined): DrawnFaults {
  const conditions = mutant?.unmasking.conditions ?? [];
  const needed = conditions.map((condition) => faultsFor[condition] ?? []);
  const others =
    mutant === undefined
      ? trialFaults
      : draw('open') < 0.1
        ? trialFaults.filter((name) => !withoutMutant.includes(name))
        : [...needed.flat(), 'cut-leader', 'late-kind', 'crash-at-commit', 'crash-new-leader'];
  const possible =
    mutant?.unmasking.groups === undefined ? others : others.filter((name) => !ofOneGroup.includes(name));
  const order = possible.toSorted((a, b) => draw(`rank/${a}`) - draw(`rank/${b}`));
  const count = mutant === undefined ? 1 + Math.floor(draw('count') ** 2 * 4) : Math.floor(draw('count') * 3);
  const chosen = new Set([
    ...(mutant?.nemesis ?? []).filter((name) => draw(`own/${name}`) < 0.7),
    ...order.slice(0, count),
    ...needed.flatMap((names) => (names.length === 1 ? names : [])),
    ...(conditions.includes('transfers') ? ['transfer'] : []),
  ]);
  if (chosen.has('clock')) {
    // It changes the clock of a node too.
    chosen.delete('monotonic');
    // On a node that restarts again and again, a clock is never observed at its target.
    for (const name of chosen) if (isRestart(name)) chosen.delete(name);
  }
  // For mutants that need a power loss, crashes cut the power.
  if (mutant?.unmasking.powerLoss === true && ![...chosen].some(isRestart)) chosen.add('power');
  return {
    nemesis: [...chosen].filter((name) => !isEvent(name)),
    events: eventFaultNames.filter((name) => chosen.has(name)),
  };
}

function isEvent(name: string): boolean {
  return eventFaultNames.some((event) => event === name);
}

function isRestart(name: string): boolean {
  return isEvent(name) && /^(crash-|failing-sync)/.test(name);
}
