// Loads a workload from a user's file. It receives the generator combinators as arguments, so it needs no imports.

import { basename, extname } from 'node:path';
import type { Checker } from '../../../checkers/checker.ts';
import { smallestSize, type WorkloadSize } from '../../../workloads/registry.ts';
import type { Workload as PublicWorkload } from '../../api/workload.ts';
import { UsageError } from '../../core/errors.ts';
import * as parts from '../../generator/parts.ts';
import type { Workload } from '../../generator/workload.ts';
import { adoptWorkload } from '../user-objects/adopt.ts';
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
      `workload ${path}: its default export must be a function that returns { generator, checker }`,
    );
  return (size) => {
    const made = exported({ ...parts, ...size });
    const { generator, checker } = Object(made) as Partial<FileWorkload>;
    if (typeof generator?.next !== 'function' || checker === undefined)
      throw new UsageError(`workload ${path}: its function must return { generator, checker }`);
    const isOwn = typeof checker === 'function' || 'check' in checker;
    return {
      ...adoptWorkload(made as PublicWorkload),
      name: made.name ?? basename(path, extname(path)),
      required: made.required ?? [],
      // By its file, so that `faultline check` can check the run again.
      checker: isOwn ? { checker: 'custom', file: path } : checker,
    };
  };
}

export function isWorkload(exported: unknown): exported is WorkloadFunction {
  return typeof exported === 'function';
}

/** The checker that is written in the file of a workload. */
export function checkerInFile(workload: WorkloadFunction): {
  readonly checker: unknown;
  readonly hasFinalCalls: boolean;
} {
  const { checker, finalGenerator } = workload({ ...parts, ...smallestSize });
  return {
    checker: typeof checker === 'function' ? { check: checker } : checker,
    hasFinalCalls: finalGenerator !== undefined,
  };
}
