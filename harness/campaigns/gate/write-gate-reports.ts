// Writes the reports of a gate beside its cells, and where the CI server looks for them.

import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from '../../run/run-folder/series-folder.ts';
import type { GateVerdict } from './conclude-gate.ts';
import type { Gate } from './gate.ts';
import { annotations } from './reports/annotations.ts';
import { gateJunit } from './reports/gate-junit.ts';
import { gatePage } from './reports/gate-page.ts';
import { gateSummary } from './reports/gate-summary.ts';

export function writeGateReports(gate: Gate, verdict: GateVerdict, folder: string): void {
  replaceFile(join(folder, 'report.html'), gatePage(gate, verdict));
  replaceFile(join(folder, 'junit.xml'), gateJunit(gate, verdict));
  replaceFile(join(folder, 'summary.md'), gateSummary(verdict));
}

/** In a job of GitHub Actions: the summary on the job's page, and lines for the output of the step, which become annotations. */
export function githubLines(verdict: GateVerdict, env: NodeJS.ProcessEnv): readonly string[] {
  if (env['GITHUB_ACTIONS'] !== 'true') return [];
  const page = env['GITHUB_STEP_SUMMARY'];
  if (page !== undefined && page !== '') appendFileSync(page, gateSummary(verdict));
  return annotations(verdict);
}
