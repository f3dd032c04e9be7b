// Runs the trials of one campaign of a store, and applies what it learns from each to the later ones.

import { isDeepStrictEqual } from 'node:util';
import { type UncheckedItem, unchecked } from '../../../../checkers/unchecked-item.ts';
import { defined } from '../../../core/defined.ts';
import type { System } from '../../../core/system.ts';
import { flagsFromConfig } from '../../../plan/settings/config-flags.ts';
import { isWrongResult } from '../../runner/attempt.ts';
import { acceptedNames, isAbout, today } from '../../runner/expected-violations.ts';
import type { ExpectedViolation } from '../../runner/policy.ts';
import type { FuzzPlan } from '../fuzz-plan.ts';
import type { PlannedTrial, TrialControl, TrialResult } from '../fuzz-target.ts';
import type { TrialLine } from '../trial-line.ts';
import type { OpeningSearch } from './opening/aims.ts';
import { isDiskless, type Measured } from './remembered-probe.ts';
import { replanTest, type StoreTest } from './replan-test.ts';
import { aimedAtStorage } from './role-targets.ts';
import { faultOf, type SearchOptions, type TrialConfig } from './search-space.ts';
import { pointlessWithoutDisk } from './searched-faults.ts';
import { runStoreTrial, type StoreTrial, type TrialExecutor } from './store-trial.ts';
import { withNamedTargets } from './trial-coverage.ts';
import { UnreadableTrials } from './unreadable-store.ts';

interface Setup {
  /** The system's name. */
  readonly system: string;
  readonly options: SearchOptions;
  readonly plan: FuzzPlan;
  readonly expected: readonly ExpectedViolation[];
  readonly executor: TrialExecutor;
}

export class StoreTrials {
  search: OpeningSearch;
  readonly omissions: UncheckedItem[] = [];
  readonly unreadable = new UnreadableTrials();
  readonly #setup: Setup;
  /** The signatures of the crashes, invariants and assertions that an open-ended campaign has found. */
  readonly #found = new Set<string>();
  /** The faults that were dropped because the environment cannot inject them. */
  readonly #impossible = new Set<string>();
  #hasServed = false;

  constructor(search: OpeningSearch, setup: Setup) {
    this.search = search;
    this.#setup = setup;
  }

  learn({ diskCalls, ...figures }: Partial<Measured>, { roles = [] }: System): void {
    const { search } = this;
    this.#hasServed ||= figures.timing !== undefined;
    const targeted = search.targeted && aimedAtStorage(search.targeted, roles, diskCalls ?? {});
    const isDefault = this.#setup.options.nemesis === undefined;
    const skipped = isDefault && isDiskless(defined({ diskCalls })) ? pointlessWithoutDisk(search) : [];
    const why = 'no node wrote to its disk when the store was measured; --nemesis can name them';
    for (const name of skipped) this.omissions.push(unchecked({ level: 'detail', kind: 'fault', name, why }));
    const faults = search.faults.filter((fault) => !skipped.includes(fault));
    this.search = { ...search, ...figures, faults, ...defined({ targeted }) };
  }

  planned(test: StoreTest): PlannedTrial {
    const { config, parts, lengthMs = config.timeLimitMs } = test;
    return {
      seed: config.seed,
      features: featuresOf(config),
      faults: (config.nemesis ?? []).flatMap((entry) => [entry, faultOf(entry)]),
      ...defined({ opening: parts, lengthMs }),
      isNeeded: () => this.#possibleTest(test) !== undefined,
      run: (control) => this.#runPossible(this.#possibleTest(test) ?? test, control),
    };
  }

  /** The test itself, unless it has a fault that was dropped. */
  #possibleTest(test: StoreTest): StoreTest | undefined {
    const isPossible = (test.config.nemesis ?? []).every((entry) => !this.#impossible.has(faultOf(entry)));
    return isPossible ? test : replanTest(this.search, test, this.#setup.plan.shard);
  }

  async #runPossible(test: StoreTest, control: TrialControl): Promise<StoreTrial> {
    const trial = await this.run(test, control);
    if (
      trial.problem?.impossibleFault === undefined ||
      trial.hasNewViolation === true ||
      control.signal.aborted
    )
      return trial;
    const next = this.#possibleTest(test);
    if (next === undefined || isDeepStrictEqual(next.config, test.config)) return trial;
    await trial[Symbol.asyncDispose]();
    return this.#runPossible(next, control);
  }

