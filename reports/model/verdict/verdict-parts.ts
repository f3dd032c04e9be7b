// The parts of a verdict in words. The terminal, junit.xml and summary.md show them with their own markup.

import type { Counterexample } from '../../../checkers/counterexample.ts';
import { plural } from '../../../checkers/plural.ts';
import { textsAt } from '../../../checkers/remark.ts';
import { quotes } from '../../../checkers/wording.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { uncountedSummary, workloadResult } from '../../../harness/verdict/conclude.ts';
import { raftCheck } from '../../../harness/verdict/names.ts';
import { countText, safeLine, shortened } from '../../text/safe-text.ts';
import { faultActions, faultTotals } from '../faults/fault-history.ts';
import { forbiddenLogExcerpts } from '../logs/forbidden-lines.ts';
import { stallLogs } from '../logs/stall-logs.ts';
import { isImported, okShareText, type RunFacts, runFacts } from '../operations/run-facts.ts';
import {
  asSentence,
  reductionText,
  type ViolationSection,
  violationSections,
} from '../violation/describe-violation.ts';
import { rivalWriters } from '../violation/rival-writers.ts';
import { excusedCount, excusedLine, excusedTitle, listedEvents } from './excused-events.ts';
import { answerNotes, runGaps, runWarnings } from './run-remarks.ts';

/** A paragraph, or a list with a title. All text is safe to print. */
export type Part = string | { readonly title: string; readonly lines: readonly string[] };

/** What stands behind the headline of a valid run. The verdict of a file says that itself. */
export function checkedLine(run: TestRun): string | undefined {
  const { summary } = workloadResult(run.result);
  const { conclusion, sentence } = run.verdict;
  return conclusion === 'valid' && !isImported(run) && !quotes(sentence, summary)
    ? lineOf(uncountedSummary(run.result))
    : undefined;
}

/** What Raft's rules were checked on, in a valid run. */
export function raftLine({ verdict, result }: TestRun): string | undefined {
  const summary = result.parts?.[raftCheck]?.summary;
  return verdict.conclusion === 'valid' && summary !== undefined ? lineOf(summary) : undefined;
}

/** What qualifies the verdict. */
export function verdictParts(run: TestRun): Part[] {
  const { result } = run;
  const { advice = [] } = run.verdict;
  return [
    ...rivalWriters(run),
    ...[checkedLine(run) ?? [], raftLine(run) ?? []].flat(),
    ...(result.consistency === undefined ? [] : [safeLine(result.consistency.summary)]),
    ...list('To get a verdict, try', advice),
  ];
}

/** The warnings, and the details or their number. */
export function remarkParts(run: TestRun, { listsDetails = false, maxWarnings = 200 } = {}): Part[] {
  const { excused = [] } = run.verdict;
  const warnings = runWarnings(run, maxWarnings);
  const events = listedEvents(excused).filter((event) => event.level === 'detail');
  const details = listsDetails
    ? [...list(excusedTitle, events.map(excusedLine), String), ...textsAt('detail', runGaps(run)).map(lineOf)]
    : excusedCount(excused);
  return [...(warnings.length === 0 ? [] : [{ title: 'Warnings', lines: warnings }]), ...details];
}

/** The sentence is omitted if the verdict already contains it. `omitted` names sections to leave out. */
export function violationParts(
  counterexample: Counterexample,
  run: TestRun,
  omitted: readonly ViolationSection['name'][] = [],
): Part[] {
  return [
    ...(quotes(run.verdict.sentence, counterexample.sentence) ? [] : [lineOf(counterexample.sentence)]),
    ...violationSections(counterexample, run).filter(({ name }) => !omitted.includes(name)),
    reductionText(counterexample, run.history),
  ];
}

/** The sections that repeat the proof: short texts omit them, and `faultline explain` prints them. */
export function repeatedSections({ evidence, because }: Counterexample): ViolationSection['name'][] {
  return evidence === undefined && because.length > 0 ? ['mentioned', 'details'] : [];
}

