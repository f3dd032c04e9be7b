// Draws each new finding of a campaign from its saved run, as the run's own report does.

import { join } from 'node:path';
import { escaped, Html } from '../../../../reports/html/escape.ts';
import { RunView } from '../../../../reports/html/run-view.ts';
import { violationPicture } from '../../../../reports/html/sections/violation.ts';
import { checkRecording } from '../../../check/check-recording.ts';
import { defined } from '../../../core/defined.ts';
import { isWrongResult, signatureOf, violationsOf } from '../../runner/attempt.ts';
import { type FoundCauses } from '../../runner/found-causes.ts';
import { type Campaign, type CampaignFinding, newFindings } from '../campaign.ts';
import { groupFindings } from '../finding-groups.ts';
import { shownTrial } from './campaign-facts.ts';

/** By signature. */
type FindingPictures = ReadonlyMap<string, Html>;

/** What a page takes from the saved runs. It is absent while they are still being written. */
export interface RunDetails {
  readonly pictures?: FindingPictures;
  readonly causes?: FoundCauses;
}

/** Each picture needs another check of its run. */
const maxPictures = 10;
const checkBudget = { timeMs: 20_000, memoryBytes: 2 ** 30 };

/** A finding has no picture if it has no operations to show, as after a crash, or if its run cannot be read. */
export async function findingPictures(
  campaign: Campaign | undefined,
  directory: string,
): Promise<FindingPictures> {
  const pictures = new Map<string, Html>();
  const shown = groupFindings(newFindings(campaign ?? { findings: [] })).map(([first]) => first);
  for (const finding of shown
    .filter(({ kind }) => isWrongResult(defined({ shape: kind })))
    .slice(0, maxPictures)) {
    const picture = await drawFinding(finding, directory).catch(() => undefined);
    if (picture !== undefined) pictures.set(finding.signature, picture);
  }
  return pictures;
}

async function drawFinding(finding: CampaignFinding, directory: string): Promise<Html | undefined> {
  const { run: path } = shownTrial(finding);
  if (path === undefined) return undefined;
  const run = await checkRecording(join(directory, path), { read: {}, ...checkBudget }, { note: () => {} });
  const counterexample = run.result.counterexamples?.find((each) =>
    violationsOf({ counterexamples: [each] }).some(
      (violation) => signatureOf(violation) === finding.signature,
    ),
  );
  return counterexample && violationPicture(counterexample, new RunView(run));
}

/** With its links leading into the run's report. */
export function pictureOf(
  finding: CampaignFinding,
  { prefix, pictures }: RunDetails & { readonly prefix: string },
): Html | undefined {
  const markup = pictures?.get(finding.signature)?.markup;
  const report = escaped(`${prefix}${shownTrial(finding).run}/report.html`);
  return markup === undefined
    ? undefined
    : new Html(markup.replaceAll('<a href="#', () => `<a href="${report}#`));
}
