// The result of a fuzz campaign, as stored in campaign.json, and its verdict. Pure.

import * as v from 'valibot';
import { plural } from '../../../checkers/plural.ts';
import { conclusions } from '../../run/exit-codes.ts';
import type { Conclusion } from '../../run/finished-run.ts';
import { verdictSentence } from '../../run/verdict/verdict-sentence.ts';
import { functionCoverageShape } from './coverage/function-coverage.ts';
import { groupFindings } from './finding-groups.ts';
import { systemTimingShape } from './system-timing.ts';
import { campaignPlanShape } from './trial-line.ts';

export const campaignFormat = 1;

const optional = v.exactOptional;

/** A trial that stands for others like it. */
const exampleShape = v.object({
  seed: v.number(),
  sentence: v.string(),
  /** Relative to the campaign's directory, which it cannot leave. Absent if the run was not saved. */
  run: optional(v.pipe(v.string(), v.regex(/^runs\/\w[\w-]*$/))),
  operations: optional(v.number()),
  workload: optional(v.string()),
  faults: v.array(v.string()),
  rarePlaces: optional(v.array(v.string())),
});

/** All violations with one signature. */
const findingShape = v.object({
  signature: v.string(),
  /** Such as `stale-read` or `crashes`. */
  kind: optional(v.string()),
  trials: v.number(),
  /** The faults that took effect in every one of its trials. */
  commonFaults: optional(v.array(v.string())),
  /** Set if `expectedViolations` accepts it: until when, and why. */
  accepted: optional(v.string()),
  /** Set if `expectedViolations` accepted it until an earlier day. */
  expired: optional(v.string()),
  /** Whether every rerun of its trials was identical; absent if there was no complete rerun. */
  repeats: optional(v.boolean()),
  /** The seed of the first rerun that differed, or else of the first rerun. */
  rerunSeed: optional(v.number()),
  /** When it first appeared, counted from the start of the campaign. */
  firstMs: optional(v.number()),
  first: exampleShape,
  /** The trial with the fewest operations. */
  shortest: exampleShape,
});

const missingVerdictShape = v.object({
  reason: v.string(),
  isHarnessFailure: v.boolean(),
  trials: v.number(),
  example: exampleShape,
});

export const campaignShape = v.object({
  format: v.literal(campaignFormat),
  /** ISO 8601. */
  startedAt: v.string(),
  plan: campaignPlanShape,
  /** Absent while the campaign runs, and if it was killed. */
  ended: optional(v.picklist(['finished', 'failure', 'interrupted', 'cannot-start'])),
  verdict: v.object({
    conclusion: v.picklist(conclusions),
    sentence: v.string(),
    reason: optional(v.string()),
  }),
  /** Why a merged campaign is incomplete. */
  missing: v.array(v.string()),
  /** Remarks that do not change the verdict. */
  notes: v.array(v.string()),
  elapsedMs: v.number(),
  simulatedMs: v.number(),
  trials: v.number(),
  validTrials: v.number(),
  /** Trials in which a node crashed before the cluster was ready. */
  startupCrashes: v.number(),
  /** Other trials with a violation in which no operation succeeded. */
  unservedTrials: optional(v.number()),
  /** Trials that replaced one likely to hit a known finding. */
  steeredTrials: v.number(),
  /** Valid trials in which none of the drawn faults took effect. */
  faultFreeTrials: optional(v.number()),
  /** Faults that valid trials drew, and that took effect in no trial with a verdict. */
  ineffectiveFaults: optional(v.array(v.string())),
  /** New findings first, each group in order of discovery. */
  findings: v.array(findingShape),
  withoutVerdict: v.array(missingVerdictShape),
  /** By dimension and name: the number of trials with a verdict that exercised it. */
  exercised: v.record(v.string(), v.record(v.string(), v.number())),
  /** What its trials were scaled to. Absent for the built-in register, and if the measurement failed. */
  timing: optional(systemTimingShape),
  /** Which of the store's functions any trial entered. Absent if that was not measured. */
  functions: optional(functionCoverageShape),
});

export type Campaign = Readonly<v.InferOutput<typeof campaignShape>>;
export type CampaignFinding = v.InferOutput<typeof findingShape>;
export type MissingVerdict = v.InferOutput<typeof missingVerdictShape>;
export type ExampleTrial = v.InferOutput<typeof exampleShape>;

type Counted = Omit<Campaign, 'verdict'>;

export function concludeCampaign(campaign: Counted): Campaign {
  const conclusion = conclusionOf(campaign);
  const { shard, mutant } = campaign.plan;
  const part = shard === undefined ? '' : `part ${shard.index} of ${shard.count}: `;
  const reason = part + campaignClaim(campaign);
  return { ...campaign, verdict: { conclusion, ...verdictSentence(conclusion, reason, { mutant }) } };
}

