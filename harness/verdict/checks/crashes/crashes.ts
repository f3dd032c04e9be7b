// Judges the exits that no fault brought about: each is a crash, or is excused.

import { type CheckResult, distinctViolations } from '../../../../checkers/checker.ts';
import { successfulOperations } from '../../../../checkers/coverage/call-coverage.ts';
import type { History } from '../../../../checkers/history/history.ts';
import { plural } from '../../../../checkers/plural.ts';
import { crashSite, describeCrash } from '../../../core/crash-logs/crash-site.ts';
import { describeExit } from '../../../core/crash-logs/describe-exit.ts';
import { defined } from '../../../core/defined.ts';
import { kindOfError } from '../../../core/error-kind.ts';
import type { RecordedExit } from '../../../facts/recorded-facts.ts';
import { excuseExit } from '../../excuses/excuses.ts';
import { isCompletion } from '../../excuses/exit-excuses.ts';
import { asOneCheck, excusedEvent, itemOfFailure, type Outcome, withItems } from '../../outcomes/outcome.ts';
import { type JudgedRun, roleOf } from '../../record/judged-run.ts';
import { nodesOf } from '../../record/named-nodes.ts';
import { withPowerDamage } from '../../record/power-damage.ts';

export type Crash = ReturnType<typeof plainExit> & { readonly site: string };

/** A job that completes before clients start does as planned, and so does a node that gives up while the run shuts down. */
function unplannedExits(run: JudgedRun): readonly RecordedExit[] {
  const isShutdown = (exit: RecordedExit) => exit.stage === 'shutdown' && excuseExit(exit, run) !== undefined;
  return run.exits.filter((exit) => !(isCompletion(exit) && exit.stage === 'startup') && !isShutdown(exit));
}

export function crashesOf(run: JudgedRun): readonly RecordedExit[] {
  return unplannedExits(run).filter((exit) => excuseExit(exit, run) === undefined);
}

export function checkCrashes(run: JudgedRun): Outcome {
  const crashes = crashesOf(run);
  const nodes = nodesOf(run.timeline.history, { ...run, exits: crashes });
  const harmless = unplannedExits(run).flatMap((exit) => {
    const [{ node }, ruling, what] = [exit, excuseExit(exit, run), describeExit(exit)];
    const signature = `${roleOf(node, run)} ${kindOfError(what, run.plan.nodes)}`;
    const item = itemOfFailure({ kind: 'node', name: node }, `${node} ${what}`, ruling);
    return excusedEvent(signature, `${node} ${what}`, ruling).map((event) => ({ event, item }));
  });
  const doubts = harmless.flatMap(({ item }) => (item.status === 'met' ? [] : item));
  const others = harmless.length === 0 ? '' : `, and ${plural(harmless.length, 'excused exit')}`;
  const result = crashResult(run.timeline.history, crashes, nodes) ?? {
    validity: doubts.length === 0 ? 'valid' : 'unknown',
    summary: doubts[0]?.detail ?? `no unexpected crashes${others}`,
  };
  const { served } = successfulOperations(run.timeline.history);
  const events = harmless.map(({ event }) => event);
  return withItems(asOneCheck('crashes', { ...result, checklist: doubts }, served), events);
}

/** A crash is a violation, named after its crash site. */
function crashResult(
  history: History,
  exits: readonly RecordedExit[],
  nodes: readonly string[],
): CheckResult | undefined {
  const violations = distinctViolations(
    exits.map((exit) => ({
      name: crashSite(exit, nodes),
      sentence: crashSentence(exit, history),
    })),
  );
  const [first] = violations;
  if (first === undefined) return undefined;
  return {
    validity: 'invalid',
    summary: `${first.sentence}${exits.length > 1 ? ` (${exits.length} crashes in total)` : ''}`,
    violations,
    details: exits.map((exit): Crash => ({ ...plainExit(exit), site: crashSite(exit, nodes) })),
  };
}

function crashSentence(exit: RecordedExit, history: History): string {
  const { node, child, version, downgradedFrom, time = -Infinity } = exit;
  const crash = describeCrash(exit, defined({ version, downgradedFrom }));
  const subject = child === undefined ? node : `a child process of ${node}`;
  const sentence = withPowerDamage(`${subject} ${crash}`, history, node, time);
  return downgradedFrom === undefined
    ? sentence
    : `${sentence}; if the store does not support downgrades, set canDowngrade: false in the adapter`;
}

/** The members that the details in results.json have. */
function plainExit({ node, code, signal, lastWords, time, version, downgradedFrom }: RecordedExit) {
  return { node, code, signal, lastWords, ...defined({ time, version, downgradedFrom }) };
}
