// Shrinks a trial to a small scenario with a finding of the same kind. It removes items from an explicit list of calls,
// because a seed cannot be shrunk.

import type { History } from '../../../../../checkers/history/history.ts';
import { UsageError } from '../../../../core/errors.ts';
import { nanosPerMs } from '../../../../core/time/clock.ts';
import { ddmin } from '../../../runner/ddmin.ts';
import type { SavedTrial } from '../../corpus.ts';
import type { ExplicitCall, ExplicitTrial } from '../trial/explicit-trial.ts';
import { type Finding, runTrial } from '../trial/run-trial.ts';
import type { Trial } from '../trial/trial.ts';
import { recordedCalls } from './recorded-calls.ts';
import { attempt, operationsOfFinding, type ShrinkCandidate, sameKind } from './shrink-attempt.ts';

export interface Shrunk {
  readonly trial: Trial;
  readonly scenario: ExplicitTrial;
  readonly finding: Finding;
  /** A rule of Raft that the run breaks as well, if the finding is of another kind. */
  readonly rule?: Finding;
  /** Digest of the complete run. */
  readonly digest: string;
  /** Descriptions of the triggered faults that acted before the finding. */
  readonly happened: readonly string[];
}

export interface ShrinkOptions {
  /** True when the time budget is used up. The best scenario so far is then the result. */
  readonly isOver: () => boolean;
  /** Called after each successful step, with the triggered faults that acted in addition to the scenario's own. */
  readonly onBetter?: (what: string, scenario: ExplicitTrial, happened: readonly string[]) => void;
}

interface Candidate {
  readonly trial: Trial;
  readonly scenario: ExplicitTrial;
}

/** Seeds to try for the initial scenario: the finding can also depend on random choices of the world. */
const firstTries = 12;
/** The number of seeds to try after a large step. */
const seedsOfJump = 6;
/** With at most this many parts, each step is a large one. */
const few = 12;

/** The finding appeared again, but only with the whole trial. */
export class NothingSmallerError extends UsageError {
  override name = 'NothingSmallerError';
}

/** Throws UsageError if the finding does not appear again, or appears only with the whole trial. */
export async function shrinkTrial(kept: SavedTrial, options: ShrinkOptions): Promise<Shrunk> {
  const { trial, scenario, finding } = kept;
  const first = await attempt(trial, finding, scenario, scenario === undefined ? kept.faults : undefined);
  if (first === undefined) {
    throw new UsageError(
      `the ${finding.kind} does not reproduce with this version (it was saved by version ${kept.version})`,
    );
  }
  const starts = scenario === undefined ? initialScenarios(trial, first) : [{ trial, scenario }];
  for (const start of starts) {
    if (options.isOver()) break;
    const found = await attempt(start.trial, finding, start.scenario);
    if (found === undefined) continue;
    return new Shrinking({ ...start, attempt: found }, finding, options).run(
      recoveryMsOf(first.result.run.history),
    );
  }
  const when = options.isOver() ? ' within --time-budget' : '';
  throw new NothingSmallerError(`no smaller scenario with this ${finding.kind} was found${when}`);
}

/** Milliseconds from the first operation to the recovery phase; infinite if the run had none. */
function recoveryMsOf(history: History): number {
  for (const { f, value, time } of history)
    if (f === 'phase' && value === 'recovery') return time / nanosPerMs;
  return Infinity;
}

const isFault = ({ thread }: ExplicitCall): boolean => thread === 'nemesis';
const byTime = (calls: readonly ExplicitCall[]): readonly ExplicitCall[] =>
  calls.toSorted((a, b) => a.atMs - b.atMs);

/**
 * Candidates for the initial scenario, which end shortly after the finding. Where triggered faults acted, the same actions
 * are first tried as plain steps of the nemesis. Each is tried with only the keys of the finding, since other keys seldom
 * matter, and then with all calls.
 */
function* initialScenarios(trial: Trial, found: ShrinkCandidate): Generator<Candidate> {
  const { concurrency, seed, world } = trial;
  const { finding, result, triggered, until } = found;
  const { history, plan } = result.run;
  const all = recordedCalls(history, { concurrency, keepsWaits: finding.kind === 'liveness' });
  const { events = [], core, ...plain } = trial;
  // They contain all cuts, including the nemesis's.
  const withSteps = [...all.filter(({ f }) => !f.endsWith('-partition')), ...triggered];
  const starts = [
    ...(events.length > 0 || core !== undefined ? [{ trial: plain, calls: byTime(withSteps) }] : []),
    { trial, calls: all },
  ];
  const keys = new Set([...operationsOfFinding(found)].map((index) => history.key(index)));
  for (let i = 0; i < firstTries; i++) {
    for (const { trial: own, calls } of starts) {
      const scenario = { nodes: plan.nodes, concurrency, seed: seed + i, world, ...until };
      const ofKeys = calls.filter((call) => isFault(call) || keys.has(call.key));
      if (keys.size > 0) yield { trial: own, scenario: { ...scenario, calls: ofKeys } };
      yield { trial: own, scenario: { ...scenario, calls } };
    }
  }
}

