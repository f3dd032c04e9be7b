// The result of a fuzz campaign, as stored in campaign.json, and its verdict.

import * as v from 'valibot';
import {
  type Checklist,
  type ChecklistItem,
  conclusionOf,
  fillIn,
  met,
  notShown,
  openDetails,
} from '../../../checkers/checklist.ts';
import { addUp, type Item, listsOf } from '../../../checkers/items.ts';
import { plural } from '../../../checkers/plural.ts';
import { quotes } from '../../../checkers/wording.ts';
import type { ListedEvent } from '../../../reports/model/verdict/excused-events.ts';
import { defined } from '../../core/defined.ts';
import { conclusions } from '../../core/exit-codes.ts';
import { verdictSentence } from '../../verdict/conclude.ts';
import { checklistShape, excusedMembers, extentShape, omissionsShape } from '../runner/checklist-shape.ts';
import { nodeLogShape } from '../runner/failed-node-log.ts';
import { functionCoverageShape } from './coverage/function-coverage.ts';
import { groupFindings } from './finding-groups.ts';
import { missedOpeningShape } from './missed-opening.ts';
import { missingPartition } from './missing-partition.ts';
import { systemTimingShape } from './system-timing.ts';
import { campaignPlanShape } from './trial-line.ts';

export const campaignFormat = 2;

const optional = v.exactOptional;

/** A trial that stands for others like it. */
const exampleShape = v.object({
  seed: v.number(),
  /** The parts of the opening that it ran. Absent for a trial that its seed drew. */
  opening: optional(v.pipe(v.array(v.string()), v.readonly())),
  sentence: v.string(),
  /** Relative to the campaign's directory, which it cannot leave. Absent if the run was not saved. */
  run: optional(v.pipe(v.string(), v.regex(/^runs\/\w[\w-]*$/))),
  /** The run also has a violation with another signature. */
  hasOtherFindings: optional(v.boolean()),
  /** Its violation is a deleted key that came back. */
  missesDelete: v.exactOptional(v.literal(true)),
  operations: optional(v.number()),
  workload: optional(v.string()),
  faults: v.array(v.string()),
  rarePlaces: optional(v.array(v.string())),
  log: optional(nodeLogShape),
});

