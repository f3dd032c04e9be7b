// Sums trials up to the totals of a campaign: findings by signature, trials without a verdict by reason, and what was
// exercised.

import { type Extent, sumOfExtents } from '../../../checkers/coverage/extent.ts';
import { eventKey } from '../../../checkers/excused-event.ts';
import { addUp, type Item, isOnChecklist } from '../../../checkers/items.ts';
import { defined } from '../../core/defined.ts';
import {
  type Campaign,
  type CampaignFinding,
  type ExampleTrial,
  type ExcusedTotal,
  examplesOf,
  type MissingVerdict,
} from './campaign.ts';
import { contributionOf, type MissingTrialVerdict, missingVerdict } from './trial-checklist.ts';
import { type CampaignPlan, type TrialLine, type TrialViolation, violationsOf } from './trial-line.ts';

type Totals = Pick<
  Campaign,
  | 'simulatedMs'
  | 'trials'
  | 'validTrials'
  | 'startupCrashes'
  | 'faultFreeTrials'
  | 'ineffectiveFaults'
  | 'findings'
  | 'withoutVerdict'
  | 'excused'
  | 'exercised'
  | 'extent'
> & { readonly shown: readonly Item[] };

/** By dimension and name, whether the trial exercised it. The reports show every dimension that is listed here. */
function exercisedBy(line: TrialLine): Record<string, readonly (readonly [string, boolean])[]> {
  const { workload, faults = [], unusedFaults = [], settings = [], coverage = {} } = line;
  return {
    faults: faults.map((name) => [name, !unusedFaults.includes(name)]),
    workloads: workload === undefined ? [] : [[workload, true]],
    features: line.feature === undefined ? [] : [[line.feature, true]],
    settings: settings.map((name) => [name, true]),
    images: line.image === undefined ? [] : [[line.image, true]],
    assertions: Object.entries(coverage),
  };
}

/** A target that a trial drew, unlike one that the user named, counts only if the workload uses it. */
function usedExtent({ extent, unusedFaults = [] }: TrialLine): Extent | undefined {
  const unused = Object.fromEntries(unusedFaults.map((name) => [name, 0]));
  return extent && { ...extent, faults: { ...extent.faults, ...unused } };
}

