// `npm run bench:mutants`: runs the fuzzer's trials against every mutant and against the correct cluster.

import { readFile, writeFile } from 'node:fs/promises';
import pMap from 'p-map';
import * as v from 'valibot';
import { mutants } from '../../../cluster/built-in/mutants/catalogue.ts';
import type { Mutant } from '../../../cluster/built-in/mutants/mutant.ts';
import { findingsOfMutant, type RunTrial } from '../../campaigns/fuzz/register/trial/findings-of-mutant.ts';
import { drawTrial } from '../../campaigns/fuzz/register/trial/trial.ts';
import { UsageError } from '../../core/errors.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { parseScriptFlags, wholeFlag } from '../../core/process/script-flags.ts';
import { unknownName } from '../../core/unknown-name.ts';

export interface BoardTools {
  readonly say: (text: string) => void;
  /** Path of a file with one seed for each mutant that the fuzzer has caught. */
  readonly keptSeeds: string;
  /** The number of trials that run at the same time. */
  readonly jobs: number;
  readonly run: RunTrial;
}

/** The correct cluster, as a name for --only. */
const control = 'none';
const controlSeeds = 20;
/** Seeds to try after a kept one that no longer catches its mutant: a change in how trials are drawn can shift them. */
export const spareSeeds = 12;

const flags = {
  quick: { type: 'boolean', default: false },
  record: { type: 'boolean', default: false },
  only: { type: 'string' },
  seeds: { type: 'string', default: '100' },
} as const;

/** Resolves with the exit code. Throws UsageError. */
export async function mutantBoard(
  argv: readonly string[],
  { say, keptSeeds: path, jobs, run }: BoardTools,
): Promise<number> {
  const { quick, record, seeds, only } = parseScriptFlags(argv, flags);
  const allowed = [control, ...mutants.map(({ name }) => name)];
  const names = only?.split(',') ?? allowed;
  const unknown = names.find((name) => !allowed.includes(name));
  if (unknown !== undefined) throw unknownName('--only', unknown, allowed);
  const maxSeed = wholeFlag('seeds', seeds);
  const kept = new Map(Object.entries(quick || record ? await readKeptSeeds(path) : {}));
  const wanted = mutants.filter(({ name }) => names.includes(name) && (!quick || kept.has(name)));
  let caught = 0;
  let isSound = true;
  const tryMutant = async (mutant: Mutant): Promise<void> => {
    const { name } = mutant;
    const known = quick ? kept.get(name) : undefined;
    const first = known ?? 1;
    const last = known === undefined ? maxSeed : known + spareSeeds;
    for (let seed = first; seed <= last; seed++) {
      const [finding] = await findingsOfMutant(drawTrial(seed, mutant), run);
      if (finding === undefined) continue;
      caught += 1;
      kept.set(name, seed);
      if (!quick) say(`${name}: seed ${seed}, ${finding.kind}: ${finding.summary}`);
      return;
    }
    say(`${name}: NOT CAUGHT by seeds ${first} to ${last}`);
  };
  const tryControl = async (seed: number): Promise<void> => {
    const [finding] = await run(drawTrial(seed));
    if (finding === undefined) return;
    isSound = false;
    say(`correct cluster: seed ${seed} FINDS ${finding.kind}: ${finding.summary}`);
  };
  const tasks = [
    ...wanted.map((mutant) => () => tryMutant(mutant)),
    ...(names.includes(control)
      ? Array.from({ length: controlSeeds }, (_, i) => () => tryControl(i + 1))
      : []),
  ];
  await pMap(tasks, (task) => task(), { concurrency: jobs });
  say(`${caught} of ${wanted.length} mutants caught`);
  if (names.includes(control) && isSound) say(`correct cluster: no findings in ${controlSeeds} seeds`);
  if (record) {
    const all = mutants.flatMap(({ name }) => (kept.has(name) ? [[name, kept.get(name)]] : []));
    await writeFile(path, `${JSON.stringify(Object.fromEntries(all), undefined, 2)}\n`);
  }
  return isSound && (!quick || caught === wanted.length) ? exitCodes.valid : exitCodes.violation;
}

/** A seed by the name of each mutant. */
async function readKeptSeeds(path: string): Promise<Readonly<Record<string, number>>> {
  const shape = v.record(v.string(), v.pipe(v.number(), v.safeInteger(), v.minValue(0)));
  const parsed = v.safeParse(shape, JSON.parse(await readFile(path, 'utf8')));
  if (!parsed.success) throw new UsageError(`${path}: not a list of mutants and seeds`);
  return parsed.output;
}