/** All violations with one signature. */
const findingShape = v.object({
  signature: v.string(),
  /** Such as `stale-read` or `crashes`. */
  kind: optional(v.string()),
  trials: v.number(),
  /** The faults that took effect in every one of its trials. */
  commonFaults: optional(v.array(v.string())),
  /** By fault: in how many of its trials it took effect. */
  faults: v.record(v.string(), v.number()),
  /** Each value of a setting under which it appeared, such as `sync=lazy`, with its first trial. */
  settings: optional(v.array(v.object({ setting: v.string(), trials: v.number(), example: exampleShape }))),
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

/** All excused events with one excuse and signature. */
const excusedTotalShape = v.object({ ...excusedMembers, trials: v.number(), example: exampleShape });

export const campaignShape = v.object({
  format: v.literal(campaignFormat),
  /** ISO 8601. */
  startedAt: v.string(),
  plan: campaignPlanShape,
  /** Absent while the campaign runs, and if it was killed. */
  ended: optional(v.picklist(['finished', 'failure', 'interrupted', 'cannot-start', 'never-valid'])),
  /** The error in the adapter that stopped it. */
  usageError: optional(v.string()),
  verdict: v.object({
    conclusion: v.picklist(conclusions),
    sentence: v.string(),
    reason: v.string(),
    checklist: checklistShape,
  }),
  /** Why a merged campaign is incomplete. */
  missing: v.array(v.string()),
  /** Remarks that do not change the verdict. */
  notes: v.array(v.string()),
  /** Absent if it left out nothing. */
  omissions: v.exactOptional(omissionsShape),
  /** Absent if it had time for its whole opening. */
  missedOpening: optional(missedOpeningShape),
  elapsedMs: v.number(),
  simulatedMs: v.number(),
  trials: v.number(),
  validTrials: v.number(),
  /** Trials in which a node crashed before the cluster was ready. */
  startupCrashes: v.number(),
  /** Other trials with a violation in which no operation succeeded. */
  unservedTrials: optional(v.number()),
  /** Valid trials in which none of the drawn faults took effect. */
  faultFreeTrials: optional(v.number()),
  /** Faults that valid trials drew, and that took effect in no trial with a verdict. */
  ineffectiveFaults: optional(v.array(v.string())),
  /** New findings first, each group in order of discovery. */
  findings: v.array(findingShape),
  withoutVerdict: v.array(missingVerdictShape),
  excused: v.array(excusedTotalShape),
  /** By dimension and name: the number of trials with a verdict that exercised it. */
  exercised: v.record(v.string(), v.record(v.string(), v.number())),
  /** The sum over the trials with a verdict. Absent if one of them has none. */
  extent: optional(extentShape),
  /** What its trials were scaled to. Absent for the built-in register, and if the measurement failed. */
  timing: optional(systemTimingShape),
  /** Which of the store's functions any trial entered. Absent if that was not measured. */
  functions: optional(functionCoverageShape),
});

export type Campaign = Readonly<v.InferOutput<typeof campaignShape>>;
export type CampaignFinding = v.InferOutput<typeof findingShape>;
export type MissingVerdict = v.InferOutput<typeof missingVerdictShape>;
export type ExcusedTotal = v.InferOutput<typeof excusedTotalShape>;
export type ExampleTrial = v.InferOutput<typeof exampleShape>;

type Counted = Omit<Campaign, 'verdict'>;

/** `shown` is the sum of the trials' items. The campaign's own omissions join it. */
export function concludeCampaign(counted: Counted & { readonly shown: readonly Item[] }): Campaign {
  const { shown, omissions: own = [], ...campaign } = counted;
  const { checklist: ofTrials, omissions } = listsOf(addUp([...own, ...shown]));
  const checklist = campaignChecklist(counted, ofTrials);
  const conclusion = conclusionOf(checklist);
  const { shard, mutant, system, adapter } = campaign.plan;
  // A campaign that names no system gets this one, which must not pass for the user's.
  const isBuiltIn = system === 'register' && adapter === undefined && mutant === undefined;
  const context = isBuiltIn ? { circumstances: 'system: the built-in register' } : { mutant };
  const part = shard === undefined ? '' : `part ${shard.index} of ${shard.count}: `;
  const reason = part + claimOf(campaign, checklist);
  return {
    ...campaign,
    ...defined({ omissions }),
    verdict: { conclusion, ...verdictSentence(conclusion, reason, context), checklist },
  };
}

function campaignChecklist(campaign: Counted, shown: Checklist): Checklist {
  const { plan, ended, missing } = campaign;
  // A store that never starts has a wrong command rather than a bug.
  if (ended === 'cannot-start' || (campaign.usageError !== undefined && campaign.trials === 0))
    return [endingItem(campaign)];
  const named = plan.goals;
  const wanted = shown
    .filter((item) => item.kind !== 'target' || named.some(({ name }) => name === item.name))
    .filter(({ kind, status }) => kind !== 'combination' || status !== 'met');
  // Another shard may draw what this one did not.
  const goals = plan.shard === undefined ? named : [];
  const partition = missingPartition(campaign);
  const items = partition === undefined ? wanted : addUp([...wanted, partition]);
  return [
    endingItem(campaign),
    ...missing.map((detail) => notShown({ kind: 'run', name: 'shards' }, detail)),
    trialCountItem(campaign),
    ...fillIn(goals, items, ({ name }) => `${name} never took effect`),
  ];
}

function endingItem({ ended, usageError, trials }: Counted): ChecklistItem {
  const goal = { kind: 'run', name: 'campaign' } as const;
  if (usageError !== undefined) return notShown(goal, usageError, 'harness-failure');
  if (ended === undefined)
    return notShown(goal, 'the campaign did not finish (it was killed, or is still running)');
  if (ended === 'cannot-start') return notShown(goal, 'no trial could run', 'harness-failure');
  if (ended === 'never-valid') return notShown(goal, 'stopped, because a check could not read the store');
  return ended === 'interrupted'
    ? notShown(goal, 'stopped early', ended)
    : met(goal, 'the campaign finished', { count: trials, unit: 'runs' });
}

/** How many trials must reach a verdict under a fault, and how many have. */
export function trialCounts(campaign: Counted): { readonly required: number; readonly decided: number } {
  const { plan, faultFreeTrials = 0 } = campaign;
  const required = Math.ceil(plan.minTrials / (plan.shard?.count ?? 1));
  return { required, decided: decidedTrials(campaign) - faultFreeTrials };
}

function trialCountItem(campaign: Counted): ChecklistItem {
  const { faultFreeTrials = 0 } = campaign;
  const { required, decided } = trialCounts(campaign);
  const rule = `${required === 1 ? 'a trial' : `${required} trials`} must reach a verdict${faultFreeTrials === 0 ? '' : ' under a fault'}`;
  const goal = { kind: 'run', name: 'trials' } as const;
  if (decided >= required) return met(goal, `${rule}, and ${decided} did`, { count: decided, unit: 'runs' });
  return notShown(goal, `${rule}, and ${decided === 0 ? 'none' : `only ${decided}`} did`);
}

/** The verdict's sentence without its first word: `2 findings in 47 trials; 6 reached no verdict`. */
export function campaignClaim(campaign: Campaign): string {
  return claimOf(campaign, campaign.verdict.checklist);
}

function claimOf(campaign: Counted, checklist: Checklist): string {
  const { trials, findings, ended, usageError } = campaign;
  if (usageError !== undefined && trials === 0) return usageError;
  if (ended === 'cannot-start') {
    const first = campaign.withoutVerdict[0]?.example ?? findings[0]?.first;
    return `${trials === 1 ? 'no trial' : `none of the first ${trials} trials`} could run: ${first?.sentence}`;
  }
  const cause = conclusionOf(checklist) === 'unknown' ? commonCause(campaign) : undefined;
  if (ended === 'never-valid' && cause !== undefined)
    return `gave up after ${plural(trials, 'trial')}: ${cause}`;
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
    ...(usageError === undefined ? [] : [`stopped by an error: ${usageError}`]),
    ...(ended === undefined || conclusionOf(checklist) === 'unknown'
      ? shortcomings(campaign, checklist)
      : campaign.missing),
  ].join('; ');
}

/** Why no trial has a verdict, if that is the same for all. */
function commonCause({ trials, withoutVerdict: [first] }: Counted): string | undefined {
  return first?.trials === trials ? first.example.sentence : undefined;
}

const maxShortcomings = 4;

/** Why a campaign without findings is not valid, or that its counts are not final. The report has the whole list. */
function shortcomings(campaign: Counted, checklist: Checklist): readonly string[] {
  if (campaign.ended === undefined) return [endingItem(campaign).detail];
  // If no trial reached a verdict, it goes without saying that no fault or workload did.
  const open = openDetails(
    checklist.filter(
      ({ kind, obstacle }) => decidedTrials(campaign) > 0 || kind === 'run' || obstacle !== undefined,
    ),
  );
  const cause = commonCause(campaign);
  const causes =
    cause === undefined || open.some((detail) => quotes(detail, cause)) ? [] : [`cause: ${cause}`];
  const more = open.length - maxShortcomings;
  return more > 0
    ? [...open.slice(0, maxShortcomings), `${plural(more, 'more item')} not shown`]
    : [...open, ...causes];
}

export function newFindings({ findings }: Pick<Campaign, 'findings'>): readonly CampaignFinding[] {
  return findings.filter(({ accepted }) => accepted === undefined);
}

/** `prefix` leads to the campaign's directory. */
export function excusedOf({ excused }: Campaign, prefix = ''): readonly ListedEvent[] {
  return excused.map(({ trials: _trials, example: { run }, ...event }) => ({
    ...event,
    ...(run !== undefined && { run: prefix + run }),
  }));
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
    ...findings.flatMap(({ first, shortest, settings = [] }) => [
      shortest,
      first,
      ...settings.map(({ example }) => example),
    ]),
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
