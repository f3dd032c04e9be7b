// `faultline merge`: combines the shards of a gate or of a fuzz campaign into one result.

import { stat } from 'node:fs/promises';
import { copyRunDirectories, gateDirectories, mergedGate, readGates } from '../campaigns/gate/merge-gates.ts';
import { gateText } from '../campaigns/gate/reports/gate-text.ts';
import { closeGate } from '../campaigns/gate/run-gate.ts';
import { githubLines } from '../campaigns/gate/write-gate-reports.ts';
import { exitCodeOf } from '../run/exit-codes.ts';
import { createSeriesDirectory } from '../run/run-directory/series-directory.ts';
import { print } from '../terminal/runnable-commands.ts';

export async function mergeCommand(paths: readonly string[], out: string): Promise<number> {
  const found = await Promise.all(paths.map((path) => stat(path).catch(() => undefined)));
  if (found.every((each) => each?.isFile()))
    return (await import('../campaigns/fuzz/merge-trials.ts')).mergeTrials(paths);
  const directories = [...new Set((await Promise.all(paths.map(gateDirectories))).flat())];
  const gate = mergedGate(await readGates(directories));
  const directory = await createSeriesDirectory(out, 'gate', new Date());
  await copyRunDirectories(directories, directory);
  const verdict = closeGate(gate, directory);
  print(gateText(verdict, directory));
  for (const line of githubLines(verdict, process.env)) process.stderr.write(`${line}\n`);
  return exitCodeOf(verdict.conclusion);
}
