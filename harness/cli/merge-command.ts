// `faultline merge`: combines the shards of a gate or of a fuzz campaign into one result.

import { stat } from 'node:fs/promises';
import { copyRunFolders, gateFolders, mergedGate, readGates } from '../campaigns/gate/merge-gates.ts';
import { gateText } from '../campaigns/gate/reports/gate-text.ts';
import { closeGate } from '../campaigns/gate/run-gate.ts';
import { githubLines } from '../campaigns/gate/write-gate-reports.ts';
import { exitCodeOf } from '../run/exit-codes.ts';
import { createSeriesFolder } from '../run/run-directory/series-directory.ts';
import { print } from '../terminal/runnable-commands.ts';

export async function mergeCommand(paths: readonly string[], out: string): Promise<number> {
  const found = await Promise.all(paths.map((path) => stat(path).catch(() => undefined)));
  if (found.every((each) => each?.isFile()))
    return (await import('../campaigns/fuzz/merge-trials.ts')).mergeTrials(paths);
  const folders = [...new Set((await Promise.all(paths.map(gateFolders))).flat())];
  const gate = mergedGate(await readGates(folders));
  const folder = await createSeriesFolder(out, 'gate', new Date());
  await copyRunFolders(folders, folder);
  const verdict = closeGate(gate, folder);
  print(gateText(verdict, folder));
  for (const line of githubLines(verdict, process.env)) process.stderr.write(`${line}\n`);
  return exitCodeOf(verdict.conclusion);
}
