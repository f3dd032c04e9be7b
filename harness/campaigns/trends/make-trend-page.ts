// Reads a workload's runs and renders their trend page.

import { listTestedRuns, readTestedRuns } from './tested-runs.ts';
import { trendsOf } from './trend.ts';
import { trendPage } from './trend-page.ts';

/** The newest ones: each has a file of results to read. */
const maxRuns = 1_000;

/** `query`: the parameters of the page's URL. */
export async function makeTrendPage(root: string, query: URLSearchParams): Promise<string> {
  const all = await listTestedRuns(root);
  const workload = query.get('workload') ?? all[0]?.workload ?? '';
  const own = all.filter((run) => run.workload === workload);
  return trendPage({
    workloads: [...new Set(all.map((run) => run.workload))].sort(),
    workload,
    trends: trendsOf(await readTestedRuns(own.slice(0, maxRuns))),
    older: Math.max(0, own.length - maxRuns),
  });
}