function conclusionOf(campaign: Counted): Conclusion {
  const { ended, withoutVerdict } = campaign;
  if (ended === 'cannot-start') return 'harness-failure';
  if (newFindings(campaign).length > 0) return 'violation';
  if (withoutVerdict.some(({ isHarnessFailure }) => isHarnessFailure)) return 'harness-failure';
  if (ended === 'interrupted') return 'interrupted';
  return shortcomings(campaign).length > 0 ? 'unknown' : 'valid';
}

/** The verdict's sentence without its first word: `2 findings in 47 trials; 6 reached no verdict`. */
export function campaignClaim(campaign: Counted): string {
  const { trials, findings, ended } = campaign;
  if (ended === 'cannot-start') {
    const cause = campaign.withoutVerdict[0]?.example ?? findings[0]?.first;
    return `none of the first ${plural(trials, 'trial')} could run: ${cause?.sentence}`;
  }
  const found = groupFindings(newFindings(campaign)).length;
  const known = groupFindings(findings).length - found;
  const noun = known === 0 ? 'finding' : 'new finding';
  const undecided = trials - decidedTrials(campaign);
  const failures = sum(campaign.withoutVerdict.filter(({ isHarnessFailure }) => isHarnessFailure));
  return [
    `${found === 0 ? `no ${noun}s` : plural(found, noun)} in ${plural(trials, 'trial')}`,
    ...(known === 0 ? [] : [plural(known, 'known finding')]),
    ...(undecided === 0
      ? []
      : [
          `${known === 0 ? undecided : plural(undecided, 'trial')} reached no verdict${failures === 0 ? '' : ` (${plural(failures, 'harness failure')})`}`,
        ]),
    ...(ended === 'interrupted' ? ['stopped early'] : []),
    ...(found > 0 || ended === 'interrupted' ? campaign.missing : shortcomings(campaign)),
  ].join('; ');
}

/** Why a campaign without findings is not valid. */
function shortcomings(campaign: Counted): readonly string[] {
  const { plan, ended, missing } = campaign;
  const required = Math.ceil(plan.minTrials / (plan.shard?.count ?? 1));
  const { startupCrashes, unservedTrials = 0, faultFreeTrials = 0 } = campaign;
  // A known crash before the first success lets a trial test nothing.
  const decided = decidedTrials(campaign) - startupCrashes - unservedTrials - faultFreeTrials;
  const first = unservedTrials > 0 ? 'serve clients and ' : startupCrashes > 0 ? 'start and ' : '';
  const goal = `${first}reach a verdict${faultFreeTrials === 0 ? '' : ' under a fault'}`;
  if (ended === undefined) return ['the campaign did not finish (it was killed, or is still running)'];
  const tooFew = `${required === 1 ? 'a trial' : `${required} trials`} must ${goal}, and ${decided === 0 ? 'none' : `only ${decided}`} did`;
  const ineffective = requestedIneffectiveFaults(campaign);
  return [
    ...missing,
    ...(decided >= required ? [] : [tooFew]),
    ...(ineffective.length === 0 ? [] : [`${ineffective.join(', ')} never took effect`]),
  ];
}

/** A fault that the user named must take effect in some trial. A shard leaves that to the merged campaign. */
function requestedIneffectiveFaults({ plan, ineffectiveFaults = [] }: Counted): readonly string[] {
  return plan.flags?.['nemesis'] === undefined || plan.shard !== undefined ? [] : ineffectiveFaults;
}

export function newFindings({ findings }: Pick<Campaign, 'findings'>): readonly CampaignFinding[] {
  return findings.filter(({ accepted }) => accepted === undefined);
}

export function decidedTrials({ trials, withoutVerdict }: Counted): number {
  return trials - sum(withoutVerdict);
}

function sum(groups: readonly { readonly trials: number }[]): number {
  return groups.reduce((total, { trials }) => total + trials, 0);
}

/** The trials whose runs the campaign's directory keeps. */
export function examplesOf({
  findings,
  withoutVerdict,
}: Pick<Campaign, 'findings' | 'withoutVerdict'>): readonly ExampleTrial[] {
  return [
    ...findings.flatMap(({ first, shortest }) => [shortest, first]),
    ...withoutVerdict.map(({ example }) => example),
  ];
}

/**
 * The run that stands for the campaign, relative to its directory: the shortest of the first new finding, or else one that
 * shows why the campaign is not valid, or one of a known finding.
 */
export function representativeRun(campaign: Campaign): string | undefined {
  const { findings, withoutVerdict, verdict } = campaign;
  const failures = withoutVerdict.toSorted((a, b) => Number(b.isHarnessFailure) - Number(a.isHarnessFailure));
  const examples = [
    ...examplesOf({ findings: [...newFindings(campaign)], withoutVerdict: [] }),
    ...examplesOf({ findings: [], withoutVerdict: verdict.conclusion === 'valid' ? [] : failures }),
    ...examplesOf({ findings, withoutVerdict: [] }),
  ];
  return examples.find(({ run }) => run !== undefined)?.run;
}
