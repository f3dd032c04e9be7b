// Reads a workload's runs and renders their trend page.

import { listTestedRuns, readTestedRuns } from './tested-runs.ts';
import { trendsOf } from './trend.ts';
import { trendPage } from './trend-page.ts';

/** Only the newest runs are included, because each needs a results file to be read. */
const maxRuns = 1_000;

/** `query` holds the parameters of the page's URL. */
export async function makeTrendPage(root: string, query: URLSearchParams): Promise<string> {
  const all = await listTestedRuns(root);
  const workload = query.get('workload') ?? all[0]?.workload ?? '';
  const runs = all.filter((run) => run.workload === workload);
  return trendPage({
    workloads: [...new Set(all.map((run) => run.workload))].sort(),
    workload,
    trends: trendsOf(await readTestedRuns(runs.slice(0, maxRuns))),
    older: Math.max(0, runs.length - maxRuns),
  });
}
