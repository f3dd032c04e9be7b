// Lists the faults that a wrong answer may have to do with.

import { abandonedSpans } from '../../../checkers/faults/abandoned-kills.ts';
import { type FaultSpan, faultSpans, isStorm } from '../../../checkers/faults/fault-spans.ts';
import { nodeFaults } from '../../../checkers/faults/node-faults.ts';
import { triggerText } from '../../../checkers/faults/trigger.ts';
import type { History } from '../../../checkers/history/history.ts';
import { plural } from '../../../checkers/plural.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import type { Incident } from '../violation/incident.ts';
import { describeTargets, spanText } from './fault-history.ts';

/** Hundreds of faults may come and go between a write and the read that misses it. */
const maxInactive = 4;

/** How a fault concerns the node that answered, in the order of the list. */
const reach = { node: 0, someLinks: 1, others: 2 } as const;

/**
 * One clause for each injection that overlaps the period, beginning with those on `node`. All that are active at `time` are
 * listed. Of the others, those nearest to it or to the period's start are, and the rest are counted.
 */
export function describeFaultsBetween(
  history: History,
  plan: Pick<TestRun['plan'], 'faults' | 'nodes'>,
  period: { readonly from: number; readonly to: number },
  { node, time = period.to }: Partial<Incident> = {},
): string[] {
  const own = nodeFaults(history, plan.faults, plan.nodes, Infinity).filter((fault) => fault.node === node);
  const findReach = (
    { startIndex, outcome: { evidence } }: FaultSpan,
    targets?: readonly string[],
  ): number => {
    const hit = own.find((fault) => fault.startIndex === startIndex);
    if (hit === undefined) return reach.others;
    if (evidence.grudge !== undefined) return hit.kind === 'cut-off' ? reach.node : reach.someLinks;
    return targets?.includes(hit.node) === false ? reach.others : reach.node;
  };
  const injected = faultSpans(history, plan.faults)
    .filter((span) => !isStorm(span))
    .sort((a, b) => a.struckAt - b.struckAt)
    .flatMap((span) => {
      const parts = span.parts.toSorted((a, b) => a.to - b.to);
      return [...Map.groupBy(parts, ({ heal }) => heal)].map(([heal, healed]) => {
        const targets = span.outcome.evidence.targets && healed.flatMap(({ nodes }) => nodes);
        return {
          name: span.fault,
          from: span.struckAt,
          to: heal === undefined ? span.to : history.time(heal.completion),
          isHealed: heal !== undefined,
          met: describeTargets(span.outcome, targets),
          reach: findReach(span, targets),
          trigger: span.outcome.evidence.trigger,
        };
      });
    })
    .filter(({ from, to }) => from <= period.to && to >= period.from);
  const abandoned = abandonedSpans(history, plan.faults, period).map((outage) => ({
    ...outage,
    name: 'kill for a skipped corruption',
    isHealed: outage.to < Infinity,
    met: [outage.node],
    trigger: undefined,
    reach: outage.node === node ? reach.node : reach.others,
  }));
  const all = [...injected, ...abandoned];
  const isInactive = ({ from, to }: typeof period): boolean => to < time || from > time;
  const distance = ({ from, to }: typeof period): number => Math.min(from - period.from, Math.abs(time - to));
  const omitted = all
    .filter(isInactive)
    .sort((a, b) => a.reach - b.reach || distance(a) - distance(b))
    .slice(maxInactive);
  const lines = all
    .filter((fault) => !omitted.includes(fault))
    .sort((a, b) => a.reach - b.reach || a.from - b.from)
    .map((fault) => spanText(fault) + (fault.trigger ? `, ${triggerText(fault.trigger)}` : ''));
  if (omitted.length === 0) return lines;
  return [
    ...lines,
    `${plural(omitted.length, 'more fault')} ${time < period.to ? 'came before the wrong answer' : 'had ended by then'}; the report's nemesis log has them all`,
  ];
}
