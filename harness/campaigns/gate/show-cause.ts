// Shows the cause that `why` has found on the pages of the gate and the campaign that the run belongs to.

import { existsSync } from 'node:fs';
import { realpath } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { isCampaignDirectory, readCampaign, readRunDetails } from '../fuzz/campaign-directory.ts';
import { campaignDocument } from '../fuzz/reports/campaign-document.ts';
import { writePage } from '../runner/write-document.ts';
import { concludeGate } from './conclude-gate.ts';
import { gateFile, readGate, readGateDetails } from './gate-directory.ts';
import { gateDocument } from './reports/gate-document.ts';

/** The deepest run is a gate's `fuzz/runs/seed-1`. */
const maxDepth = 3;

/** Only the pages change. Rejects if one cannot be written. */
export async function showCauseInSeries(runDirectory: string): Promise<void> {
  // The pages have commands with these paths, which are relative inside the project.
  const absolute = await realpath(runDirectory);
  let directory = relative('.', absolute).startsWith('..') ? absolute : relative('.', absolute);
  for (let depth = 0; depth < maxDepth; depth++) {
    directory = join(directory, '..');
    if (isCampaignDirectory(directory)) await rewriteCampaignPage(directory);
    if (existsSync(join(directory, gateFile))) await rewriteGatePage(directory);
  }
}

async function rewriteCampaignPage(directory: string): Promise<void> {
  const campaign = await readCampaign(directory);
  writePage(campaignDocument(campaign, directory, await readRunDetails(campaign, directory)));
}

async function rewriteGatePage(directory: string): Promise<void> {
  const gate = await readGate(directory);
  // An expected violation may have expired since, which must not change the verdict on the page.
  const verdict = concludeGate(gate, gate.startedAt.slice(0, 10));
  writePage(gateDocument(verdict, directory, await readGateDetails(gate, directory)));
}
