// The result of one trial: a line of `faultline fuzz --json` and of a campaign's trials.jsonl.

import * as v from 'valibot';
import { defined } from '../../core/defined.ts';
import type { TestRun } from '../../run-directory/finished-run.ts';
import { outcomeShape, violationShape } from '../runner/attempt.ts';
import { extentShape, goalsShape } from '../runner/checklist-shape.ts';
import { failedNodeLog } from '../runner/failed-node-log.ts';
import { findingShape } from './corpus.ts';

const optional = v.exactOptional;
const count = v.pipe(v.number(), v.safeInteger(), v.minValue(1));

/** What a campaign was asked to do. */
export const campaignPlanShape = v.object({
  system: v.string(),
  /** The path of its adapter. */
  adapter: optional(v.string()),
  environment: v.string(),
  mutant: optional(v.string()),
  /** Such as `1..` or `1..100`. */
  seeds: v.string(),
  minTrials: count,
  /** Equal for the shards of one campaign. */
  id: v.string(),
  shard: optional(v.object({ index: count, count })),
  /** The options that change its trials, by flag. */
  flags: v.record(v.string(), v.union([v.string(), v.number(), v.boolean()])),
  /** The faults and targets that the user named. */
  goals: goalsShape,
  /** By dimension, such as `faults`: everything that trials can draw. */
  space: v.record(v.string(), v.pipe(v.array(v.string()), v.readonly())),
});

export type CampaignPlan = Readonly<v.InferOutput<typeof campaignPlanShape>>;

const trialViolationShape = v.object({
  ...v.omit(violationShape, ['key']).entries,
  signature: v.string(),
  /** Set if the configuration accepts it: until when, and why. */
  accepted: optional(v.string()),
  /** Set if the configuration accepted it until an earlier day. */
  expired: optional(v.string()),
});

export const trialLineShape = v.object({
  seed: v.number(),
  /** The parts of the campaign's opening that it ran. Absent for a trial that its seed drew. */
  opening: optional(v.pipe(v.array(v.string()), v.readonly())),
  /** Equal for identical runs; empty in real time. */
  digest: v.string(),
  simulatedMs: v.optional(v.number(), 0),
  events: v.optional(v.number(), 0),
  /** The trial found nothing, and is not valid either. */
  isUnknown: v.optional(v.boolean(), false),
  /** It was healthy when the campaign's time was up, and does not count as a trial. */
  isCutOff: optional(v.boolean()),
  /** The worst violation, or a harness failure. */
  finding: optional(findingShape),
  /** One for each signature. */
  violations: optional(v.pipe(v.array(trialViolationShape), v.readonly())),
  ...v.pick(outcomeShape, ['checklist', 'excused', 'omissions', 'log', 'image']).entries,
  /** Why the trial has no verdict. */
  note: optional(v.string()),
  /** Equal, but for its numbers, in trials that have no verdict for the same reason. Defaults to `note`. */
  cause: optional(v.string()),
  /** The path of its copy in the corpus. */
  kept: optional(v.string()),
  /** Its run directory, relative to the campaign's. Only the examples of a campaign remain there. */
  run: optional(v.string()),
  /** Whether a rerun was identical; absent if there was no complete rerun. */
  repeats: optional(v.boolean()),
  /** A node crashed before the cluster was ready. */
  crashedAtStartup: optional(v.boolean()),
  /** It has a violation, and clients ran, but none of their operations succeeded. */
  servedNothing: optional(v.boolean()),
  operations: optional(v.number()),
  /** Absent if it left no history. */
  extent: optional(extentShape),
  /** When it ended, counted from the start of the campaign. */
  atMs: optional(v.number()),
  workload: optional(v.string()),
  faults: optional(v.pipe(v.array(v.string()), v.readonly())),
  /** The feature of the built-in register that it checked. */
  feature: optional(v.string()),
  /** The drawn faults that never took effect, for example because the trial ended early. */
  unusedFaults: optional(v.pipe(v.array(v.string()), v.readonly())),
  /** The functions or log lines at which the last fault that hit rare code did so. Only with a violation. */
  rarePlaces: optional(v.array(v.string())),
  /** The size of a store's cluster. */
  nodes: optional(v.number()),
  /** Such as `sync=false`. */
  settings: optional(v.pipe(v.array(v.string()), v.readonly())),
  /** By message, whether the trial covered a `sometimes` or `reachable` assertion of the store. */
  coverage: optional(v.record(v.string(), v.boolean())),
  /** On a shard's first line. */
  campaign: optional(campaignPlanShape),
  /** On the last line of a shard that ran to its end: how many lines it has. */
  totalTrials: optional(v.number()),
});

export type TrialLine = Readonly<v.InferOutput<typeof trialLineShape>>;
export type TrialViolation = Readonly<v.InferOutput<typeof trialViolationShape>>;

export function violationsOf({ violations = [] }: TrialLine): readonly TrialViolation[] {
  return violations;
}

/** Those that the configuration does not accept. */
export function newViolationsOf(line: TrialLine): readonly TrialViolation[] {
  return violationsOf(line).filter(({ accepted }) => accepted === undefined);
}

/** For the line of a run that is neither valid nor invalid. */
export function missingVerdictOf({
  verdict,
  result,
  problems,
}: TestRun): Pick<TrialLine, 'note' | 'cause' | 'log'> {
  const note = verdict.reason;
  const [problem] = problems;
  if (problem !== undefined)
    return {
      note,
      cause: `${problem.stage}: ${problem.message}`,
      ...defined({ log: failedNodeLog(problems) }),
    };
  const part = Object.values(result.parts ?? {}).find(({ validity }) => validity === 'unknown');
  const [lack] = part?.lacks ?? [];
  return {
    note,
    cause:
      lack === undefined
        ? (part?.summary ?? note)
        : `lacks ${lack.of === 'deadline' ? lack.of : Object.values(lack).join(' ')}`,
  };
}
