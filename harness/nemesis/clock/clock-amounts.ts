// Draws the amounts for clock faults. As in Jepsen, the distribution is exponential, so small and large amounts are equally
// common. Pure.

import * as v from 'valibot';
import type { Evidence, NodeEvidence } from '../../../checkers/faults/fault-record.ts';
import type { Json } from '../../../checkers/json.ts';
import type { Random } from '../../core/random.ts';
import { targetSchema } from '../targets.ts';

export const maxJumpMs = 288_000;

/** A value between two bounds, with each power of ten equally likely; `point` is in [0, 1). */
function exponential(min: number, max: number, point: number): number {
  return min * (max / min) ** point;
}

/** Draws a jump forward or backward, in whole milliseconds. */
export function drawBump(random: Random): number {
  const sign = random.next() < 0.5 ? -1 : 1;
  return sign * Math.round(exponential(11, maxJumpMs, random.next()));
}

/**
 * Draws a strobe that lasts at most one fault interval, and long enough to observe both of its
 * offsets.
 */
export function drawStrobe(random: Random, intervalMs: number): Strobe {
  const max = Math.min(32_000, Math.max(1, intervalMs));
  const durationMs = Math.max(1, Math.round(max * (0.25 + 0.75 * random.next())));
  const maxPeriodMs = Math.max(1, Math.min(1_000, durationMs / 4));
  return {
    deltaMs: Math.round(exponential(4, 262_144, random.next())),
    periodMs: Math.max(1, Math.round(exponential(1, maxPeriodMs, random.next()))),
    durationMs,
  };
}

/**
 * Draws a rate from half to twice normal, excluding rates too close to 1 to measure within a few
 * seconds.
 */
export function drawRate(random: Random): number {
  const faster = random.next() < 0.5;
  const factor = exponential(1.15, 2, random.next());
  return Math.round((faster ? factor : 1 / factor) * 1000) / 1000;
}

const positive = v.pipe(v.number(), v.finite(), v.gtValue(0));
const strobe = v.strictObject({ deltaMs: v.number(), periodMs: positive, durationMs: positive });
export type Strobe = v.InferOutput<typeof strobe>;
const call = v.strictObject({
  targets: targetSchema,
  byMs: v.exactOptional(v.pipe(v.number(), v.finite())),
  rate: v.exactOptional(positive),
  strobe: v.exactOptional(strobe),
});

/** The value of a call: the nodes, and optionally the amount. */
export type ClockCall = v.InferOutput<typeof call>;

/**
 * Accepts a target keyword, node names, or an object with either as `targets`. Undefined for any
 * other value.
 */
export function parseClockCall(value: Json | undefined): ClockCall | undefined {
  const bare = v.safeParse(targetSchema, value);
  if (bare.success) return { targets: bare.output };
  const whole = v.safeParse(call, value);
  return whole.success ? whole.output : undefined;
}

/** The values of the calls that repeat an injection exactly, one for each amount that it used. Empty for any other fault. */
export function appliedAmounts({ targets = [], nodes = {} }: Evidence): readonly Json[] {
  const skewed = targets.flatMap((node) => {
    const amount = amountOf(nodes[node] ?? {});
    return amount === undefined ? [] : { node, amount };
  });
  const groups = Map.groupBy(skewed, ({ amount }) => JSON.stringify(amount));
  return [...groups.values()].map((group) => ({
    targets: group.map(({ node }) => node),
    ...group[0]?.amount,
  }));
}

function amountOf({
  byMs,
  rate,
  deltaMs,
  periodMs,
  durationMs,
}: NodeEvidence): Readonly<Record<string, Json>> | undefined {
  if (byMs !== undefined) return { byMs };
  if (rate !== undefined) return { rate };
  if (deltaMs === undefined || periodMs === undefined || durationMs === undefined) return undefined;
  return { strobe: { deltaMs, periodMs, durationMs } };
}
