// A trial in explicit form: every client call and nemesis step with its time and, if needed, every random choice of the
// simulated world. The items are independent of each other, so that any of them can be removed.
//
// This is not a FaultRecording (harness/plan/faults/fault-recording.ts). This form replaces all phases of a run and fixes the
// register simulator's random choices, so it repeats exactly and can lose any single step. A recording replaces only the
// phase with faults, keeps each fault together with its heal, and works in every environment.

import * as v from 'valibot';
import type { Json } from '../../../../../checkers/json.ts';
import {
  type Decisions,
  listedDecisions,
} from '../../../../../cluster/built-in/simulator/world/decisions.ts';
import { followTimetable } from '../../../../scenario/listed-steps.ts';
import type { Script } from '../../../../scenario/script.ts';

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const milliseconds = v.pipe(v.number(), v.finite(), v.minValue(0));

const callShape = v.pipe(
  v.strictObject({
    /** Time since operations began, with microsecond resolution. */
    atMs: milliseconds,
    /** A client thread, or `nemesis` for a fault step. */
    thread: v.union([v.literal('nemesis'), count]),
    f: v.string(),
    key: v.exactOptional(v.string()),
    value: v.exactOptional(v.custom<Json>((value) => value !== undefined)),
  }),
  v.readonly(),
);

export const explicitTrialShape = v.strictObject({
  nodes: v.pipe(v.array(v.string()), v.minLength(1), v.readonly()),
  /** Number of client threads. Thread t uses node t modulo the number of nodes. */
  concurrency: v.pipe(v.number(), v.safeInteger(), v.minValue(1)),
  /** The seed of the random choices that `decisions` does not list. */
  seed: count,
  world: v.picklist(['calm', 'rough']),
  /** Random choices by place, see cluster/built-in/simulator/world/decisions.ts. Without it, the seed decides them all. */
  decisions: v.exactOptional(
    v.record(v.string(), v.array(v.tuple([count, v.union([v.literal(true), v.number()])]))),
  ),
  calls: v.pipe(v.array(callShape), v.readonly()),
  /** Minimum length of the run, even without calls: nodes can break rules without client operations. */
  untilMs: v.exactOptional(milliseconds),
});

export type ExplicitCall = v.InferOutput<typeof callShape>;
export type ExplicitTrial = Readonly<v.InferOutput<typeof explicitTrialShape>>;

export function scriptOf({ calls, untilMs = 0 }: ExplicitTrial): Script {
  return {
    replaces: 'run',
    async run(stage) {
      await Promise.all([followTimetable(stage, calls), stage.sleep(untilMs)]);
    },
  };
}

/** The listed random choices; undefined if the seed decides them. */
export function listOf({ decisions }: ExplicitTrial): Decisions | undefined {
  if (decisions === undefined) return undefined;
  return listedDecisions(
    Object.entries(decisions).flatMap(([place, list]) => list.map(([n, value]) => ({ place, n, value }))),
  );
}

/** Numbers of nemesis steps and client operations. */
export function sizeOf({ calls }: ExplicitTrial): {
  readonly faultEvents: number;
  readonly operations: number;
} {
  const faultEvents = calls.filter(({ thread }) => thread === 'nemesis').length;
  return { faultEvents, operations: calls.length - faultEvents };
}
