// The causes that `faultline why` has found for the runs of a gate or a campaign, for their pages.

import { join, normalize } from 'node:path';
import { type Blocks, onPage } from '../../../reports/document/document.ts';
import { asSentence } from '../../../reports/model/violation/describe-violation.ts';
import { shortened } from '../../../reports/text/safe-text.ts';
import { type Minimized, readMinimized } from '../../run-directory/explanation.ts';

/** By run directory, relative to that of the page. */
export type FoundCauses = ReadonlyMap<string, Minimized>;

/** A run that is gone, or has a damaged file, has no cause. */
export async function readCauses(directory: string, runs: readonly string[]): Promise<FoundCauses> {
  const causes = new Map<string, Minimized>();
  for (const run of runs) {
    const minimized = await readMinimized(join(directory, run), () => {}).catch(() => undefined);
    if (minimized !== undefined) causes.set(run, minimized);
  }
  return causes;
}

/** A run may have several violations. With `signature`, only the cause of that one is shown. */
export function causeBlocks(causes: FoundCauses | undefined, run: string, signature?: string): Blocks {
  const { path, explanation } = causes?.get(run) ?? {};
  if (path === undefined || explanation === undefined) return [];
  if (signature !== undefined && (explanation.signature ?? signature) !== signature) return [];
  const sentences = [explanation.sentence, explanation.faultNeed ?? []].flat();
  const text = [
    { code: 'faultline why' },
    ` has found this cause: ${sentences.map((each) => asSentence(shortened(each, 1_000))).join(' ')} `,
    { run: normalize(join(run, path)), text: 'Open its report' },
  ];
  return [{ kind: 'paragraph', text, ...onPage }];
}
