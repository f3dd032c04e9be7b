// The findings of a campaign, as parts of its document. Each shows its picture and the next command, and folds the rest.

import { basename, dirname, join } from 'node:path';
import { plural } from '../../../../checkers/plural.ts';
import {
  type Blocks,
  type DocumentCase,
  inFiles,
  inLogsAndFiles,
  onPage,
  type Text,
} from '../../../../reports/document/document.ts';
import { statusLooks } from '../../../../reports/html/status-list.ts';
import { defined } from '../../../core/defined.ts';
import { traitsOf } from '../../../core/environment-traits.ts';
import { shellWords } from '../../../core/process/shell-words.ts';
import { suggestedTerms } from '../../runner/expected-violations.ts';
import { findingName } from '../../runner/finding-name.ts';
import { causeBlocks } from '../../runner/found-causes.ts';
import type { Campaign, CampaignFinding } from '../campaign.ts';
import { type FindingGroup, groupFindings } from '../finding-groups.ts';
import { trialName } from '../trial-name.ts';
import { shownTrial } from './campaign-facts.ts';
import { circumstancesOf, commonSettings } from './circumstances.ts';
import { pictureOf, type RunDetails } from './finding-pictures.ts';

export const acceptCommand = { kind: 'command', label: 'To accept it, add to expectedViolations' } as const;

interface Place extends RunDetails {
  readonly campaign: Campaign;
  /** The document's directory. */
  readonly directory: string;
  /** From there to the campaign's: empty, or a relative path that ends in a slash. */
  readonly prefix: string;
}

export function findingEntries(findings: readonly CampaignFinding[], place: Place): Blocks {
  const entries = groupFindings(findings).map((group) => entryOf(group, place));
  if (findings.every(({ accepted }) => accepted !== undefined)) return entries;
  // An artifact has the contents of the uploaded directory, without its path.
  const results = place.directory.replace(/\/fuzz$/, '');
  const [name, parent] = [{ code: basename(results) }, { code: dirname(results) }];
  const start = "To run these commands on your machine, download the job's artifact, and move its directory ";
  return [
    ...entries,
    { kind: 'paragraph', text: [start, name, " into your project's ", parent, '.'], only: ['ci'] },
  ];
}

/** One test case for each signature. */
export function findingCases(place: Place): readonly DocumentCase[] {
  const { plan, startedAt, findings } = place.campaign;
  return findings.map((finding) => {
    const { signature, accepted, faults: applied } = finding;
    const { seed, workload = 'unknown', faults, sentence, run } = shownTrial(finding);
    const report = run && `${place.directory}/${place.prefix}${run}/report.html`;
    return {
      ...plan,
      test: `fuzz ${signature}`,
      workload,
      faults: faults.filter((name) => applied === undefined || Object.hasOwn(applied, name)),
      seed,
      startedAt,
      ms: 0,
      result: { kind: accepted === undefined ? 'failure' : 'skipped', message: sentence },
      properties: defined({ signature, report }),
      blocks: entryOf([finding], place).blocks,
    };
  });
}

