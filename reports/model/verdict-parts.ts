// The parts of a verdict in words. The terminal, junit.xml and summary.md show them with their own markup.

import type { Counterexample } from '../../checkers/counterexample.ts';
import { ignoredIn, ignoredLine } from '../../checkers/ignored.ts';
import { plural } from '../../checkers/plural.ts';
import type { TestRun } from '../../harness/run/finished-run.ts';
import { workloadSummary } from '../../harness/run/verdict/conclude.ts';
import { raftCheck } from '../../harness/run/verdict/signatures.ts';
import { countText, safeLine, shortened } from '../text/safe-text.ts';
import { asSentence, reductionText, type ViolationSection, violationSections } from './describe-violation.ts';
import {
  excusedLine,
  excusedTitle,
  fewEvents,
  listedEvents,
  uncheckedEvents,
  uncheckedLine,
} from './excused-events.ts';
import { faultActions, faultTotals } from './fault-history.ts';
import { forbiddenLogExcerpts } from './forbidden-lines.ts';
import { rivalWriters } from './rival-writers.ts';
import { isImported, operationTotals, type RunFacts, runFacts } from './run-facts.ts';
import { stallLogs } from './stall-logs.ts';
import { uncheckedText } from './unchecked-operations.ts';
import { unconnectedNodes } from './unconnected-nodes.ts';

/** A paragraph, or a list with a title. All text is safe to print. */
export type Part = string | { readonly title: string; readonly lines: readonly string[] };

/** What stands behind the headline of a valid run. The verdict of a file says that itself. */
export function checkedLine(run: TestRun): string | undefined {
  const summary = workloadSummary(run.result);
  const { conclusion, sentence } = run.verdict;
  return conclusion === 'valid' && !isImported(run) && !sentence.includes(summary)
    ? lineOf(summary)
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
  const { partial, advice = [] } = run.verdict;
  const unchecked = uncheckedLines(run);
  return [
    ...rivalWriters(run),
    ...[checkedLine(run) ?? [], uncheckedText(run) ?? [], raftLine(run) ?? []].flat(),
    ...(result.consistency === undefined ? [] : [safeLine(result.consistency.summary)]),
    ...(partial ? ['The history is partial: it ends before the planned end of the run.'] : []),
    ...list('To get a verdict, try', advice),
    ...(unchecked.length === 0 ? [] : [{ title: 'Not checked', lines: unchecked }]),
  ];
}

export function uncheckedLines(run: TestRun, maxLines = 200): string[] {
  return [...uncheckedEvents(run.verdict.excused ?? []).map(uncheckedLine), ...ignoredLines(run, maxLines)];
}

/** What the check left out, unless the verdict names all of it. */
function ignoredLines({ verdict, result }: TestRun, maxLines: number): string[] {
  const lines = ignoredIn(result).map(ignoredLine);
  if (lines.every((line) => verdict.sentence.includes(line))) return [];
  const more = lines.length > maxLines ? [`and ${lines.length - maxLines} more, which --json lists`] : [];
  return [...lines.slice(0, maxLines).map((line) => safeLine(shortened(line, 300))), ...more];
}

/** The sentence is omitted if the verdict already contains it. `omitted` names sections to leave out. */
export function violationParts(
  counterexample: Counterexample,
  run: TestRun,
  omitted: readonly ViolationSection['name'][] = [],
): Part[] {
  return [
    ...(run.verdict.sentence.includes(counterexample.sentence) ? [] : [lineOf(counterexample.sentence)]),
    ...violationSections(counterexample, run).filter(({ name }) => !omitted.includes(name)),
    reductionText(counterexample, run.history),
  ];
}

/** The sections that repeat the proof: short texts omit them, and `faultline explain` prints them. */
export function repeatedSections({ evidence, because }: Counterexample): ViolationSection['name'][] {
  return evidence === undefined && because.length > 0 ? ['mentioned', 'details'] : [];
}

/** Problems, excused events, notes and log lines that must never appear. `isBrief` leaves most excused events to the report. */
export function incidentParts(run: TestRun, isBrief = false): Part[] {
  const { problems, notes = [], result, verdict } = run;
  const { excused = [], sentence } = verdict;
  const { shown, rest } = isBrief ? fewEvents(excused) : { shown: listedEvents(excused), rest: [] };
  const unquoted = problems.filter(
    ({ stage, message }) =>
      !['environment up', 'system up', 'environment'].includes(stage) || !sentence.includes(message),
  );
  return [
    ...forbiddenLogExcerpts(result).flatMap(({ place, lines }) => excerptOf(safeLine(place), lines)),
    ...list(
      'Last log lines',
      stallLogs(result).map(({ node, lines }) => `on ${node}: ${lines.at(-1)}`),
    ),
    ...list(
      'Harness problems',
      unquoted.map(
        ({ stage, node, message }) => `${stage}${node === undefined ? '' : ` (${node})`}: ${message}`,
      ),
    ),
    ...problems.flatMap(({ node, log = [] }) => excerptOf(safeLine(node ?? ''), log)),
    ...(shown.length === 0 ? [] : [{ title: excusedTitle, lines: [...shown.map(excusedLine), ...rest] }]),
    ...list('Notes', [...notes, ...unconnectedNodes(run)]),
  ];
}

function excerptOf(place: string, lines: readonly string[]): Part[] {
  if (lines.length === 0) return [];
  return [{ title: `Log of ${place}`, lines: lines.map((line) => safeLine(shortened(line, 300))) }];
}

const maxListed = 20;

function list(title: string, clauses: readonly string[]): Part[] {
  if (clauses.length === 0) return [];
  const more = clauses.length - maxListed;
  return [
    { title, lines: [...clauses.slice(0, maxListed).map(lineOf), ...(more > 0 ? [`and ${more} more`] : [])] },
  ];
}

export function lineOf(clause: string): string {
  return asSentence(safeLine(shortened(clause, 500)));
}

/** How much was recorded, and which faults were applied. */
export function factLines(run: TestRun): string[] {
  const facts = runFacts(run.history);
  const { okShare, perKey } = operationTotals(facts);
  const { ok, fail, info } = facts.outcomes;
  const count = facts.byKey.length;
  const keys = count === 0 ? '' : `; ${plural(count, 'key')}, median ${plural(perKey, 'operation')}`;
  return [
    `Operations: ${countText(facts.operations)}: ${countText(ok)} ok (${okShare}), ${countText(fail)} failed, ${countText(info)} unknown${keys}.`,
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
  const each = totals.map(({ name, applied, skipped, failed, notHealed }) => {
    const rest = Object.entries({ skipped, failed, 'not healed': notHealed })
      .filter(([, count]) => count > 0)
      .map(([what, count]) => `${count} ${what}`);
    const times = applied === 0 ? 'never applied' : `applied ${plural(applied, 'time')}`;
    return `${safeLine(name)} ${times}${rest.length === 0 ? '' : ` (${rest.join(', ')})`}`;
  });
  return each.join(', ') || 'none';
}
