// The conditions of one storm. They are the value of its first call, so a list of the same calls gets the same load and delays. Pure.

import * as v from 'valibot';
import type { Op } from '../../checkers/history/operation.ts';
import type { Json } from '../../checkers/json.ts';

export const stormFault = 'storm';
export const [startStorm, stopStorm] = ['start-storm', 'stop-storm'] as const;
/** It injects nothing: the clients of one node make some writes at once. */
export const burstCall = 'burst';

/** A steady stream of writes repairs many bugs before they show. */
export const clientPaces = ['steady', 'light', 'bursts', 'idle', 'reads', 'turns'] as const;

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

const burstShape = v.strictObject({
  /** The node first gets a read, and so does every other after the next write. */
  probes: v.exactOptional(v.boolean()),
  node: v.string(),
  writes: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
});

export type Burst = Readonly<v.InferOutput<typeof burstShape>>;

export function parseBurst(value: Json | undefined): Burst | undefined {
  return v.is(burstShape, value) ? value : undefined;
}

/** Undefined between storms. */
export function conditionsAfter(before: Conditions | undefined, op: Op): Conditions | undefined {
  if (op.process !== 'nemesis' || op.type !== 'invoke') return before;
  if (op.f === startStorm) return parseConditions(op.value);
  return op.f === stopStorm ? undefined : before;
}

/** During a storm, nodes are asked for their state only this often, since polls would otherwise take a third of its CPU time. */
export function stormPollMs(conditions: Conditions | undefined): number {
  return 3 * (conditions?.electionMs ?? 0);
}

/** As shares of an election. Longer delays would stop all elections, and one step may need several syncs. */
const slowness = { link: { min: 1 / 10, max: 1 / 3 }, disk: { min: 1 / 50, max: 1 / 4 } };

/** How long a slow link or disk takes. `draw` is in [0, 1). */
export function slownessMs({ electionMs }: Conditions, of: 'link' | 'disk', draw: number): number {
  const { min, max } = slowness[of];
  return Math.ceil(electionMs * min * (max / min) ** draw);
}