function entryOf(group: FindingGroup, place: Place) {
  const [finding] = group;
  const isNew = finding.accepted === undefined;
  const [next, ...later] = commandsFor(finding, place);
  const accepting = group.map((each) => ({
    ...acceptCommand,
    text: acceptingEntry(each, place),
    ...inFiles,
  }));
  const { sentence, run } = shownTrial(finding);
  const rows = group.flatMap((each) => occurrence(each, place, each === finding));
  const blocks: Blocks = [
    sentence,
    finding.accepted ?? finding.expired,
    run && { kind: 'report', run: place.prefix + run, ...onPage },
    ...causeBlocks(place.causes, place.prefix + run, finding.signature),
    { kind: 'picture', draw: () => pictureOf(place, place.prefix + run, finding.signature) },
    next,
    { kind: 'details', summary: 'Trials, faults and settings', blocks: [{ kind: 'list', rows }], ...inFiles },
    {
      kind: 'details',
      summary: 'More commands',
      blocks: [...later, ...(isNew ? accepting : [])],
      ...(place.prefix === '' ? inLogsAndFiles : inFiles),
    },
  ];
  const settings = commonSettings(finding, place.campaign).join(', ');
  const title = [
    isNew ? 'Finding ' : 'Known finding ',
    { code: finding.signature },
    ` (${finding.trials} of ${plural(place.campaign.trials, 'trial')}${settings && `, with ${settings}`})`,
    ...group.slice(1).flatMap(({ signature }) => [', also as ', { code: signature }]),
  ];
  const look = { ...statusLooks[isNew ? 'violated' : 'accepted'], word: isNew ? 'invalid' : 'known' };
  return { kind: 'entry', title, look, blocks } as const;
}

/** How often and under what it appeared, and whether it can be replayed. */
function occurrence(finding: CampaignFinding, { campaign, prefix }: Place, isMain: boolean): readonly Text[] {
  const { signature, trials, first, shortest, repeats, rerunSeed } = finding;
  const link = (trial: typeof first) => ({ text: trialName(trial), run: trial.run && prefix + trial.run });
  const { rarePlaces, seed } = shownTrial(finding);
  const rerun = `a rerun of ${rerunSeed === undefined ? 'one of its seeds' : trialName(rerunSeed === first.seed ? first : { seed: rerunSeed })}`;
  const remarks = [
    rarePlaces && `the last fault in rare code hit ${rarePlaces.join(', ')} (seed ${seed})`,
    !traitsOf(campaign.plan.environment).isDeterministic &&
      'not deterministic: it ran in real time, so its seed may not reproduce it',
    repeats !== undefined && `${rerun} ${repeats ? 'was identical' : 'differed'}`,
  ];
  const trialsText = [
    `${trials} of ${plural(campaign.trials, 'trial')}; first with `,
    link(first),
    ...(first.seed === shortest.seed ? [] : ['; shortest with ', link(shortest)]),
    shortest.operations === undefined ? '' : ` (${plural(shortest.operations, 'operation')})`,
  ];
  const circumstances = circumstancesOf(finding, campaign, prefix);
  return isMain
    ? [[...trialsText, ...remarks.flatMap((remark) => (remark ? `; ${remark}` : []))], ...circumstances]
    : [[`also as ${signature}: `, ...trialsText, ...circumstances.flatMap((each) => ['; ', each].flat())]];
}

/** The next step comes first. */
function commandsFor(finding: CampaignFinding, { campaign: { plan }, directory, prefix }: Place): Blocks {
  const { run, hasOtherFindings } = shownTrial(finding);
  if (run === undefined) return [];
  // A trial of the built-in register is minimized as a whole.
  const choice = hasOtherFindings && plan.system !== 'register' ? ['--signature', finding.signature] : [];
  const command = (label: string, name: string, ...flags: readonly string[]) => {
    const text = shellWords(['faultline', name, join(directory, prefix, run), ...flags]);
    // On another machine, a run's adapter is loaded only if the command names it.
    const portable = plan.adapter === undefined ? text : `${text} ${shellWords(['--system', plan.adapter])}`;
    return { kind: 'command', label, text, portable } as const;
  };
  return [
    command('Cause', 'why', ...choice),
    traitsOf(plan.environment).isDeterministic && command('Replay', 'replay'),
    command('Keep', 'keep', '--name', findingName(finding.signature), ...choice),
  ];
}

/** The `expectedViolations` entry that accepts the finding for a month, under the settings that it needed. */
function acceptingEntry(finding: CampaignFinding, { campaign }: Place): string {
  const settings = commonSettings(finding, campaign).join(',') || undefined;
  return JSON.stringify({ signature: finding.signature, settings, ...suggestedTerms(campaign.startedAt) });
}
