// The findings of a campaign, as parts of its document. Each shows its picture and the next command, and folds the rest.

import { basename, dirname, join } from 'node:path';
import { plural } from '../../../../checkers/plural.ts';
import {
  type Block,
  command,
  type DocumentCase,
  type Entry,
  inFiles,
  listOf,
  paragraph,
} from '../../../../reports/document/document.ts';
import { defined } from '../../../core/defined.ts';
import { traitsOf } from '../../../core/environment-traits.ts';
import { shellWords } from '../../../core/process/shell-words.ts';
import { findingName } from '../../runner/finding-name.ts';
import type { Campaign, CampaignFinding } from '../campaign.ts';
import { type FindingGroup, groupFindings } from '../finding-groups.ts';
import { shownTrial } from './campaign-facts.ts';
import { circumstancesOf, commonSettings } from './circumstances.ts';
import { type FindingPictures, pictureOf } from './finding-pictures.ts';

export const acceptLabel = 'To accept it, add to expectedViolations';

/** How long the suggested `expectedViolations` entry lasts. */
const acceptedDays = 30;

export interface CampaignPlace {
  /** The document's directory. */
  readonly directory: string;
  /** From there to the campaign's: empty, or a relative path that ends in a slash. */
  readonly prefix: string;
  /** Absent while the campaign runs. */
  readonly pictures?: FindingPictures | undefined;
}

export function findingEntries(
  findings: readonly CampaignFinding[],
  campaign: Campaign,
  place: CampaignPlace,
): readonly Block[] {
  const entries = groupFindings(findings).map((group) => entryOf(group, campaign, place));
  if (findings.every(({ accepted }) => accepted !== undefined)) return entries;
  // An artifact has the contents of the uploaded directory, without its path.
  const download = [
    "To run these commands on your machine, download the job's artifact, and move its directory ",
    { code: basename(place.directory) },
    " into your project's ",
    { code: dirname(place.directory) },
    '.',
  ];
  return [...entries, paragraph(download, { only: ['ci'] })];
}

/** One test case for each signature. */
export function findingCases(campaign: Campaign, place: CampaignPlace): readonly DocumentCase[] {
  const { plan, startedAt, findings } = campaign;
  return findings.map((finding) => {
    const { signature, accepted, faults: applied } = finding;
    const { seed, workload = 'unknown', faults, sentence, run } = shownTrial(finding);
    return {
      test: `fuzz ${signature}`,
      workload,
      system: plan.system,
      environment: plan.environment,
      faults: faults.filter((name) => applied === undefined || Object.hasOwn(applied, name)),
      seed,
      startedAt,
      ms: 0,
      result: { kind: accepted === undefined ? 'failure' : 'skipped', message: sentence },
      properties: defined({
        signature,
        report: run && `${place.directory}/${place.prefix}${run}/report.html`,
      }),
      blocks: entryOf([finding], campaign, place).blocks,
    };
  });
}

function entryOf(group: FindingGroup, campaign: Campaign, place: CampaignPlace): Entry {
  const [finding, ...others] = group;
  const isNew = finding.accepted === undefined;
  const commands = commandsFor(finding, campaign, place);
  const accepting = group.map((each) => ({
    ...command(acceptLabel, acceptingEntry(each, campaign)),
    ...inFiles,
  }));
  return {
    kind: 'entry',
    title: [isNew ? 'Finding ' : 'Known finding ', { code: finding.signature }],
    look: isNew
      ? { mark: 'cross', word: 'invalid', tone: 'bad' }
      : { mark: 'tick', word: 'known', tone: 'plain' },
    blocks: [
      paragraph(shownTrial(finding).sentence),
      { kind: 'picture', draw: () => pictureOf(finding, place) },
      ...occurrence(finding, campaign, place),
      ...others.flatMap((other) => [
        paragraph(['It also shows as ', { code: other.signature }, ':']),
        ...occurrence(other, campaign, place),
      ]),
      ...(isNew ? commands.slice(0, 1) : []),
      {
        kind: 'details',
        summary: 'More commands',
        blocks: isNew ? [...commands.slice(1), ...accepting] : commands,
        ...(!isNew && inFiles),
      },
    ],
  };
}

/** How often and under what it appeared, whether it can be replayed, and whether it is accepted. */
function occurrence(
  finding: CampaignFinding,
  campaign: Campaign,
  { prefix }: CampaignPlace,
): readonly Block[] {
  const { trials, first, shortest, repeats, rerunSeed, accepted, expired } = finding;
  const link = ({ seed, run }: typeof first) => ({ text: `seed ${seed}`, run: run && prefix + run });
  const { rarePlaces, seed } = shownTrial(finding);
  const rerun = `a rerun of ${rerunSeed === undefined ? 'one of its seeds' : `seed ${rerunSeed}`}`;
  const remarks = [
    rarePlaces && `the last fault in rare code hit ${rarePlaces.join(', ')} (seed ${seed})`,
    !traitsOf(campaign.plan.environment).isDeterministic &&
      'not deterministic: it ran in real time, so its seed may not reproduce it',
    repeats !== undefined && `${rerun} ${repeats ? 'was identical' : 'differed'}`,
    accepted ?? expired,
  ];
  return listOf([
    [
      `${trials} of ${plural(campaign.trials, 'trial')}; first with `,
      link(first),
      ...(first.seed === shortest.seed ? [] : ['; shortest with ', link(shortest)]),
      shortest.operations === undefined ? '' : ` (${plural(shortest.operations, 'operation')})`,
      ...remarks.flatMap((remark) => (remark ? `; ${remark}` : [])),
    ],
    ...circumstancesOf(finding, campaign).map(({ text, example }) =>
      example?.run === undefined ? text : [`${text}: `, { run: prefix + example.run }],
    ),
  ]);
}

/** The next step comes first. */
function commandsFor(finding: CampaignFinding, { plan }: Campaign, place: CampaignPlace): readonly Block[] {
  const { run, hasOtherFindings } = shownTrial(finding);
  if (run === undefined) return [];
  // A trial of the built-in register is minimized as a whole.
  const choice = hasOtherFindings && plan.system !== 'register' ? ['--signature', finding.signature] : [];
  // On another machine, a run's adapter is loaded only if the command names it.
  const adapterFlag = plan.adapter === undefined ? [] : ['--system', plan.adapter];
  const labeled = (label: string, name: string, ...flags: readonly string[]): Block => {
    const argv = ['faultline', name, join(place.directory, place.prefix, run), ...flags];
    return { ...command(label, shellWords(argv)), portable: shellWords([...argv, ...adapterFlag]) };
  };
  return [
    labeled('Cause', 'why', ...choice),
    ...(traitsOf(plan.environment).isDeterministic ? [labeled('Replay', 'replay')] : []),
    labeled('Keep', 'keep', '--name', findingName(finding.signature), ...choice),
  ];
}

/** The `expectedViolations` entry that accepts the finding for a month, under the settings that it needed. */
function acceptingEntry(finding: CampaignFinding, campaign: Campaign): string {
  const settings = commonSettings(finding, campaign).join(',') || undefined;
  const until = new Date(Date.parse(campaign.startedAt) + acceptedDays * 86_400_000).toJSON()?.slice(0, 10);
  return JSON.stringify({ signature: finding.signature, settings, reason: 'known bug', until });
}
