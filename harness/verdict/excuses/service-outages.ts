// Relates an exit to the times at which the services that its node uses were down.

import { hasGivenUp } from '../../core/crash-logs/exit-kind.ts';
import type { RecordedExit } from '../../facts/recorded-facts.ts';
import type { JudgedRun } from '../record/judged-run.ts';
import type { Disruption } from '../record/timeline.ts';

/** A service that has just come back, or has just got its links back, may refuse calls for a moment longer. */
export const graceSeconds = 5;

type Run = Pick<JudgedRun, 'timeline' | 'exits'>;

/** The outages of these nodes that began before the exit, each until its service was back. A service's own exit is an outage too. */
export function outagesBefore(
  exit: RecordedExit,
  { timeline, exits }: Run,
  services = exit.uses ?? [],
): readonly Disruption[] {
  const { node: user, at: exitedAt = -Infinity } = exit;
  const earlier = exits.filter(({ at = Infinity }) => at <= exitedAt);
  const ownExits = earlier
    .filter(({ node, mayBeJob }) => node !== user && services.includes(node) && mayBeJob !== true)
    // Otherwise two nodes that use each other could excuse each other for ever.
    .filter((other) => !(other.isSupervised === true && other.uses?.includes(user) && hasGivenUp(other)))
    .map(({ node, at = 0 }) => ({ fault: 'an exit', node, from: at, to: at }));
  return [...ownExits, ...timeline.disruptions(user, services)]
    .filter(({ from }) => from <= exitedAt)
    .map((outage) => {
      const sightings = earlier.filter(({ downServices = [] }) => downServices.includes(outage.node));
      return { ...outage, to: Math.max(outage.to, sightings.at(-1)?.at ?? 0) + graceSeconds * 1e9 };
    });
}

export function currentOutage(exit: RecordedExit, outages: readonly Disruption[]): Disruption | undefined {
  return outages.findLast(({ to }) => (exit.at ?? 0) <= to);
}

/** An outage that lasts, or since whose end the node had not exited. */
export function possibleCause(exit: RecordedExit, run: Run): Disruption | undefined {
  const previous = run.exits.slice(0, run.exits.indexOf(exit)).findLast(({ node }) => node === exit.node);
  const outages = outagesBefore(exit, run);
  return currentOutage(exit, outages) ?? outages.findLast(({ to }) => (previous?.at ?? -Infinity) <= to);
}

/** Such as `kill on db`. */
export function outageText({ fault, node }: Disruption): string {
  return `${fault} on ${node}`;
}
