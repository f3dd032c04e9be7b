// Reads runs and their measurements from run.json and results.json.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as v from 'valibot';
import { parseJson } from '../../../checkers/json.ts';
import { readMany } from '../../core/read-many.ts';
import { listGateRuns, listRuns, type RunListing } from '../../run-directory/list-runs.ts';

const named = v.looseObject({ name: v.string() });

/** The members of results.json that a trend uses. */
const resultsSchema = v.looseObject({
  plan: v.looseObject({
    nodes: v.array(v.string()),
    concurrency: v.number(),
    rate: v.number(),
    faults: v.array(named),
    command: v.string(),
  }),
  versions: v.record(v.string(), v.string()),
  availability: v.optional(
    v.looseObject({ answered: v.optional(v.number()), longestRecoveryMs: v.optional(v.number()) }),
    {},
  ),
  latencyMs: v.optional(v.looseObject({ p50: v.number(), p99: v.number() })),
});

type Results = v.InferOutput<typeof resultsSchema>;

export interface TestedRun extends RunListing, Pick<Results, 'plan' | 'versions' | 'availability'> {
  readonly latencyMs: Results['latencyMs'] | undefined;
}

/** All runs that reached a verdict, including runs in gates, newest first. */
export async function listTestedRuns(root: string): Promise<RunListing[]> {
  const runs = [...(await listRuns(root)), ...(await listGateRuns(root))];
  return runs
    .filter(({ conclusion }) => ['valid', 'violation', 'unknown'].includes(conclusion))
    .sort((a, b) => b.startedAt.localeCompare(a.startedAt));
}

/**
 * Skips runs without readable results, and runs that replay another run's faults, since those were chosen to trigger a
 * violation.
 */
export async function readTestedRuns(runs: readonly RunListing[]): Promise<TestedRun[]> {
  const read = await readMany(runs, async (run) => {
    const text = await readFile(join(run.path, 'results.json'), 'utf8').catch(() => '');
    const parsed = v.safeParse(resultsSchema, parseJson(text));
    if (!parsed.success || / --faults[ =]/.test(parsed.output.plan.command)) return [];
    const { plan, versions, availability, latencyMs } = parsed.output;
    return [{ ...run, plan, versions, availability, latencyMs }];
  });
  return read.flat();
}
