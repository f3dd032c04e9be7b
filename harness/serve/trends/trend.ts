// The runs of one test by commit or version, and what changed from one to the next.

import { plural } from '../../../checkers/plural.ts';
import { firstClauseOf } from '../../../reports/model/verdict/sentence-parts.ts';
import { medianOf } from '../../campaigns/scorecard/measured-values.ts';
import { type BaselineSpread, medianRange } from '../../campaigns/scorecard/spread.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { withChanges } from '../../run-directory/provenance.ts';
import { type Measure, measures } from './measures.ts';
import type { TestedRun } from './tested-runs.ts';

export interface Trend {
  /** A description of the test's settings. */
  readonly test: string;
  /** Sorted by commit date, or else by the date of the first run. */
  readonly versions: readonly TestedVersion[];
}

export interface TestedVersion {
  /** The version's label, such as a short commit hash. */
  readonly name: string;
  /** The subject of the commit; empty if it is not known. */
  readonly subject: string;
  /** Oldest first. */
  readonly runs: readonly TestedRun[];
  readonly changes: readonly Change[];
}

/** A difference from the previous versions. */
export interface Change {
  readonly isBetter: boolean;
  readonly text: string;
  /** The latest run before the change. */
  readonly since: TestedRun;
}

/** One trend per test, most recently run first. `runs` must be sorted newest first. */
export function trendsOf(runs: readonly TestedRun[]): readonly Trend[] {
  return [...Map.groupBy(runs, testText)].map(([test, group]) => ({
    test,
    versions: versionsOf(group.toReversed()),
  }));
}

/** Includes every setting that must match for runs to be comparable. */
function testText({ workload, system, mutant, environment, faults, plan }: TestedRun): string {
  return [
    `${workload} on ${system}${mutant === undefined ? '' : ` with mutant ${mutant}`} (${environment})`,
    faults.length === 0 ? 'no faults' : faults.toSorted().join(' + '),
    plural(plan.nodes.length, 'node'),
    plural(plan.concurrency, 'client'),
    `${plan.rate} operations per second`,
  ].join(', ');
}

function versionsOf(runs: readonly TestedRun[]): readonly TestedVersion[] {
  const versions = [...Map.groupBy(runs, nameOf)].map(([name, group]) => {
    const { versions: known, startedAt } = group[0] as TestedRun;
    const date = Date.parse(known['commit date'] ?? startedAt);
    return { name, subject: known['commit subject'] ?? '', runs: group, date };
  });
  versions.sort((a, b) => a.date - b.date);
  const tested = versions.map((version) => version.runs);
  const changes = [verdictChanges(tested), ...measures.map((measure) => measuredChanges(measure, tested))];
  return versions.map(({ date: _date, ...version }, i) => ({
    ...version,
    changes: changes.flatMap((each) => each[i] ?? []),
  }));
}

/** What was tested: the commit and the version of the system, as far as they are known. */
function nameOf({ system, versions }: TestedRun): string {
  const { commit, image, containers, faultline = '' } = versions;
  const [hash = '', ...changes] = commit?.split(withChanges) ?? [];
  const known = [
    ...(hash === '' ? [] : [`${hash.slice(0, 9)}${changes.length === 0 ? '' : ' + changes'}`]),
    ...(versions[system] === undefined ? [] : [versions[system]]),
  ];
  return known.length > 0 ? known.join(', ') : (image ?? containers ?? `Faultline ${faultline}`);
}

type Runs = readonly TestedRun[];

/** One entry per version; undefined if nothing changed. */
type Changes = readonly (Change | undefined)[];

function verdictChanges(versions: readonly Runs[]): Changes {
  let before: { readonly isValid: boolean; readonly since: TestedRun } | undefined;
  return versions.map((runs) => {
    const since = runs.findLast(({ conclusion }) => conclusion !== 'unknown');
    if (since === undefined) return undefined;
    const failed = runs.filter(({ conclusion }) => conclusion === 'violation');
    const [first] = failed;
    const earlier = before;
    before = { isValid: first === undefined, since };
    if (earlier === undefined || earlier.isValid === before.isValid) return undefined;
    const tried = plural(runs.length, 'run');
    const text =
      first === undefined
        ? `no longer invalid in ${tried}`
        : `invalid in ${failed.length} of ${tried}: ${firstClauseOf(first)}`;
    return { isBetter: before.isValid, text, since: earlier.since };
  });
}

/** Changes that exceed the run-to-run variation of the versions since the last change. */
function measuredChanges({ title, of, text, spread }: Measure, versions: readonly Runs[]): Changes {
  let baseline: number[] = [];
  let since: TestedRun | undefined;
  return versions.map((runs) => {
    const values = runs.flatMap((run) => of(run) ?? []);
    if (values.length === 0) return undefined;
    const earlier = since;
    since = runs.findLast((run) => of(run) !== undefined);
    const [before, now] = [medianOf(baseline), medianOf(values)];
    const isBetter =
      earlier && compareWithBaseline(values, baseline, spread, traitsOf(earlier.environment).isDeterministic);
    baseline = isBetter === undefined ? [...baseline, ...values] : values;
    if (earlier === undefined || isBetter === undefined) return undefined;
    return { isBetter, text: `${title.toLowerCase()}: ${text(now)}, before ${text(before)}`, since: earlier };
  });
}

/**
 * True if the median of `values` is below the baseline's range, false if it is above, and undefined
 * if it is within.
 */
function compareWithBaseline(
  values: readonly number[],
  baseline: readonly number[],
  spread: BaselineSpread,
  isSimulated: boolean,
): boolean | undefined {
  const range = medianRange(baseline, spread, isSimulated, values.length);
  const [now, min, max] = [medianOf(values), range.min, range.max].map((each) =>
    Math.max(each, spread.smallest),
  ) as [number, number, number];
  return now < min ? true : now > max ? false : undefined;
}