  async run({ config, parts }: StoreTest, control: TrialControl): Promise<StoreTrial> {
    const { system, expected, options, plan } = this.#setup;
    const namedLine = (line: TrialLine): TrialLine => ({
      ...withNamedTargets(line, options.nemesis ?? []),
      ...defined({ opening: parts }),
    });
    const onChecked = (line: TrialLine): void => {
      if (!this.#mayBeFailedStart(line)) control.observer?.onChecked(namedLine(line));
    };
    const informed = continuingAfterKnown(config, system, expected, this.#found);
    const trial = await this.#execute(informed, {
      ...control,
      observer: control.observer && { ...control.observer, onChecked },
    });
    if (trial.isDeferred === true) return { ...trial, line: namedLine(trial.line) };
    this.unreadable.add(trial.line, trial.isUnreadable === true);
    // A fixed range of seeds draws the same trials whatever it finds.
    const lines = [trial, ...(trial.reruns ?? [])].map(({ line }) => line);
    const violations = plan.lastSeed === Infinity ? lines.flatMap((line) => line.violations ?? []) : [];
    for (const violation of violations) if (!isWrongResult(violation)) this.#found.add(violation.signature);
    const named = <Result extends TrialResult>(result: Result): Result => ({
      ...result,
      line: namedLine(result.line),
    });
    return this.#withoutImpossibleFault({ ...named(trial), reruns: (trial.reruns ?? []).map(named) });
  }

  /**
   * A store that has not served in any run has failed to start, which a run reports unless it stops on crashes. If it does start in
   * that run, its crash was a violation after all.
   */
  async #execute(config: TrialConfig, control: TrialControl): Promise<StoreTrial> {
    const { executor, plan } = this.#setup;
    const trial = await runStoreTrial(config, executor, plan.corpus, control);
    this.#hasServed ||= hasStarted(trial);
    if (!this.#mayBeFailedStart(trial.line) || control.signal.aborted) return trial;
    const again = await runStoreTrial({ ...config, stopOnCrash: false }, executor, plan.corpus, {
      ...control,
      deadline: undefined,
    });
    if (!hasStarted(again)) {
      await trial[Symbol.asyncDispose]();
      return again;
    }
    return {
      ...trial,
      reruns: [...(trial.reruns ?? []), again, ...(again.reruns ?? [])],
      async [Symbol.asyncDispose]() {
        await Promise.all([trial[Symbol.asyncDispose](), again[Symbol.asyncDispose]()]);
      },
    };
  }

  #mayBeFailedStart({ crashedAtStartup = false }: TrialLine): boolean {
    return crashedAtStartup && !this.#hasServed;
  }

  /** Some faults turn out to be impossible only once the environment is up. Unless the user named them, they are dropped. */
  #withoutImpossibleFault(trial: StoreTrial): StoreTrial {
    const { search } = this;
    const { impossibleFault: fault, message: note = '' } = trial.problem ?? {};
    if (
      fault === undefined ||
      this.#setup.options.nemesis?.map(faultOf).includes(fault) ||
      !trial.line.faults?.includes(fault)
    )
      return trial;
    if (!this.#impossible.has(fault))
      this.omissions.push(
        unchecked({ level: 'warning', kind: 'fault', name: fault, why: note, isOfMachine: true }),
      );
    this.#impossible.add(fault);
    const isOther = (name: string): boolean => name !== fault;
    this.search = {
      ...search,
      faults: search.faults.filter(isOther),
      ...defined({ undrawnFaults: search.undrawnFaults?.filter(isOther) }),
    };
    const { finding: _, checklist: _checklist, workload: _workload, ...line } = trial.line;
    return { ...trial, line: { ...line, isUnknown: true, note } };
  }
}

function hasStarted({ line: { crashedAtStartup = false, finding } }: StoreTrial): boolean {
  return !crashedAtStartup && finding?.kind !== 'harness';
}

/** A trial must not stop at a known violation, or it would hide those after it. */
function continuingAfterKnown(
  test: TrialConfig,
  system: string,
  expected: readonly ExpectedViolation[],
  found: ReadonlySet<string>,
): TrialConfig {
  const { workload, environment = 'sim', nemesis = [], settings = '' } = test;
  const known = expected.filter((entry) =>
    isAbout(entry, {
      system,
      environment,
      workload,
      faults: nemesis.map(faultOf),
      settings: settings.split(','),
    }),
  );
  const continueAfter = [...new Set([...acceptedNames(known, today()), ...found])];
  return continueAfter.length === 0 ? test : { ...test, continueAfter };
}

function featuresOf(config: TrialConfig): readonly string[] {
  const flags = { workload: config.workload, ...flagsFromConfig(config) };
  return Object.entries(flags).map(([flag, value]) => `${flag}=${value}`);
}