export class Tally {
  readonly #counts = {
    simulatedMs: 0,
    trials: 0,
    validTrials: 0,
    startupCrashes: 0,
    unservedTrials: 0,
    faultFreeTrials: 0,
  };
  /** The faults that valid trials drew in vain. */
  readonly #unusedFaults = new Set<string>();
  readonly #findings = new Map<string, CampaignFinding>();
  readonly #withoutVerdict = new Map<string, MissingVerdict>();
  readonly #excused = new Map<string, ExcusedTotal>();
  readonly #exercised = new Map<string, Map<string, number>>();
  #shown: readonly Item[] = [];
  #extent = sumOfExtents([]);
  /** The runs that open items of the checklist point to. */
  readonly #citedRuns = new WeakMap<Item, string>();

  /** A tally that also has these trials. This one stays as it is. */
  with(lines: Iterable<TrialLine>): Tally {
    const copy = new Tally();
    Object.assign(copy.#counts, this.#counts);
    for (const name of this.#unusedFaults) copy.#unusedFaults.add(name);
    for (const [key, finding] of this.#findings) copy.#findings.set(key, finding);
    for (const [key, missing] of this.#withoutVerdict) copy.#withoutVerdict.set(key, missing);
    for (const [key, total] of this.#excused) copy.#excused.set(key, total);
    for (const [key, counts] of this.#exercised) copy.#exercised.set(key, new Map(counts));
    copy.#shown = this.#shown;
    copy.#extent = this.#extent;
    for (const line of lines) copy.add(line);
    return copy;
  }

  /** Whether the trial would be the first or the shortest of a finding, its first with some setting, or the first with an excused event or with something left open for its reason. */
  isExample(line: TrialLine): boolean {
    if (line.excused?.some((event) => !this.#excused.has(eventKey(event))) === true) return true;
    const missing = missingVerdict(line);
    if (missing !== undefined && (!this.#withoutVerdict.has(missing.reason) || this.#opensItem(line)))
      return true;
    return violationsOf(line).some((violation) => {
      const finding = this.#findings.get(keyOf(violation));
      return (
        finding === undefined || isShorter(line, finding.shortest) || newSettings(finding, line).length > 0
      );
    });
  }

  hasNewFinding(signature: string): boolean {
    return this.#findings.has(keyOf({ signature }));
  }

  #opensItem(line: TrialLine): boolean {
    const added = contributionOf(line);
    return addUp([...this.#shown, ...added]).some((item) => isOnChecklist(item) && added.includes(item));
  }

  /** The runs that the campaign's directory must keep. */
  keptRuns(): ReadonlySet<string> {
    const examples = examplesOf({
      findings: [...this.#findings.values()],
      withoutVerdict: [...this.#withoutVerdict.values()],
    });
    return new Set([
      ...examples.flatMap(({ run }) => run ?? []),
      ...[...this.#excused.values()].flatMap(({ example }) => example.run ?? []),
      ...this.#shown.flatMap((item) => this.#citedRuns.get(item) ?? []),
    ]);
  }

  /** Returns the violations that no earlier trial had. */
  add(line: TrialLine): readonly TrialViolation[] {
    this.#addExcused(line);
    if (line.isCutOff === true) return [];
    const missing = missingVerdict(line);
    const violations = violationsOf(line);
    this.#counts.trials++;
    this.#counts.simulatedMs += line.simulatedMs;
    if (line.crashedAtStartup === true) this.#counts.startupCrashes++;
    if (line.servedNothing === true) this.#counts.unservedTrials++;
    const hasTested = missing === undefined && line.crashedAtStartup !== true && line.servedNothing !== true;
    if (missing !== undefined) this.#addWithoutVerdict(missing, line);
    else if (violations.every(({ accepted }) => accepted !== undefined)) this.#addPassed(line);
    if (hasTested) this.#extent = sumOfExtents([this.#extent, usedExtent(line)]);
    this.#addToChecklist(line);
    for (const [dimension, entries] of Object.entries(exercisedBy(line))) {
      const counts = this.#exercised.get(dimension) ?? new Map<string, number>();
      this.#exercised.set(dimension, counts);
      for (const [name, isExercised] of entries)
        counts.set(name, (counts.get(name) ?? 0) + Number(isExercised && hasTested));
    }
    const fresh = violations.filter((violation) => !this.#findings.has(keyOf(violation)));
    for (const violation of violations) this.#addViolation(violation, line);
    return fresh;
  }

  totals(space: CampaignPlan['space']): Totals {
    const dimensions = [...new Set([...Object.keys(space), ...this.#exercised.keys()])].map((dimension) => {
      const never = (space[dimension] ?? []).map((name) => [name, 0] as const);
      return [dimension, Object.fromEntries([...never, ...(this.#exercised.get(dimension) ?? [])])] as const;
    });
    return {
      ...this.#counts,
      shown: this.#shown,
      ...defined({ extent: this.#extent }),
      ineffectiveFaults: [...this.#unusedFaults].filter((name) => !this.#exercised.get('faults')?.get(name)),
      findings: [...this.#findings.values()].sort(
        (a, b) =>
          Number(a.accepted !== undefined) - Number(b.accepted !== undefined) ||
          (a.firstMs ?? 0) - (b.firstMs ?? 0),
      ),
      withoutVerdict: [...this.#withoutVerdict.values()].sort((a, b) => b.trials - a.trials),
      excused: [...this.#excused.values()].toSorted((a, b) => b.trials - a.trials),
      exercised: Object.fromEntries(dimensions.filter(([, counts]) => Object.keys(counts).length > 0)),
    };
  }

  #addToChecklist(line: TrialLine): void {
    const added = contributionOf(line);
    this.#shown = addUp([...this.#shown, ...added, ...(line.omissions ?? [])]);
    for (const item of added)
      if (item.status !== 'met' && line.run !== undefined) this.#citedRuns.set(item, line.run);
  }

  #addExcused(line: TrialLine): void {
    for (const event of line.excused ?? []) {
      const before = this.#excused.get(eventKey(event));
      const first = before?.example.run === undefined && line.run !== undefined ? undefined : before;
      this.#excused.set(eventKey(event), {
        ...(first ?? { ...event, example: exampleOf(line, event.sentence) }),
        count: (before?.count ?? 0) + event.count,
        trials: (before?.trials ?? 0) + 1,
      });
    }
  }

  #addPassed({ faults = [], unusedFaults = [], violations = [] }: TrialLine): void {
    if (violations.length === 0) this.#counts.validTrials++;
    for (const name of unusedFaults) this.#unusedFaults.add(name);
    if (faults.length > 0 && faults.every((name) => unusedFaults.includes(name)))
      this.#counts.faultFreeTrials++;
  }

  #addWithoutVerdict(missing: MissingTrialVerdict, line: TrialLine): void {
    const { reason, sentence } = missing;
    const before = this.#withoutVerdict.get(reason) ?? {
      reason,
      isHarnessFailure: false,
      trials: 0,
      example: exampleOf(line, sentence),
    };
    const isHarnessFailure = before.isHarnessFailure || missing.isHarnessFailure;
    this.#withoutVerdict.set(reason, { ...before, isHarnessFailure, trials: before.trials + 1 });
  }

  #addViolation(violation: TrialViolation, line: TrialLine): void {
    const { signature, shape: kind, sentence, accepted, expired } = violation;
    const { faults = [], unusedFaults = [] } = line;
    const applied = faults.filter((fault) => !unusedFaults.includes(fault));
    const hasOtherFindings = violationsOf(line).some((other) => other.signature !== signature);
    const example = {
      ...exampleOf(line, sentence),
      ...defined({ missesDelete: violation.missesDelete }),
      ...(hasOtherFindings && { hasOtherFindings }),
    };
    const before = this.#findings.get(keyOf(violation));
    const settings = [
      ...(before?.settings ?? []).map((each) =>
        line.settings?.includes(each.setting) === true
          ? // A shard keeps only the runs of its own examples.
            {
              ...each,
              trials: each.trials + 1,
              ...(each.example.run === undefined && line.run !== undefined && { example }),
            }
          : each,
      ),
      ...newSettings(before, line).map((setting) => ({ setting, trials: 1, example })),
    ];
    // The shards of a merged campaign arrive one after the other.
    const isFirst = before === undefined || (line.atMs ?? Infinity) < (before.firstMs ?? 0);
    this.#findings.set(keyOf(violation), {
      signature,
      trials: (before?.trials ?? 0) + 1,
      commonFaults: before?.commonFaults?.filter((fault) => applied.includes(fault)) ?? applied,
      faults: {
        ...before?.faults,
        ...Object.fromEntries(applied.map((fault) => [fault, (before?.faults?.[fault] ?? 0) + 1])),
      },
      ...(settings.length > 0 && { settings }),
      ...defined({
        kind,
        accepted,
        expired: before?.expired ?? expired,
        ...rerunOf(before, line),
        firstMs: isFirst ? line.atMs : before.firstMs,
      }),
      first: isFirst ? example : before.first,
      shortest: before === undefined || isShorter(line, before.shortest) ? example : before.shortest,
    });
  }
}

function newSettings(finding: CampaignFinding | undefined, { settings = [] }: TrialLine): readonly string[] {
  return settings.filter((each) => finding?.settings?.some(({ setting }) => setting === each) !== true);
}

/** An entry may accept a signature only for some workloads, faults or settings. Its other trials form a new finding. */
function keyOf({ signature, accepted }: Pick<TrialViolation, 'signature' | 'accepted'>): string {
  return `${accepted === undefined ? 'new' : 'known'} ${signature}`;
}

/** One rerun that differed outweighs any number of identical ones. */
function rerunOf(before: CampaignFinding | undefined, { repeats, seed }: TrialLine) {
  const isNews = repeats !== undefined && (before?.repeats === undefined || (before.repeats && !repeats));
  return isNews ? { repeats, rerunSeed: seed } : { repeats: before?.repeats, rerunSeed: before?.rerunSeed };
}

function isShorter({ operations = Infinity }: TrialLine, than: ExampleTrial): boolean {
  return operations < (than.operations ?? Infinity);
}

function exampleOf(
  { seed, opening, run, operations, workload, rarePlaces, log, faults = [] }: TrialLine,
  sentence: string,
): ExampleTrial {
  return {
    seed,
    sentence,
    ...defined({ opening, run, operations, workload, rarePlaces, log }),
    faults: [...faults],
  };
}
