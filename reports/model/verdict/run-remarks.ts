// Everything that a run's reports say beside the answer, sorted into warnings and details.

import { countInvocations, countOperationsWhere } from '../../../checkers/history/operation-kinds.ts';
import { ignoredIn, ignoredLine } from '../../../checkers/ignored.ts';
import { levelOfGap, type Remark, textsAt } from '../../../checkers/remark.ts';
import { quotes } from '../../../checkers/wording.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import { safeLine, shortened } from '../../text/safe-text.ts';
import { faultActions, faultTotals } from '../faults/fault-history.ts';
import { isImported } from '../operations/run-facts.ts';
import { asSentence } from '../violation/describe-violation.ts';
import { unconnectedNodes } from '../violation/unconnected-nodes.ts';
import { excusedWarnings } from './excused-events.ts';
import { thinEvidenceText } from './thin-evidence.ts';
import { omissionRemarks } from './unchecked-items.ts';

export const reproducibleNote =
  'reproducible: the same seed produced an identical run, down to each system call';

/** Safe to print. An event keeps its spelling, since it may begin with a name. */
export function runWarnings(run: TestRun, max = 200): readonly string[] {
  const { excused = [], sentence } = run.verdict;
  const all = [
    ...[thinEvidence(run), partialHistory(run), unconnectedNodes(run)].flat().map(asSentence),
    ...textsAt('warning', runGaps(run)),
    ...excusedWarnings(excused.filter((event) => !event.exception || !quotes(sentence, event.sentence))),
    ...(run.notes ?? []).filter((note) => !answerNotes(run).includes(note)).map(asSentence),
  ];
  const more = all.length > max ? [`and ${all.length - max} more, which --json lists`] : [];
  return [...all.slice(0, max), ...more].map((text) => safeLine(shortened(text, 1_000)));
}

/** The notes that continue the verdict. Any other is a warning. */
export function answerNotes(run: TestRun): readonly string[] {
  const continuations = [reproducibleNote, run.watched?.explanation?.sentence];
  return (run.notes ?? []).filter((note) => isImported(run) || continuations.includes(note));
}

/** What the run did not check. */
export function runGaps(run: TestRun): readonly Remark[] {
  const { omissions = [], checklist, conclusion, sentence } = run.verdict;
  const isInHeadline = (fault: string): boolean =>
    checklist.some(
      ({ kind, name, detail }) => kind === 'fault' && name === fault && quotes(sentence, detail),
    );
  return [
    ...omissionRemarks(omissions, conclusion),
    ...unappliedFaults(run).map(
      (name): Remark => ({
        level: isInHeadline(name) ? 'detail' : levelOfGap('warning', conclusion),
        text: `Requested but never applied: ${name}`,
      }),
    ),
    // What a reader has left out may also explain a violation.
    ...ignoredLines(run).map((line): Remark => ({ level: 'warning', text: `Not checked: ${line}` })),
  ];
}

/** What the check left out, unless the verdict names all of it. */
export function ignoredLines({ verdict, result }: TestRun): readonly string[] {
  const lines = ignoredIn(result).map(ignoredLine);
  return lines.every((line) => quotes(verdict.sentence, line)) ? [] : lines;
}

function unappliedFaults({ plan, history }: TestRun): readonly string[] {
  // A minimized run lists its fault calls, and leaves out the other faults on purpose. So may a scenario.
  if ('faultCalls' in (plan.config ?? {}) || plan.scenario !== undefined) return [];
  return faultTotals(faultActions(history, plan.faults), plan.faults)
    .filter(({ applied }) => applied === 0)
    .map(({ name }) => name);
}

function thinEvidence({ verdict, history }: TestRun): readonly string[] {
  if (verdict.conclusion !== 'valid') return [];
  const answers = countOperationsWhere(
    history,
    ({ outcome, found }) => outcome === 'ok' || found !== undefined,
  );
  const text = thinEvidenceText(answers, countInvocations(history));
  return text === undefined ? [] : [`${text}, so the verdict rests on little evidence`];
}

function partialHistory({ plan, verdict, history }: TestRun): readonly string[] {
  const { failFast, stopOnCrash } = Object(plan.config) as Record<string, unknown>;
  const isAsPlanned = verdict.conclusion === 'violation' && (failFast === true || stopOnCrash === true);
  if (!verdict.partial || isAsPlanned || history.length === 0) return [];
  return ['The history is partial: it ends before the planned end of the run'];
}
