// Writes a gate's reports to its directory, and to where the CI server expects them.

import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from '../../run/run-directory/series-directory.ts';
import type { FindingPictures } from '../fuzz/reports/finding-pictures.ts';
import type { GateVerdict } from './conclude-gate.ts';
import type { Gate } from './gate.ts';
import { type AnnotatedVerdict, annotations } from './reports/annotations.ts';
import { gateJunit } from './reports/gate-junit.ts';
import { gatePage } from './reports/gate-page.ts';
import { gateSummary } from './reports/gate-summary.ts';

export function writeGateReports(
  gate: Gate,
  verdict: GateVerdict,
  directory: string,
  pictures?: FindingPictures,
): void {
  replaceFile(join(directory, 'report.html'), gatePage(gate, verdict, directory, pictures));
  replaceFile(join(directory, 'junit.xml'), gateJunit(gate, verdict, directory));
  replaceFile(join(directory, 'summary.md'), gateSummary(verdict, directory));
}

/** Under GitHub Actions, appends the directory's summary.md to the job summary, and prints annotations. */
export function reportToGithub(verdict: AnnotatedVerdict, directory: string, env = process.env): void {
  if (env['GITHUB_ACTIONS'] !== 'true') return;
  const page = env['GITHUB_STEP_SUMMARY'];
  if (page !== undefined && page !== '') appendFileSync(page, readFileSync(join(directory, 'summary.md')));
  for (const line of annotations(verdict)) process.stderr.write(`${line}\n`);
}
