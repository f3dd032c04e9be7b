// What a trial must show by itself, and what it adds to the checklist of its campaign.

import {
  type Checklist,
  type ChecklistItem,
  conclusionOf,
  type Goal,
  met,
  notShown,
  openDetails,
  violated,
  withViolationsAccepted,
} from '../../../checkers/checklist.ts';
import { oneRun } from '../../../checkers/item-evidence.ts';
import { plural } from '../../../checkers/plural.ts';
import { stableLine } from '../../core/crash-logs/crash-site.ts';
import { withoutMutantGoal } from '../../verdict/conclude.ts';
import { completionGoal, harnessGoal } from '../../verdict/names.ts';
import { type TrialLine, violationsOf } from './trial-line.ts';

/** Unlike a test, a trial need not see each of its faults take effect, or a mutant's bug. Other trials can show these. */
export function ownItems(checklist: Checklist): Checklist {
  return withoutMutantGoal(checklist).filter(({ kind }) => !['fault', 'target', 'overlap'].includes(kind));
}

/** What decides the trial, without its accepted violations. */
function decidingItems(line: TrialLine): Checklist {
  const items = ownItems(line.checklist ?? [summaryItem(line)]);
  const unaccepted = violationsOf(line).filter(({ accepted }) => accepted === undefined);
  return [
    ...(unaccepted.length > 0 ? items : withViolationsAccepted(items)),
    ...unaccepted.map(({ signature: name, sentence }) => violated({ kind: 'check', name }, sentence)),
  ];
}

/** Stands in for the checklist of a line that has none. */
function summaryItem(line: TrialLine): ChecklistItem {
  const { finding, note = finding?.summary ?? 'no reason was recorded' } = line;
  if (finding?.kind === 'harness') return notShown(harnessGoal, note, 'harness-failure');
  if (finding === undefined && line.isUnknown) return notShown(completionGoal, note);
  if (line.crashedAtStartup === true || line.servedNothing === true)
    return notShown(completionGoal, 'no operation succeeded');
  return met(completionGoal, 'the history is complete', oneRun);
}

export interface MissingTrialVerdict {
  /** In words that similar trials share. */
  readonly reason: string;
  readonly sentence: string;
  readonly isHarnessFailure: boolean;
}

/** Undefined if the trial found a new violation, or met all of its own items. */
export function missingVerdict(line: TrialLine): MissingTrialVerdict | undefined {
  const items = decidingItems(line);
  const conclusion = conclusionOf(items);
  if (conclusion === 'valid' || conclusion === 'violation') return undefined;
  const { note: sentence = openDetails(items)[0] ?? '', cause = sentence } = line;
  return {
    reason: stableLine(cause.replaceAll(/(?<=\d),(?=\d{3})/g, '')),
    sentence,
    isHarnessFailure: conclusion === 'harness-failure',
  };
}

/** Only a trial with a verdict meets anything. One without leaves open what it tried, until a trial that tries the same has a verdict. */
export function contributionOf(line: TrialLine): Checklist {
  const items = decidingItems(line);
  const place = line.run ?? `seed ${line.seed}`;
  const withPlace = (item: ChecklistItem): ChecklistItem => ({
    ...item,
    detail: `${item.detail} (see ${place})`,
  });
  const failures = items
    .filter(({ status, obstacle }) => status === 'violated' || obstacle !== undefined)
    .map(withPlace);
  if (missingVerdict(line) !== undefined) return [...failures, ...leftOpenBy(line, items).map(withPlace)];
  // A violation does not undo a situation that the trial has reached, such as a failover.
  const reached = items.filter(
    ({ kind, status }) => (kind === 'situation' || kind === 'rule') && status === 'met',
  );
  const calls = items.filter(({ kind, status }) => kind === 'call' && status === 'met');
  const shown: readonly TriedGoal[] = [
    ...(line.workload === undefined ? [] : [{ kind: 'workload', name: line.workload } as const]),
    ...faultsOf(line),
    ...setupsOf(line).flatMap((setup) => [undefined, ...calls].map((call) => combination(setup, call))),
    ...(conclusionOf(items) === 'valid' ? items : reached),
  ];
  return [
    ...failures,
    ...shown.map((item) => met(item, `first shown by seed ${line.seed}`, item.evidence ?? oneRun)),
  ];
}

function leftOpenBy(line: TrialLine, items: Checklist): Checklist {
  const open = items.filter(({ status }) => status === 'not-shown');
  const calls = open.filter(({ kind }) => kind === 'call');
  const undecided = (goal: Goal): ChecklistItem =>
    notShown(goal, `no trial with ${goal.name} reached a verdict`);
  return [
    // Such as a failover that it waited for in vain.
    ...open.filter(({ kind }) => kind === 'situation'),
    ...setupsOf(line).flatMap((setup) =>
      // Another trial of the workload may leave out the call that failed.
      calls.length === 0
        ? undecided(combination(setup))
        : calls.map((call) => notShown(combination(setup, call), `${call.detail}, with ${setup}`)),
    ),
    ...faultsOf(line).map(undecided),
  ];
}

/** Its workload with each of its settings and with its cluster size, such as `set and sync=lazy`. */
function setupsOf({ workload, settings = [], nodes }: TrialLine): readonly string[] {
  if (workload === undefined) return [];
  const conditions = [...settings, ...(nodes === undefined ? [] : [plural(nodes, 'node')])];
  return conditions.length === 0 ? [workload] : conditions.map((condition) => `${workload} and ${condition}`);
}

function combination(setup: string, call?: Goal): Goal {
  return { kind: 'combination', name: call === undefined ? setup : `${call.name} of ${setup}` };
}

type TriedGoal = Goal & Pick<ChecklistItem, 'evidence'>;

/** The faults and targets that took effect. */
function faultsOf(line: TrialLine): readonly TriedGoal[] {
  const { faults = [], unusedFaults = [], checklist = [], extent } = line;
  const faultGoal = (name: string): TriedGoal => {
    const count = extent?.faults[name];
    return { kind: 'fault', name, ...(count !== undefined && { evidence: { count, unit: 'faults' } }) };
  };
  return [
    ...faults.filter((name) => !unusedFaults.includes(name)).map(faultGoal),
    ...checklist.filter(({ kind, status }) => kind === 'target' && status === 'met'),
  ];
}
