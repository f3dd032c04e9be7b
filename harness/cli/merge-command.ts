// `faultline merge`: combines the shards of a gate or of a fuzz campaign into one result.

import { statSync } from 'node:fs';
import { campaignKind, isCampaignDirectory } from '../campaigns/fuzz/campaign-directory.ts';
import { mergeCampaigns } from '../campaigns/fuzz/merge/merge-campaigns.ts';
import { readShards } from '../campaigns/fuzz/merge/read-shards.ts';
import { campaignDocument } from '../campaigns/fuzz/reports/campaign-document.ts';
import { campaignDirectoryOf, writeGate } from '../campaigns/gate/gate-directory.ts';
import { isGateDirectory } from '../campaigns/gate/gate-results.ts';
import {
  copyRunDirectories,
  mergedGate,
  readGates,
  resultDirectories,
} from '../campaigns/gate/merge-gates.ts';
import { reportToGithub } from '../campaigns/gate/report-to-github.ts';
import { gateDocument } from '../campaigns/gate/reports/gate-document.ts';
import { finishGate } from '../campaigns/gate/run-gate.ts';
import { exitCodeOf, worstExitCode } from '../core/exit-codes.ts';
import { createSeriesDirectory } from '../run-directory/series-directory.ts';
import { printDocument } from '../terminal/print-document.ts';

export async function mergeCommand(paths: readonly string[], out: string): Promise<number> {
  const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;
  const found = (
    await Promise.all(paths.map(async (path) => (isFile(path) ? [path] : resultDirectories(path))))
  ).flat();
  const gates = [...new Set(found.filter(isGateDirectory))];
  const campaigns = found.filter((path) => !gates.includes(path));
  return worstExitCode([
    ...(campaigns.length === 0 ? [] : [await mergeFuzzShards(campaigns, out)]),
    ...(gates.length === 0 ? [] : [await mergeGateShards(gates, out)]),
  ]);
}

async function mergeFuzzShards(paths: readonly string[], out: string): Promise<number> {
  const shards = await readShards(paths);
  const directory = await createSeriesDirectory(out, campaignKind, new Date());
  const campaign = await mergeCampaigns(shards, directory);
  printDocument(campaignDocument(campaign, directory));
  reportToGithub({ ...campaign.verdict, campaign }, directory);
  return exitCodeOf(campaign.verdict.conclusion);
}

async function mergeGateShards(directories: readonly string[], out: string): Promise<number> {
  const gate = mergedGate(await readGates(directories));
  const shards = await readShards(directories.map(campaignDirectoryOf).filter(isCampaignDirectory));
  const directory = await createSeriesDirectory(out, 'gate', new Date());
  // The campaign's page leads back to the gate only if that is there.
  writeGate(directory, gate);
  await copyRunDirectories(directories, directory);
  const campaign =
    shards.length === 0 ? undefined : await mergeCampaigns(shards, campaignDirectoryOf(directory));
  const verdict = await finishGate({ ...gate, ...(campaign && { campaign }) }, directory);
  printDocument(gateDocument(verdict, directory));
  reportToGithub(verdict, directory);
  return exitCodeOf(verdict.conclusion);
}
