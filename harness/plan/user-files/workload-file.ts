// Loads a workload from a user's file. It receives the generator combinators as arguments, so it needs no imports.

import { readFileSync } from 'node:fs';
import { basename, dirname, extname, resolve } from 'node:path';
import type { Checker } from '../../../checkers/checker.ts';
import type { CustomChecker } from '../../../checkers/registry.ts';
import { smallestSize, type WorkloadSize } from '../../../workloads/registry.ts';
import type { Workload as PublicWorkload } from '../../api/workload.ts';
import { placesOf } from '../../core/error-place.ts';
import { errorText } from '../../core/error-text.ts';
import { UsageError } from '../../core/errors.ts';
import * as parts from '../../generator/parts.ts';
import type { Workload } from '../../generator/workload.ts';
import { adoptWorkload } from '../user-objects/adopt.ts';
import { adoptChecker } from '../user-objects/adopt-checker.ts';
import { defaultExportOf } from './user-file.ts';

export type WorkloadParts = WorkloadSize & typeof parts;

/** What a file exports: `required` and `name` may be absent, and the checker may be a function. */
type FileWorkload = Omit<PublicWorkload, 'name' | 'required' | 'checker'> &
  Partial<Pick<PublicWorkload, 'name' | 'required'>> & {
    readonly checker: PublicWorkload['checker'] | Checker['check'];
  };

type WorkloadFunction = (given: WorkloadParts) => FileWorkload;

/** Throws UsageError for a file without a workload. */
export async function workloadFromFile(path: string): Promise<(size: WorkloadSize) => Workload> {
  const exported = await defaultExportOf(path, 'workload');
  if (!isWorkload(exported))
    throw new UsageError(
      `workload ${path}: its default export must be a function that returns { generator, checker }; a scenario's file exports a function named scenario`,
    );
  return (size) => {
    const made = callWorkload(path, exported, size);
    if (typeof made?.generator?.next !== 'function' || made.checker === undefined)
      throw new UsageError(`workload ${path}: its function must return { generator, checker }`);
    const checker = checkerOf(path, made);
    const { nodes, concurrency } = size;
    return {
      ...adoptWorkload(
        made as PublicWorkload,
        // By its file, so that `faultline check` can check the run again.
        'check' in checker ? { checker: 'custom', file: path, size: { nodes, concurrency } } : checker,
      ),
      name: made.name ?? basename(path, extname(path)),
      required: made.required ?? [],
    };
  };
}

export function isWorkload(exported: unknown): exported is WorkloadFunction {
  return typeof exported === 'function';
}

/** The checker that is written in the file of a workload. Throws UsageError. */
export function checkerInFile(
  { file, size }: CustomChecker,
  workload: WorkloadFunction,
): { readonly checker: Workload['checker']; readonly hasFinalCalls: boolean } {
  const made = callWorkload(file, workload, { ...smallestSize, ...size });
  return { checker: checkerOf(file, made), hasFinalCalls: made?.finalGenerator !== undefined };
}

function callWorkload(
  path: string,
  workload: WorkloadFunction,
  size: WorkloadSize,
): FileWorkload | undefined {
  try {
    return workload({ ...parts, ...size, onNemesis: refuseFaults } as WorkloadParts);
  } catch (error) {
    throw errorInFile(path, placesOf(error).find(({ file }) => file === resolve(path))?.line, error);
  }
}

/** Whoever knows Jepsen looks for it. */
function refuseFaults(): never {
  throw new Error(
    'a workload cannot inject faults; to order faults and calls, write a scenario (docs/scenarios.md)',
  );
}

function checkerOf(path: string, made: FileWorkload | undefined): Workload['checker'] {
  const checker = made?.checker;
  if (typeof checker === 'function') return { name: 'custom', check: checker };
  try {
    return adoptChecker(checker as PublicWorkload['checker'], dirname(path));
  } catch (error) {
    throw errorInFile(path, lineOfChecker(path), error);
  }
}

/** Undefined unless exactly one line sets the field. */
function lineOfChecker(path: string): number | undefined {
  const lines = readFileSync(path, 'utf8').split('\n');
  const numbers = lines.flatMap((text, index) => (/\bchecker\s*:/.test(text) ? index + 1 : []));
  return numbers.length === 1 ? numbers[0] : undefined;
}

function errorInFile(path: string, line: number | undefined, cause: unknown): UsageError {
  const place = line === undefined ? path : `${path}:${line}`;
  return new UsageError(`workload ${place}: ${errorText(cause).split('\n')[0]}`, { cause });
}
