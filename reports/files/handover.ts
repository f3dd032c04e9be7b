// What summary.md of an invalid run gives to someone who has nothing else: what happened when, the files, and a test of the fix.

import { join } from 'node:path';
import { plural } from '../../checkers/plural.ts';
import { momentText } from '../../checkers/time-text.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { findDetails } from '../../harness/verdict/details.ts';
import { nemesisLog } from '../model/faults/nemesis-log.ts';
import { timedViolations } from '../model/logs/node-logs.ts';
import { isImported } from '../model/operations/run-facts.ts';
import { scenarioSteps } from '../model/verdict/scenario-steps.ts';
import type { Part } from '../model/verdict/verdict-parts.ts';
import { citedActions, stepReports } from '../model/violation/cited-actions.ts';
import { certainAt } from '../model/violation/wrong-answers.ts';
import { shortened } from '../text/safe-text.ts';

const maxLines = 15;
const maxValueLength = 500;
/** One run may miss a bug that is still there, since a fix changes the timing even of a simulated run. */
const runsOfFixCheck = 10;

/** A scenario's steps, or else the last faults that began before the first violation. */
export function courseParts(run: TestRun): readonly Part[] {
  if (run.plan.scenario !== undefined) {
    const lines = scenarioSteps(run, maxLines, true);
    if (lines.length > 0) return [{ title: 'Steps', lines }];
  }
  const until = firstViolationAt(run);
  const faults = nemesisLog(run).filter(({ band, from }) => band !== undefined && from <= until);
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

/** What `why` has found for this run. A minimized run has that in its notes. */
export function causeParts({ watched }: TestRun): readonly Part[] {
  const { sentence, directory } = watched?.minimized?.explanation ?? {};
  if (sentence === undefined) return [];
  return [{ title: 'Cause, from faultline why', lines: [sentence, `The minimized run is in ${directory}.`] }];
}

/** The first failed assertion of an action or a property, and the actions whose IDs it shows. */
export function assertionParts(run: TestRun): readonly Part[] {
  const report = stepReports(run)?.find(({ failure }) => failure !== undefined);
  if (report?.failure === undefined) return [];
  const { location, source = '', expected, actual } = report.failure;
  const assertion = [
    ...(location === undefined ? [] : [`At ${location}: ${source}`]),
    ...(expected === undefined ? [] : [`Expected: ${expected}`]),
    ...(actual === undefined ? [] : [`Actual: ${actual}`]),
  ].map((line) => shortened(line.replaceAll(/\s+/g, ' '), maxValueLength));
  const actions = citedActions(run, report);
  const cited = actions
    .slice(0, maxLines)
    .map(({ index, name, story }) => `${momentText(run.history.time(index))}: ${name} ${story}`);
  if (actions.length > maxLines) cited.push(`${plural(actions.length - maxLines, 'more action')} not shown.`);
  return [
    { title: 'Assertion', lines: assertion },
    { title: 'Actions with these IDs', lines: cited },
  ].filter(({ lines }) => lines.length > 0);
}

/** For a minimized run, which has too few operations to be valid: the summary that can check a fix. */
export function originalSummary({ watched }: TestRun): string | undefined {
  const { directory, parent } = watched ?? {};
  if (directory === undefined || parent?.kind !== 'original-run') return undefined;
  return join(directory, parent.path, 'summary.md');
}

/** Relative to the run directory. */
export function evidenceFiles({ watched }: TestRun): readonly string[] {
  return ['report.html', 'results.json', ...(watched?.logs ?? []).map(({ file }) => file)];
}

/** A command that exits with 0 once the bug is fixed. Undefined for a checked file, a minimized run or a mutant. */
export function fixCheck(run: TestRun): string | undefined {
  const { command, mutant, config } = run.plan;
  if (command === '' || mutant !== undefined || isImported(run)) return undefined;
  if (run.watched?.explanation !== undefined) return undefined;
  // A trial of the built-in register has no config, and replays exactly. A kept cluster cannot be started ten times.
  const isOneRun = config === undefined || Object(config).keep === true;
  return isOneRun ? command : `${command} --repeat ${runsOfFixCheck}`;
}