/** Log lines that must never appear, the last ones of a stall, problems and notes. */
export function incidentParts(run: TestRun): Part[] {
  const { result } = run;
  return [
    ...forbiddenLogExcerpts(result).flatMap(({ place, lines }) => excerptOf(safeLine(place), lines)),
    ...list(
      'Last log lines',
      stallLogs(result).map(({ node, lines }) => `on ${node}: ${lines.at(-1)}`),
    ),
    ...problemParts(run),
  ];
}

/** The harness's problems, and the notes. */
export function problemParts(run: TestRun): Part[] {
  const { problems, verdict } = run;
  const unquoted = problems.filter(
    ({ stage, message }) =>
      !['environment up', 'system up', 'environment'].includes(stage) || !quotes(verdict.sentence, message),
  );
  return [
    ...list(
      'Harness problems',
      unquoted.map(
        ({ stage, node, message }) => `${stage}${node === undefined ? '' : ` (${node})`}: ${message}`,
      ),
    ),
    ...problems.flatMap(({ node, log = [] }) => excerptOf(safeLine(node ?? ''), log)),
    ...list('Notes', answerNotes(run)),
  ];
}

function excerptOf(place: string, lines: readonly string[]): Part[] {
  if (lines.length === 0) return [];
  return [{ title: `Log of ${place}`, lines: lines.map((line) => safeLine(shortened(line, 300))) }];
}

const maxListed = 20;

export function list(title: string, clauses: readonly string[], spell = lineOf): Part[] {
  if (clauses.length === 0) return [];
  const more = clauses.length - maxListed;
  return [
    { title, lines: [...clauses.slice(0, maxListed).map(spell), ...(more > 0 ? [`and ${more} more`] : [])] },
  ];
}

export function lineOf(clause: string): string {
  return asSentence(safeLine(shortened(clause, 500)));
}

/** How much was recorded, and which faults were applied. */
export function factLines(run: TestRun): string[] {
  const facts = runFacts(run.history);
  const { ok, fail, info } = facts.outcomes;
  return [
    `Operations: ${countText(facts.operations)}: ${countText(ok)} ok (${okShareText(facts)}), ${countText(fail)} failed, ${countText(info)} unknown.`,
    ...frequentError(facts),
    ...costLine(run),
    ...(isImported(run) ? [] : [`Faults: ${faultsText(run)}.`]),
  ];
}

function costLine({ result }: TestRun): string[] {
  const costs = result.parts?.['costs'];
  return costs?.validity === 'valid' ? [lineOf(`Costs: ${costs.summary}`)] : [];
}

/** The reason if most operations of one function did not succeed. */
function frequentError({ errors: [error], byFunction }: RunFacts): string[] {
  if (error === undefined) return [];
  const { ok = 0, fail = 0, info = 0 } = byFunction.get(error.f) ?? {};
  if (fail + info <= ok || error.count * 4 <= ok + fail + info) return [];
  return [
    `Most frequent error of ${safeLine(error.f)}: ${safeLine(shortened(error.example ?? error.code, 300))} (${plural(error.count, 'time')}).`,
  ];
}

function faultsText({ history, plan }: TestRun): string {
  const totals = faultTotals(faultActions(history, plan.faults), plan.faults);
  // A scenario need not use each fault that was prepared for it.
  const tried = totals.filter(
    ({ applied, skipped, failed }) => plan.scenario === undefined || applied + skipped + failed > 0,
  );
  const each = tried.map(({ name, applied, skipped, failed, notHealed }) => {
    const rest = Object.entries({ skipped, failed, 'not healed': notHealed })
      .filter(([, count]) => count > 0)
      .map(([what, count]) => `${count} ${what}`);
    const times = applied === 0 ? 'never applied' : `applied ${plural(applied, 'time')}`;
    return `${safeLine(name)} ${times}${rest.length === 0 ? '' : ` (${rest.join(', ')})`}`;
  });
  return each.join(', ') || 'none';
}
