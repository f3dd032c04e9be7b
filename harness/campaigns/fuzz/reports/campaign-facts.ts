// What a campaign's document says about the campaign as a whole.

import { plural } from '../../../../checkers/plural.ts';
import { eventFaultNames } from '../../../../cluster/built-in/simulator/faults/registry.ts';
import { type Blocks, onPage } from '../../../../reports/document/document.ts';
import { type Html, prose } from '../../../../reports/html/escape.ts';
import { table } from '../../../../reports/html/table.ts';
import { countText, shortened } from '../../../../reports/text/safe-text.ts';
import type { Campaign, CampaignFinding, ExampleTrial } from '../campaign.ts';
import { missingPartition } from '../missing-partition.ts';
import { coverageSentence } from './coverage-facts.ts';

const maxNamed = 10;

/** The shortest trial, or the first if only its run was saved. */
export function shownTrial({ first, shortest }: CampaignFinding): ExampleTrial {
  return shortest.run === undefined && first.run !== undefined ? first : shortest;
}

/** Whether the built-in register's simulator injects the fault at an event of Raft. No flag accepts its name, so it tells a user nothing. */
export function isTimedFault(name: string, { system }: { readonly system: string }): boolean {
  return system === 'register' && eventFaultNames.some((each) => each === name);
}

/** With one count in place of the timed faults. */
export function namedFaults(names: readonly string[], plan: { readonly system: string }): readonly string[] {
  const named = names.filter((name) => !isTimedFault(name, plan));
  const timed = names.length - named.length;
  return timed === 0 ? named : [...named, `${plural(timed, 'fault')} timed at Raft events`];
}

/** Those that a trial with a verdict exercised, or else the others. */
export function exercisedNames(campaign: Campaign, dimension: string, isExercised = true): readonly string[] {
  const counts = Object.entries(campaign.exercised[dimension] ?? {});
  return counts.filter(([, trials]) => (isExercised ? trials > 0 : trials === 0)).map(([name]) => name);
}

/** What was exercised. A gate has its own lists of the faults, which include those of its tests. */
export function scopeBlocks(campaign: Campaign, isInGate: boolean): Blocks {
  const { exercised, functions = [] } = campaign;
  const dimensions = Object.keys(exercised).filter((name) => !isInGate || name !== 'faults');
  const lines = [
    subjectText(campaign),
    ...dimensions.map((name) => dimensionText(campaign, name)),
    ...functions.map((each) => `functions: ${coverageSentence(each)}`),
  ];
  const rows = Object.entries(exercised).flatMap(([dimension, counts]) =>
    Object.entries(counts)
      .sort(([, a], [, b]) => b - a)
      .map(([name, trials]) => [
        dimension,
        prose(shortened(name, 200)),
        trials === 0 ? 'never' : countText(trials),
      ]),
  );
  const columns = ['Dimension', 'Name', { title: 'Trials with a verdict', numeric: true }] as const;
  const draw = (): Html => table('What was exercised', columns, rows, { captioned: false, stacked: true });
  const blocks = [{ kind: 'picture', draw }] as const;
  return [
    { kind: 'list', rows: lines },
    { kind: 'details', summary: 'How many trials exercised each', blocks, ...onPage },
  ];
}

/** `faults: 5 of 7 exercised; never: clock, reset`. */
function dimensionText(campaign: Campaign, dimension: string): string {
  const all = Object.keys(campaign.exercised[dimension] ?? {});
  if (dimension === 'images') return `image: ${all.join(', ')}`;
  const never = exercisedNames(campaign, dimension, false);
  const names = dimension === 'faults' ? namedFaults(never, campaign.plan) : never;
  const more = names.length > maxNamed ? ` and ${names.length - maxNamed} more` : '';
  const missing = never.length === 0 ? '' : `; never: ${names.slice(0, maxNamed).join(', ')}${more}`;
  return `${dimension}: ${all.length - never.length} of ${all.length} exercised${missing}`;
}

export function campaignWarnings(campaign: Campaign): readonly string[] {
  const { notes, trials, startupCrashes, verdict } = campaign;
  const hasUnreached =
    verdict.conclusion === 'valid' && exercisedNames(campaign, 'assertions', false).length > 0;
  const neverStarted = "the store crashed during startup in every trial; check the adapter's start command";
  return [
    ...notes,
    ...(trials > 0 && startupCrashes === trials ? [neverStarted] : []),
    ...(hasUnreached ? [dimensionText(campaign, 'assertions')] : []),
  ];
}

export function campaignAdvice(campaign: Campaign): readonly string[] {
  const {
    ended,
    verdict: { conclusion, checklist },
  } = campaign;
  // That item has its own advice.
  const partition = missingPartition(campaign);
  const open = checklist.filter(
    ({ kind, name, status }) => kind === 'fault' && status === 'not-shown' && name !== partition?.name,
  );
  if (conclusion !== 'unknown' || ended === 'never-valid' || open.length === 0) return [];
  return [
    `run more trials with ${open.map(({ name }) => name).join(', ')}, or raise --trial-cpu if that limit stopped them`,
  ];
}

/** `my-store, sim, seeds from 1`. */
export function subjectText({ plan: { system, environment, mutant, seeds } }: Campaign): string {
  return `${system}${mutant === undefined ? '' : ` with the mutant ${mutant}`}, ${environment}, seeds ${seeds.replace(/^(\d+)\.\.$/, 'from $1')}`;
}
