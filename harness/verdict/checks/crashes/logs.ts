// Judges the forbidden log lines of a run. Those that belong to a crash count as that crash.

import { type CheckResult, distinctViolations } from '../../../../checkers/checker.ts';
import { notShown } from '../../../../checkers/checklist.ts';
import { type ItemEvidence, oneRun } from '../../../../checkers/item-evidence.ts';
import { stableLine } from '../../../core/crash-logs/crash-site.ts';
import { maxLinesPerNode } from '../../../facts/node-logs.ts';
import type { ForbiddenLine } from '../../../facts/recorded-facts.ts';
import { afterDiskFault } from '../../excuses/exit-excuses.ts';
import { asOneCheck, excusedEvent, nothingToSay, type Outcome, withItems } from '../../outcomes/outcome.ts';
import type { JudgedRun } from '../../record/judged-run.ts';
import { nodesOf } from '../../record/named-nodes.ts';
import { isOfCrash } from './crash-lines.ts';
import { crashesOf } from './crashes.ts';

export function checkLogs(run: JudgedRun): Outcome {
  const { forbiddenLines, linesAfterDiskFaults = [], searchedLogLines, unreadLogs = [] } = run;
  if (forbiddenLines === undefined) return nothingToSay;
  const crashes = crashesOf(run);
  const nodes = nodesOf(run.timeline.history, { exits: crashes, forbiddenLines });
  const isOwn = (line: ForbiddenLine): boolean => !isOfCrash(line, crashes);
  const ruling = { ...afterDiskFault, reason: 'a store may log errors after its disk has failed' };
  const summary = `no forbidden log lines${crashes.length > 0 ? ' outside of crash reports' : ''}`;
  const checklist = unreadLogs.map(({ node, file, reason }) =>
    notShown(
      { kind: 'check', name: 'logs' },
      `${node}'s log ${file} was not searched: ${reason}; check logFiles`,
      'stall',
    ),
  );
  const result = violationOf(forbiddenLines.filter(isOwn), nodes) ?? {
    validity: checklist.length === 0 ? 'valid' : 'unknown',
    summary: checklist[0]?.detail ?? summary,
  };
  const eventOf = (line: ForbiddenLine) =>
    excusedEvent(`log: ${stableLine(line.text, [line.node, ...nodes])}`, sentenceOf(line), ruling);
  const evidence: ItemEvidence =
    searchedLogLines === undefined ? oneRun : { count: searchedLogLines, unit: 'log-lines' };
  return withItems(
    asOneCheck('logs', { ...result, checklist }, evidence),
    linesAfterDiskFaults.filter(isOwn).flatMap(eventOf),
  );
}

function violationOf(lines: readonly ForbiddenLine[], nodes: readonly string[]): CheckResult | undefined {
  const [first] = lines;
  if (first === undefined) return undefined;
  const total =
    lines.length > 1
      ? ` (${lines.length >= maxLinesPerNode ? 'at least ' : ''}${lines.length} in total)`
      : '';
  return {
    validity: 'invalid',
    summary: sentenceOf(first, total),
    violations: distinctViolations(
      lines.map((each) => ({ name: stableLine(each.text, nodes), sentence: sentenceOf(each) })),
    ),
    details: lines.map((each) => ({ ...each })),
  };
}

function sentenceOf({ node, file, line, text }: ForbiddenLine, total = ''): string {
  return `${node} logged a forbidden line${total}: ${text.trim().slice(0, 300)} (${file}:${line})`;
}
