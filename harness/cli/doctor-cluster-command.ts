// `faultline doctor --env compose`: which faults will work in a running cluster. Joins it without any fault.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { tableLines } from '../doctor/doctor-lines.ts';
import { assumedTrial, faultTable, needsOf } from '../doctor/faults-by-environment.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { faultDescriptions, needsOfRunning, whyExcluded } from '../run/nemesis/registry.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { type ClusterFlags, findCluster } from './arguments/find-cluster.ts';

export async function doctorOfRunning(flags: ClusterFlags & { readonly json: boolean }): Promise<number> {
  const { provider, nodes } = await findCluster(flags);
  const seen = await provider.attached?.look(nodes);
  const directory = await mkdtemp(join(tmpdir(), 'faultline-doctor-'));
  const say = (text: string) => void process.stderr.write(`${text}\n`);
  const interruption = onInterrupt(say, () => undefined, 'leaving the cluster');
  try {
    const environment = await provider.up({
      nodes,
      ports: [],
      directory,
      signal: interruption.signal,
      note: say,
      onUnexpectedExit: () => undefined,
    });
    const faults = faultDescriptions
      .filter(({ name }) => whyExcluded(name) === undefined)
      .map((fault) => ({ ...fault, needs: needsOfRunning(fault.name) }));
    const trial = assumedTrial(
      { ...provider, never: (capability) => environment.lacks(capability) },
      needsOf(faults),
    );
    await environment[Symbol.asyncDispose]();
    const { name } = provider;
    const rows = faultTable(faults, new Map([[name, trial]]));
    const text = [...(seen?.lines ?? []), '', ...tableLines(rows, [name])].join('\n');
    const json = { environments: [name], nodes, faults: rows };
    process.stdout.write(`${flags.json ? JSON.stringify(json, undefined, 2) : text}\n`);
    return exitCodes.valid;
  } finally {
    interruption.release();
    await rm(directory, { recursive: true, force: true });
  }
}