class Shrinking {
  readonly #wanted: Finding;
  readonly #options: ShrinkOptions;
  #best: Candidate & { readonly attempt: ShrinkCandidate };
  /** Scenarios that were tried, so that none is run twice. */
  readonly #tried = new Set<string>();

  constructor(
    best: Candidate & { readonly attempt: ShrinkCandidate },
    wanted: Finding,
    options: ShrinkOptions,
  ) {
    this.#best = best;
    this.#wanted = wanted;
    this.#options = options;
    options.onBetter?.('recorded calls', best.scenario, best.attempt.happened);
  }

  /** Liveness findings need the steps from `recoveryMs` on, which heal the cluster. */
  async run(recoveryMs: number): Promise<Shrunk> {
    const fixedFromMs = this.#wanted.kind === 'liveness' ? recoveryMs : Infinity;
    for (let before = Infinity; this.#size < before;) {
      before = this.#size;
      const { until } = this.#best.attempt;
      if ((until.untilMs ?? Infinity) < (this.#best.scenario.untilMs ?? 0))
        await this.#with('a shorter run', until);
      await this.#with('a reliable network', { world: 'calm' });
      // Without random delays, the scenario does not depend on the seed.
      await this.#with('fixed delays', { decisions: {} });
      await this.#named();
      await this.#without('fewer faults', (call) =>
        isFault(call) && call.atMs < fixedFromMs ? call : undefined,
      );
      await this.#fewerEvents();
      await this.#without('fewer keys', (call) => (isFault(call) ? undefined : call.key));
      await this.#without('fewer clients', (call) => (isFault(call) ? undefined : call.thread));
      await this.#without('fewer operations', (call) => (isFault(call) ? undefined : call));
    }
    return this.#whole();
  }

  /** Number of calls, and of triggered faults. */
  get #size(): number {
    const { trial, scenario } = this.#best;
    return scenario.calls.length + (trial.events?.length ?? 0);
  }

  /** Tries a change of the best scenario, with several seeds if asked, and keeps it if it has the finding. */
  async #with(
    what: string,
    changes: Partial<ExplicitTrial>,
    seeds = 1,
    trial = this.#best.trial,
  ): Promise<boolean> {
    const scenario = { ...this.#best.scenario, ...changes };
    for (let i = 0; i < seeds && !this.#options.isOver(); i++) {
      const next = { trial, scenario: { ...scenario, seed: scenario.seed + i } };
      const name = JSON.stringify(next);
      if (this.#tried.has(name)) continue;
      this.#tried.add(name);
      const found = await attempt(trial, this.#wanted, next.scenario);
      if (found === undefined) continue;
      this.#best = { ...next, attempt: found };
      this.#options.onBetter?.(what, next.scenario, found.happened);
      return true;
    }
    return false;
  }

  /** Shrinks the calls to the operations that the finding names, and the faults before it. */
  async #named(): Promise<void> {
    const { scenario, attempt: found } = this.#best;
    const { history } = found.result.run;
    const only = operationsOfFinding(found);
    if (only.size === 0) return;
    const endMs = history.time(history.length - 1) / nanosPerMs;
    const faults = scenario.calls.filter((call) => isFault(call) && call.atMs <= endMs);
    const recorded = recordedCalls(history, { concurrency: scenario.concurrency, only });
    const calls = byTime([...faults, ...recorded.filter((call) => !isFault(call))]);
    if (calls.length < scenario.calls.length)
      await this.#with("only the finding's operations", { calls }, seedsOfJump);
  }

  /** Removes parts by delta debugging. Calls that belong to no part stay. */
  async #without(what: string, partOf: (call: ExplicitCall) => unknown): Promise<void> {
    const { calls } = this.#best.scenario;
    const parts = [...new Set(calls.map(partOf))].filter((part) => part !== undefined);
    await ddmin(parts, (rest) => {
      const left = new Set([undefined, ...rest]);
      const isLarge = rest.length * 2 <= parts.length || parts.length <= few;
      return this.#with(
        what,
        { calls: calls.filter((call) => left.has(partOf(call))) },
        isLarge ? seedsOfJump : 1,
      );
    });
  }

  async #fewerEvents(): Promise<void> {
    const { trial } = this.#best;
    await ddmin(trial.events ?? [], (events) =>
      this.#with('fewer triggered faults', {}, seedsOfJump, { ...trial, events }),
    );
  }

  /** Runs the best scenario to its end: the finding is then worded for the complete run, and the digest matches a replay. */
  async #whole(): Promise<Shrunk> {
    const { trial, scenario, attempt: found } = this.#best;
    const result = await runTrial(trial, { scenario });
    const rule = result.findings.find(({ kind }) => kind === 'invariant');
    return {
      ...(rule !== undefined && this.#wanted.kind !== 'invariant' && { rule }),
      trial,
      scenario,
      finding: sameKind(result, this.#wanted) ?? found.finding,
      digest: result.digest,
      happened: found.happened,
    };
  }
}
