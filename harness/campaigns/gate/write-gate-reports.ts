// Writes a gate's reports to its directory, and to where the CI server expects them.

import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from '../../run/run-directory/series-directory.ts';
import type { GateVerdict } from './conclude-gate.ts';
import type { Gate } from './gate.ts';
import { annotations } from './reports/annotations.ts';
import { gateJunit } from './reports/gate-junit.ts';
import { gatePage } from './reports/gate-page.ts';
import { gateSummary } from './reports/gate-summary.ts';

export function writeGateReports(gate: Gate, verdict: GateVerdict, directory: string): void {
  replaceFile(join(directory, 'report.html'), gatePage(gate, verdict));
  replaceFile(join(directory, 'junit.xml'), gateJunit(gate, verdict));
  replaceFile(join(directory, 'summary.md'), gateSummary(verdict));
}

/** Under GitHub Actions, writes the job summary and returns the annotation lines to print. */
export function githubLines(verdict: GateVerdict, env: NodeJS.ProcessEnv): readonly string[] {
  if (env['GITHUB_ACTIONS'] !== 'true') return [];
  const page = env['GITHUB_STEP_SUMMARY'];
  if (page !== undefined && page !== '') appendFileSync(page, gateSummary(verdict));
  return annotations(verdict);
}
