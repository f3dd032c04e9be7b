// `faultline doctor --env compose`: which faults will work in a running cluster. Attaches to it without injecting any.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defined } from '../core/defined.ts';
import { EnvironmentError, UsageError } from '../core/errors.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { tableLines } from '../doctor/doctor-lines.ts';
import { openEngine } from '../doctor/engine-checks.ts';
import { assumedTrial, faultTable, needsOf } from '../doctor/faults-by-environment.ts';
import { faultDescriptions, needsOfRunning, whyExcluded } from '../nemesis/registry.ts';
import { podSettings } from '../plan/running-cluster.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { canPrompt, confirm } from '../terminal/prompt.ts';
import { printJson } from '../terminal/runnable-commands.ts';
import { type ClusterFlags, findCluster } from './arguments/find-cluster.ts';
import { declinedPull } from './arguments/pull-consent.ts';

type DoctorFlags = ClusterFlags & { readonly json: boolean; readonly yes: boolean };

export async function doctorOfRunning(flags: DoctorFlags): Promise<number> {
  if (['local', 'sim', 'docker'].includes(flags.env))
    throw new UsageError(
      `--env ${flags.env}: remove this flag, since "faultline doctor" checks local, sim and docker together`,
    );
  const { provider, nodes } = await findCluster(flags);
  await requirePullConsent(flags);
  const seen = await provider.attached?.look(nodes);
  const directory = await mkdtemp(join(tmpdir(), 'faultline-doctor-'));
  const say = (text: string) => void process.stderr.write(`${text}\n`);
  const interruption = onInterrupt(say, () => undefined, 'detaching from the cluster');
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
    printJson(`${flags.json ? JSON.stringify(json, undefined, 2) : text}\n`);
    return exitCodes.valid;
  } finally {
    interruption.release();
    await rm(directory, { recursive: true, force: true });
  }
}

/** Helper containers need an image. Throws UsageError if the user does not agree to pull it. */
async function requirePullConsent({ env, yes, 'base-image': baseImage }: DoctorFlags): Promise<void> {
  let image: string | undefined;
  if (env === 'kubernetes') {
    // Only the cluster knows which images it has, so scripts are not stopped.
    const helper = podSettings(defined({ baseImage })).image;
    if (!yes && canPrompt() && !(await confirm(`The cluster may pull ${helper}. Continue?`))) image = helper;
  } else if (env !== 'ssh') {
    const engine = await openEngine();
    if (typeof engine === 'string') throw new EnvironmentError(engine);
    image = await declinedPull(engine, { baseImage, yes });
  }
  if (image !== undefined) throw new UsageError(`doctor needs the image ${image}; add --yes to pull it`);
}
