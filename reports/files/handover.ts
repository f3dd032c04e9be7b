// What summary.md of an invalid run gives to someone who has nothing else: what happened when, the files, and a test of the fix.

import { plural } from '../../checkers/plural.ts';
import { momentText } from '../../checkers/time-text.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { findDetails } from '../../harness/verdict/details.ts';
import { nemesisLog } from '../model/faults/nemesis-log.ts';
import { timedViolations } from '../model/logs/node-logs.ts';
import { isImported } from '../model/operations/run-facts.ts';
import { scenarioSteps } from '../model/verdict/scenario-steps.ts';
import type { Part } from '../model/verdict/verdict-parts.ts';
import { certainAt } from '../model/violation/wrong-answers.ts';

const maxLines = 15;
/** One run may miss a bug that is still there, since a fix changes the timing even of a simulated run. */
const runsOfFixCheck = 10;

/** A scenario's steps, or else the last faults that began before the first violation. */
export function courseParts(run: TestRun): readonly Part[] {
  if (run.plan.scenario !== undefined) {
    const lines = scenarioSteps(run, maxLines);
    if (lines.length > 0) return [{ title: 'Steps', lines }];
  }
  const until = firstViolationAt(run);
  const faults = nemesisLog(run).filter(({ from }) => from <= until);
  const lines = faults.slice(-maxLines).map(({ from, sentence }) => `${momentText(from)}: ${sentence}`);
  const earlier =
    faults.length > maxLines ? [`${plural(faults.length - maxLines, 'earlier fault')} not shown.`] : [];
  return lines.length === 0 ? [] : [{ title: 'Faults up to the violation', lines: [...earlier, ...lines] }];
}

function firstViolationAt(run: TestRun): number {
  const { history, result } = run;
  const [counterexample] = result.counterexamples ?? [];
  if (counterexample !== undefined) return certainAt(history, counterexample);
  const crashes = findDetails(result, 'crashes') ?? [];
  return Math.min(...[...crashes, ...timedViolations(run)].map(({ time = Infinity }) => time));
}

/** Relative to the run directory. */
export function evidenceFiles({ watched }: TestRun): readonly string[] {
  return ['report.html', 'results.json', ...(watched?.logs ?? []).map(({ file }) => file)];
}

/** A command that exits with 0 once the bug is fixed. Undefined for a checked file, and for a mutant, whose bug nobody fixes. */
export function fixCheck(run: TestRun): string | undefined {
  const { command, mutant, config } = run.plan;
  if (command === '' || mutant !== undefined || isImported(run)) return undefined;
  // A trial of the built-in register has no config, and replays exactly. A kept cluster cannot be started ten times.
  const isOneRun = config === undefined || Object(config).keep === true;
  return isOneRun ? command : `${command} --repeat ${runsOfFixCheck}`;
}
