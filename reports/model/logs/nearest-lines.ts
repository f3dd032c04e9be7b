// The log lines that are nearest to a violation, for the page, summary.md and `why`.

import type { Counterexample } from '../../../checkers/counterexample.ts';
import { momentText } from '../../../checkers/time-text.ts';
import type { TestRun } from '../../../harness/run-directory/finished-run.ts';
import type { LogLine, NodeLog } from '../../../harness/run-directory/watched-nodes.ts';
import { findDetails } from '../../../harness/verdict/details.ts';
import { incidentOf } from '../violation/incident.ts';
import { certainAt } from '../violation/wrong-answers.ts';
import { forbiddenLogExcerpts } from './forbidden-lines.ts';
import { linesBeforeViolation, momentsOfViolations } from './node-logs.ts';
import { stallLogs } from './stall-logs.ts';

export interface NearLog {
  readonly title: string;
  readonly lines: readonly string[];
}

interface NodeExcerpt extends NearLog {
  readonly node: string;
}

const maxNodes = 5;
const maxCrashes = 3;
const linesAfter = 3;
const maxLastWords = 12;
/** A later line is about something else. */
export const maxNanosAfter = 1e9;

/** The nodes of its operations at the wrong answer, whose node comes first. A loss begins with the node that acknowledged the write. */
export function counterexampleLogs(run: TestRun, counterexample: Counterexample): readonly NearLog[] {
  const { history } = run;
  const incident = incidentOf(history, counterexample);
  const answeredAt = certainAt(history, counterexample);
  const operations = [history.operation(counterexample.culprit), ...counterexample.operations];
  const nodes = new Set(operations.flatMap((operation) => operation?.node ?? []));
  const atAnswer = logsNear(run, answeredAt, [...nodes]);
  if (incident.node === undefined || incident.time === answeredAt) return atAnswer;
  const isShownLater = ({ lines }: NearLog): boolean =>
    atAnswer.some(
      (later) => later.node === incident.node && lines.every((line) => later.lines.includes(line)),
    );
  return [...logsNear(run, incident.time, [incident.node]).filter((log) => !isShownLater(log)), ...atAnswer];
}

/** For the violations without a counterexample. What a check has quoted says more than the lines at a time. */
export function otherViolationLogs(run: TestRun): readonly NearLog[] {
  const { result, plan } = run;
  const crashes = Map.groupBy(findDetails(result, 'crashes') ?? [], ({ site }) => site).values();
  const quoted = [
    ...crashes
      .take(maxCrashes)
      .flatMap((alike) => alike.slice(0, 1).map((crash) => logBeforeCrash(crash, crash.time))),
    ...forbiddenLogExcerpts(result).map(({ place, lines }) => ({ title: `Log of ${place}`, lines })),
    ...stallLogs(result).map(({ node, lines }) => ({ title: `Last log lines of ${node}`, lines })),
  ].filter(({ lines }) => lines.length > 0);
  if (quoted.length > 0) return quoted;
  const [time] = momentsOfViolations(run);
  return time === undefined ? [] : logsNear(run, time, plan.nodes);
}

export function logBeforeCrash(
  { node, lastWords }: { readonly node: string; readonly lastWords: string },
  time?: number,
): NearLog {
  const lines = lastWords.split(/\r?\n/).filter((line) => line.trim() !== '');
  const when = time === undefined ? '' : ` at ${momentText(time)}`;
  return { title: `${node}'s log before the crash${when}`, lines: lines.slice(-maxLastWords) };
}

function logsNear({ watched }: TestRun, time: number, nodes: readonly string[]): readonly NodeExcerpt[] {
  return nodes
    .slice(0, maxNodes)
    .map((node) => ({
      node,
      title: `${node}'s log nearest to ${momentText(time)}`,
      lines: linesAround(watched?.logs ?? [], node, time).map(timedLine),
    }))
    .filter(({ lines }) => lines.length > 0);
}

/** The node's last lines before this time, however old they are, and those right after it. */
export function linesAround(logs: readonly NodeLog[], node: string, time: number): readonly LogLine[] {
  const all = logs.flatMap((log) => (log.node === node ? log.lines : [])).sort((a, b) => a.time - b.time);
  const after = all.filter((line) => time <= line.time && line.time <= time + maxNanosAfter);
  const before = all.filter((line) => line.time < time);
  // Lines that differ only in numbers, such as the terms of two leaders, all matter while they fit.
  return [
    ...(before.length > linesBeforeViolation ? withoutRepeats(before).slice(-linesBeforeViolation) : before),
    ...(after.length > linesAfter ? withoutRepeats(after).slice(0, linesAfter) : after),
  ];
}

export function timedLine({ time, text }: LogLine): string {
  return `[${time < 0 ? 'startup' : momentText(time)}] ${text}`;
}

/** Keeps the last of the lines that differ only in numbers, so that a retry loop does not push out the line that matters. */
export function withoutRepeats<Line extends { readonly text: string }>(
  lines: readonly Line[],
): readonly Line[] {
  const groups = Map.groupBy(lines, ({ text }) => text.replaceAll(/\d[\d,. ]*/g, ''));
  return [...groups.values()]
    .flatMap((group) => group.slice(-1).map((last) => ({ last, count: group.length })))
    .sort((a, b) => lines.indexOf(a.last) - lines.indexOf(b.last))
    .map(({ last, count }) =>
      count === 1 ? last : { ...last, text: `${last.text} (similar lines omitted)` },
    );
}
