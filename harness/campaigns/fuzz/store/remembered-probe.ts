// What a campaign's first trial measured, saved in the corpus. Unless the store or that test has changed, the next campaign need not
// wait for it, and only one of its shards runs it.

import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import * as v from 'valibot';
import { version } from '../../../core/version.ts';
import { variablesNamedIn } from '../../../plan/user-files/named-variables.ts';
import { isSystemFile } from '../../../plan/user-files/system-file.ts';
import { digestOfPrograms, digestOfProject } from '../../simulation/input-files.ts';
import { writeTrial } from '../corpus.ts';
import { systemTimingShape } from '../system-timing.ts';
import type { TrialConfig } from './search-space.ts';

const fileShape = v.object({
  format: v.literal(1),
  /** A digest of the adapter's project. */
  project: v.string(),
  /** The commands and binaries that the nodes ran, and a digest of their files. */
  programs: v.object({ words: v.array(v.string()), digest: v.string() }),
  measured: v.object({
    timing: systemTimingShape,
    stretch: v.exactOptional(v.pipe(v.number(), v.minValue(1))),
    callsPerSecond: v.exactOptional(v.pipe(v.number(), v.minValue(1))),
    diskCalls: v.exactOptional(v.record(v.string(), v.number())),
  }),
});

type Saved = v.InferOutput<typeof fileShape>;
export type Measured = Saved['measured'];

export function isDiskless({ diskCalls }: Pick<Partial<Measured>, 'diskCalls'>): boolean {
  return diskCalls !== undefined && Object.values(diskCalls).every((count) => count === 0);
}

/** Only for a simulated store. Other runs depend on more than files and images. */
export class RememberedProbe {
  readonly path: string;
  readonly #project: string;

  /** Undefined if a change could go unnoticed, because the adapter reads variables, which may be secret, or its project is too large. */
  static async of(
    probe: TrialConfig,
    corpus: string,
    workingDirectory: string,
    inputs: readonly string[] = [],
  ): Promise<RememberedProbe | undefined> {
    const modules = [probe.system, probe.workload]
      .filter((file) => isSystemFile(file))
      .map((file) => resolve(file));
    if (Object.keys(variablesNamedIn(modules)).length > 0) return undefined;
    const roots = modules.length === 0 ? [] : [workingDirectory, ...modules.map((file) => dirname(file))];
    const project = await digestOfProject(roots, resolve(corpus));
    if (project === undefined) return undefined;
    const test = JSON.stringify([version(), process.version, process.arch, probe, ...inputs]);
    const name = createHash('sha256').update(test).digest('hex').slice(0, 16);
    return new RememberedProbe(join(corpus, '.probes', `${name}.json`), project);
  }

  private constructor(path: string, project: string) {
    this.path = path;
    this.#project = project;
  }

  /** Undefined if the file is missing, damaged or outdated, or if the store did not write. Faults are left out for that reason, so it must be current. */
  async recall(): Promise<Measured | undefined> {
    const saved = await readProbeFile(this.path);
    if (saved?.project !== this.#project || isDiskless(saved.measured)) return undefined;
    return (await digestOfPrograms(saved.programs.words)) === saved.programs.digest
      ? saved.measured
      : undefined;
  }

  /** If this fails, the next campaign measures the store again. */
  async save(measured: Measured, programs: readonly string[]): Promise<void> {
    // A binary's name may lead to another file once the PATH has changed.
    const words = [...new Set(programs.flatMap((word) => [word, basename(word)]))];
    const saved: Saved = {
      format: 1,
      project: this.#project,
      programs: { words, digest: await digestOfPrograms(words) },
      measured,
    };
    await writeTrial(this.path, saved).catch(() => {});
  }
}

export async function readProbeFile(path: string): Promise<Saved | undefined> {
  try {
    return v.parse(fileShape, JSON.parse(await readFile(path, 'utf8')));
  } catch {
    return undefined;
  }
}
