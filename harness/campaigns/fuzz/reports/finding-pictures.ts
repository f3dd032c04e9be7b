// Draws each new finding of a campaign, and each violation of a gate's tests, from its saved run, as the run's own report does.

import { join } from 'node:path';
import { escaped, Html } from '../../../../reports/html/escape.ts';
import { reportAddress } from '../../../../reports/html/page.ts';
import { RunView } from '../../../../reports/html/run-view.ts';
import { violationPicture } from '../../../../reports/html/sections/violation.ts';
import { checkRecording } from '../../../check/check-recording.ts';
import { defined } from '../../../core/defined.ts';
import { isWrongResult, signatureOf, violationsOf } from '../../runner/attempt.ts';
import type { FoundCauses } from '../../runner/found-causes.ts';
import { type Campaign, newFindings } from '../campaign.ts';
import { groupFindings } from '../finding-groups.ts';
import { shownTrial } from './campaign-facts.ts';

/** By run and signature. */
type FindingPictures = ReadonlyMap<string, Html>;

/** What a page takes from the saved runs. It is absent while they are still being written. */
export interface RunDetails {
  readonly pictures?: FindingPictures;
  readonly causes?: FoundCauses;
}

/** Each picture needs another check of its run. */
const maxPictures = 10;
const checkBudget = { timeMs: 20_000, memoryBytes: 2 ** 30 };

/** The run is relative to the page's directory. */
export type SavedViolation = readonly [run: string, signature: string];

/** `prefix` leads to the campaign's directory. */
export function wrongResultsOf(campaign: Pick<Campaign, 'findings'>, prefix = ''): readonly SavedViolation[] {
  return groupFindings(newFindings(campaign)).flatMap(([finding]) => {
    const { run } = shownTrial(finding);
    const isDrawn = run !== undefined && isWrongResult(defined({ shape: finding.kind }));
    return isDrawn ? [[prefix + run, finding.signature] as const] : [];
  });
}

/** A violation has no picture if it has no operations to show, or if its run cannot be read. */
export async function findingPictures(
  violations: readonly SavedViolation[],
  directory: string,
): Promise<FindingPictures> {
  const pictures = new Map<string, Html>();
  for (const violation of violations.slice(0, maxPictures)) {
    const picture = await draw(violation, directory).catch(() => undefined);
    if (picture !== undefined) pictures.set(violation.join(' '), picture);
  }
  return pictures;
}

async function draw([path, signature]: SavedViolation, directory: string): Promise<Html | undefined> {
  const run = await checkRecording(join(directory, path), { read: {}, ...checkBudget }, { note: () => {} });
  const counterexample = run.result.counterexamples?.find((each) =>
    violationsOf({ counterexamples: [each] }).some((violation) => signatureOf(violation) === signature),
  );
  return counterexample && violationPicture(counterexample, new RunView(run));
}

/** With its links leading into the run's report. */
export function pictureOf({ pictures }: RunDetails, run: string, signature: string): Html | undefined {
  const markup = pictures?.get(`${run} ${signature}`)?.markup;
  const report = escaped(reportAddress(run));
  return markup === undefined
    ? undefined
    : new Html(markup.replaceAll('<a href="#', () => `<a href="${report}#`));
}
