// `faultline explain`: describes a violation, with a diagram.

import { explanationText } from '../../reports/model/verdict/verdict-text.ts';
import { safeLine } from '../../reports/text/safe-text.ts';
import { wrappedText } from '../../reports/text/wrap-text.ts';
import { representativeRun } from '../campaigns/fuzz/campaign.ts';
import { isCampaignDirectory, readCampaign } from '../campaigns/fuzz/campaign-directory.ts';
import { readTrial, trialFileOf } from '../campaigns/fuzz/corpus.ts';
import { campaignDocument } from '../campaigns/fuzz/reports/campaign-document.ts';
import { withNodeEvidence } from '../check/with-node-evidence.ts';
import { exitCodeOf, exitCodes } from '../core/exit-codes.ts';
import { shellWords } from '../core/process/shell-words.ts';
import { isRunDirectory } from '../run-directory/is-run-directory.ts';
import { printDocument } from '../terminal/print-document.ts';
import { print } from '../terminal/runnable-commands.ts';
import { outputWidth } from '../terminal/terminal.ts';
import { checkArgument } from './arguments/check-argument.ts';
import { chosenResult, chosenRun } from './arguments/chosen-run.ts';
import type { CheckedRunArguments } from './arguments/run-arguments.ts';

export async function explainCommand(args: CheckedRunArguments): Promise<number> {
  const result = await chosenResult(args);
  const campaign = isCampaignDirectory(result) ? await readCampaign(result) : undefined;
  if (campaign !== undefined && representativeRun(campaign) === undefined) {
    printDocument(campaignDocument(campaign, result));
    return exitCodeOf(campaign.verdict.conclusion);
  }
  const path = await chosenRun(args);
  const file = (await isRunDirectory(path)) ? trialFileOf(path) : undefined;
  const finding = file === undefined ? undefined : (await readTrial(file)).finding;
  // The history does not show these findings of the built-in register.
  if (finding !== undefined && ['invariant', 'liveness', 'storm'].includes(finding.kind)) {
    print(wrappedText(`INVALID: ${finding.kind}: ${safeLine(finding.summary)}`, outputWidth()));
    print(`For the steps that lead to it: ${shellWords(['faultline', 'why', path])}`);
    return exitCodes.violation;
  }
  const checked = await checkArgument(path, args);
  const run = (await isRunDirectory(path)) ? await withNodeEvidence(checked, path) : checked;
  print(wrappedText(explanationText(run), outputWidth()));
  return exitCodeOf(run.verdict.conclusion);
}
