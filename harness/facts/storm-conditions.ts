// The conditions of one storm. They are the value of its first call, so a list of the same calls gets the same load and delays. Pure.

import * as v from 'valibot';
import type { Op } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';

export const stormFault = 'storm';
export const [startStorm, stopStorm] = ['start-storm', 'stop-storm'] as const;

/** A steady stream of writes repairs many bugs before they show. */
export const clientPaces = ['steady', 'bursts', 'idle', 'reads', 'turns'] as const;

const conditionsShape = v.strictObject({
  /** About how long the store takes to replace its leader. */
  electionMs: v.pipe(v.number(), v.minValue(1)),
  clients: v.picklist(clientPaces),
});

export type Conditions = Readonly<v.InferOutput<typeof conditionsShape>>;

export function parseConditions(value: Json | undefined): Conditions | undefined {
  const parsed = v.safeParse(conditionsShape, value);
  return parsed.success ? parsed.output : undefined;
}

/** Undefined between storms. */
export function conditionsAfter(before: Conditions | undefined, op: Op): Conditions | undefined {
  if (op.process !== 'nemesis' || op.type !== 'invoke') return before;
  if (op.f === startStorm) return parseConditions(op.value);
  return op.f === stopStorm ? undefined : before;
}

/** As shares of an election. Longer delays would stop all elections, and one step may need several syncs. */
const slowness = { link: { min: 1 / 10, max: 1 / 3 }, disk: { min: 1 / 50, max: 1 / 4 } };

/** How long a slow link or disk takes. `draw` is in [0, 1). */
export function slownessMs({ electionMs }: Conditions, of: 'link' | 'disk', draw: number): number {
  const { min, max } = slowness[of];
  return Math.ceil(electionMs * min * (max / min) ** draw);
}
