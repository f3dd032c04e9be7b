// `faultline fuzz`: a campaign of randomized tests, seed by seed, on the built-in register or on any store.

import { resolve } from 'node:path';
import { terminalText } from '../../reports/document/plain-text.ts';
import { campaignKind } from '../campaigns/fuzz/campaign-directory.ts';
import { mainNodes, withOverrides } from '../campaigns/fuzz/cluster-sizes.ts';
import { type FuzzOptions, fuzzOptionsFromFlags } from '../campaigns/fuzz/fuzz-options.ts';
import { withDrawnSeed } from '../campaigns/fuzz/fuzz-plan.ts';
import { campaignDocument } from '../campaigns/fuzz/reports/campaign-document.ts';
import { prepareCampaign, runCampaign } from '../campaigns/fuzz/run-campaign.ts';
import { fuzzOptionsOf } from '../campaigns/gate/fuzz-config.ts';
import { reportToGithub } from '../campaigns/gate/report-to-github.ts';
import { defined } from '../core/defined.ts';
import { UsageError } from '../core/errors.ts';
import { exitCodeOf } from '../core/exit-codes.ts';
import { locationOf } from '../run-directory/result-location.ts';
import { createSeriesDirectory } from '../run-directory/series-directory.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { printDocument } from '../terminal/print-document.ts';
import { printJson, runnable } from '../terminal/runnable-commands.ts';
import { StatusLine } from '../terminal/status-line.ts';
import type { FuzzArguments } from './arguments/fuzz-arguments.ts';
import { type LoadedConfig, loadNearestConfig } from './arguments/plan-gate.ts';
import { withProjectStore } from './arguments/project-adapter.ts';
import { requireSimulatorFor } from './container/simulate-somewhere.ts';

export async function fuzzCommand(args: FuzzArguments): Promise<number> {
  using status = new StatusLine();
  const loaded = await loadNearestConfig(args);
  const given = fuzzOptionsFromFlags(args);
  const asked = await withProjectStore(withOverrides(configuredOptions(given, loaded), given), loaded?.path);
  const { system, image, startTimeoutMs, environment = 'sim' } = asked;
  await requireSimulatorFor(defined({ system, image, nodes: mainNodes(asked), startTimeoutMs, environment }));
  const options = withDrawnSeed(asked, status.print);
  await using prepared = await prepareCampaign(options, loaded?.config.expectedViolations ?? []);
  const directory = await createSeriesDirectory(args.out, campaignKind, new Date());
  using interruption = onInterrupt(
    status.print,
    () => {},
    'ending the running trials, then writing the report',
  );
  const campaign = await runCampaign(prepared, directory, {
    signal: interruption.signal,
    status,
    onTrial: (line) => {
      if (args.json) printJson(`${JSON.stringify({ ...line, ...locationOf(directory) })}\n`);
    },
  });
  reportToGithub({ ...campaign.verdict, campaign }, directory);
  const { usageError, verdict } = campaign;
  if (usageError !== undefined && verdict.conclusion !== 'violation') throw new UsageError(usageError);
  const document = campaignDocument(campaign, directory);
  if (args.json) process.stderr.write(`${runnable(terminalText(document))}\n`);
  else printDocument(document);
  return exitCodeOf(verdict.conclusion, interruption.by());
}

/** The `fuzz` entry of the configuration file, unless the flags name another system or a mutant. */
function configuredOptions(given: FuzzOptions, loaded: LoadedConfig | undefined): FuzzOptions {
  if (loaded?.config.fuzz === undefined) return {};
  const { system, mutant, seeds } = given;
  const { minTrials: _ofGate, ...options } = fuzzOptionsOf(
    loaded.config,
    loaded.path,
    loaded.config.fuzz.system === undefined ? system : undefined,
    given,
  );
  const isOtherSystem = system !== undefined && resolve(system) !== resolve(options.system ?? '');
  if (isOtherSystem || (mutant !== undefined && options.system !== undefined)) return {};
  // Seeds that the user lists all run, however long that takes.
  return /\d$/.test(seeds ?? '') ? defined({ ...options, for: undefined }) : options;
}
