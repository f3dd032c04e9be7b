// The conditions of one storm. They are the value of its first call, so a list of the same calls gets the same load and delays. Pure.

import * as v from 'valibot';
import type { Op } from '../../../../checkers/history/operation.ts';
import type { Json } from '../../../../checkers/json.ts';

export const stormFault = 'storm';
export const [startStorm, stopStorm] = ['start-storm', 'stop-storm'] as const;

/** A steady stream of writes repairs many bugs before they show. */
export const clientPaces = ['steady', 'bursts', 'idle', 'reads'] as const;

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
const slowness = { min: 1 / 15, link: 1 / 3, disk: 1 / 4 };

/** How long a slow link or disk takes. `draw` is in [0, 1). */
export function slownessMs({ electionMs }: Conditions, of: 'link' | 'disk', draw: number): number {
  return Math.ceil(electionMs * (slowness.min + draw * (slowness[of] - slowness.min)));
}
