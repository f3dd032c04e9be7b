// Shows the result of a gate or a campaign on the page of a GitHub Actions job.

import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type AnnotatedVerdict, annotations } from './reports/annotations.ts';

/** Under GitHub Actions, appends the directory's summary.md to the job summary, and prints annotations. */
export function reportToGithub(verdict: AnnotatedVerdict, directory: string, env = process.env): void {
  if (env['GITHUB_ACTIONS'] !== 'true') return;
  const page = env['GITHUB_STEP_SUMMARY'];
  if (page !== undefined && page !== '') appendFileSync(page, readFileSync(join(directory, 'summary.md')));
  for (const line of annotations(verdict)) process.stderr.write(`${line}\n`);
}
