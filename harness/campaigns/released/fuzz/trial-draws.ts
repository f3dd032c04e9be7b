// A trial that a version up to 0.3.0 saved has only its seed, so it needs the schedules that those versions drew from it.
// They ran administrative commands one at a time, never cut off a leader for them, and did not compare the members.

import type { FaultContext } from '../../../nemesis/fault-context.ts';
import { type Injection, scheduled } from '../../../nemesis/fault-schedule.ts';
import type { Fault, FaultOutcome } from '../../../nemesis/nemesis.ts';
import { makeFault } from '../../../nemesis/registry.ts';

export const releasedDraws = '0.3.0';

/** Marks the trial itself, so that it keeps its draws when a later version saves it again. */
export function withReleasedDraws<Trial extends object>(trial: Trial, savedBy: string): Trial {
  return /^0\.[0-3]\./.test(savedBy) ? { ...trial, draws: releasedDraws } : trial;
}

function injectionsOf(fault: string, nodeCount: number): readonly Injection[] | undefined {
  const call = (f: string, weight: number, value?: string): Injection => ({
    call: { f, ...(value !== undefined && { value }) },
    weight,
  });
  switch (fault) {
    case 'transfer':
      return [call('transfer-leader', 1)];
    case 'snapshot':
      return [
        call('install-snapshot', 6),
        ...['one', 'primaries', 'all'].map((target) => call('take-snapshot', 1, target)),
      ];
    case 'membership':
      return [
        call('shrink', 1, 'primaries'),
        call('shrink', 2, 'one'),
        ...(nodeCount < 5 ? [] : ['primaries', 'one'].map((target) => call('shrink-twice', 2, target))),
      ];
    default:
      return undefined;
  }
}

export function makeReleasedFault(name: string, context: FaultContext): Fault {
  const injections = injectionsOf(name, context.environment.nodes.length);
  if (injections === undefined) return makeFault(name, context);
  const fault = makeFault(name, { ...context, settings: { ...context.settings, comparesMembers: false } });
  const [heal = ''] = fault.band.to;
  return {
    ...fault,
    generator: scheduled(context, context.stream.fork(`nemesis/${name}`), injections, { f: heal }).generator,
    nemesis: {
      ...fault.nemesis,
      invoke: async (call, signal) => withoutRequests(await fault.nemesis.invoke(call, signal)),
    },
  };
}

/** Today's schedules react to these parts of the evidence. */
function withoutRequests({ evidence, ...outcome }: FaultOutcome): FaultOutcome {
  const { awaitsCalm: _awaitsCalm, rejoined: _rejoined, ...rest } = evidence;
  return { ...outcome, evidence: rest };
}
