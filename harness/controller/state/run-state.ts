// What a run has recorded so far: its history as it grows, stages, problems and exits.

import { addAbortListener } from 'node:events';
import { actions } from '../../../checkers/actions/steps.ts';
import { errorMessage } from '../../../checkers/error-message.ts';
import { type History, HistoryBuilder } from '../../../checkers/history/history.ts';
import type { Op } from '../../../checkers/history/operation.ts';
import type { RaftFindings } from '../../../checkers/raft/check-raft.ts';
import type { RaftRecording } from '../../../checkers/raft/events.ts';
import type * as api from '../../api/run.ts';
import type { HarnessProblem, StageTiming } from '../../api/run.ts';
import { errorLine } from '../../core/crash-logs/process-log.ts';
import type { Environment, MessageCount } from '../../core/environment.ts';
import { simulatesInProcess, traitsOf } from '../../core/environment-traits.ts';
import { EnvironmentError, FailedStartError, ImpossibleFaultError, UsageError } from '../../core/errors.ts';
import { awaiting } from '../../core/process/exit-guard.ts';
import { maskSecrets, maskTexts } from '../../core/secrets/known-secrets.ts';
import { nanosPerMs } from '../../core/time/clock.ts';
import type { RunTime } from '../../core/time/run-time.ts';
import { adds } from '../../facts/additions.ts';
import type { Assertion } from '../../facts/assertions.ts';
import type { LeaderLine } from '../../facts/leader-claims.ts';
import type { BrokenCheck, RecordedExit, RecordedFacts } from '../../facts/recorded-facts.ts';
import type { StatusLine } from '../../facts/status-lines.ts';
import { saveComposeRecord } from '../../run-directory/compose-record.ts';
import { provenance } from '../../run-directory/provenance.ts';
import type { RunKeeper } from '../../run-directory/run-directory.ts';
import { type JudgedRun, judgedRun } from '../../verdict/check-run.ts';
import { crashesOf } from '../../verdict/live.ts';
import { ClientBugs } from './client-bugs.ts';
import { type FailFast, failFast } from './fail-fast.ts';
import { maskOp } from './mask-op.ts';
import { RunEnd } from './run-end.ts';
import { RunFile } from './run-file.ts';
import { type Interruption, isLostWithJob, isStoppedWithJob } from './stopped-job.ts';
import type { RunObserver, TestPlan } from './test-plan.ts';
import type { UncaughtErrors } from './uncaught-errors.ts';

export interface RunOptions extends api.RunOptions {
  readonly observer?: RunObserver;
  /** Uncaught errors of the run and its reports; see {@link survivingErrors}. */
  readonly uncaught?: UncaughtErrors;
}

/** Creates the run's storage. `onWriteError` is called if the history cannot be written. */
export type KeeperMaker<Keeper extends RunKeeper = RunKeeper> = (
  startedAt: Date,
  onWriteError: (error: EnvironmentError) => void,
) => Keeper;

type Facts = { -readonly [Fact in Exclude<keyof RecordedFacts, 'exits'>]?: RecordedFacts[Fact] };

/** What run.json holds besides the plan and the exits. Each is absent where the system or the environment does not provide it. */
export interface Observations extends Facts {
  messageCounts?: readonly MessageCount[];
  heldAtEnd?: readonly string[];
  assertions?: readonly Assertion[];
  commandWords?: readonly string[];
  raftFindings?: RaftFindings;
}

/** Each has a file of its own. */
export interface Recordings {
  readonly leaderLines?: readonly LeaderLine[];
  readonly statusLines?: readonly StatusLine[] | undefined;
  raftRecording?: RaftRecording | undefined;
}

/** What should have awaited an assertion that fails uncaught; undefined if the run has no assertions of the user's. */
function assertionOwnerIn({ scenario, checker }: TestPlan['summary']): string | undefined {
  if (scenario !== undefined) return 'no step of the scenario';
  return checker?.checker === actions ? 'no action or property' : undefined;
}

export class RunState<Keeper extends RunKeeper = RunKeeper> {
  readonly directory: Keeper;
  readonly problems: HarnessProblem[] = [];
  readonly seen: Observations = {};
  readonly recordings: Recordings = {};
  readonly exits: RecordedExit[] = [];
  readonly observer: RunObserver;
  /** Aborted by the user. */
  readonly signal: AbortSignal;
  readonly end: RunEnd;
  readonly file: RunFile;
  readonly stages: StageTiming[] = [];
  readonly #onEnvironment: (environment: Environment) => void;
  currentStage = 'start';
  lastOpTime: number | undefined;
  /** The first stage that threw. */
  failedStage: string | undefined;
  /** The nodes that tried in vain to reach a host outside the run. */
  blockedNodes: readonly string[] = [];
  readonly #warnings: string[] = [];
  /** When the whole environment was lost, and how many problems came before. */
  #lost: { readonly atMs: number; readonly problems: number } | undefined;
  /** Only if the run's processes may have got the same signal. */
  #interruption: Interruption | undefined;
  readonly #stopListening: Disposable | undefined;
  #isComplete = false;
  readonly #plan: TestPlan;
  readonly #history = new HistoryBuilder();
  readonly failFast: FailFast | undefined;
  readonly #uncaught: UncaughtErrors | undefined;
  readonly #clientBugs = new ClientBugs();
  #now: () => number;

  constructor(plan: TestPlan, options: RunOptions, makeKeeper: KeeperMaker<Keeper>) {
    const { observer = {}, signal = new AbortController().signal, uncaught, onEnvironment } = options;
    const note = (text: string) => observer.note?.(text);
    this.#plan = plan;
    // Virtual time does not pass before the environment is up.
    this.#now = simulatesInProcess(plan.environment) ? () => 0 : () => performance.now();
    this.observer = observer;
    this.signal = signal;
    this.#onEnvironment = onEnvironment ?? (() => {});
    const canLookAgain = adds(plan.summary, 'last-look') && plan.script?.replaces !== 'run';
    this.failFast = plan.failFast === true ? failFast(plan.liveChecker, note, canLookAgain) : undefined;
    this.#uncaught = uncaught;
    if (uncaught !== undefined) uncaught.onNote = note;
    const owner = assertionOwnerIn(plan.summary);
    if (uncaught !== undefined && owner !== undefined)
      uncaught.onFailedAssertion = (text) =>
        this.problem('operations', `an assertion failed, but ${owner} awaited it: ${text}`);
    const others = [this.failFast?.signal, uncaught?.bug].filter((each) => each !== undefined);
    this.end = new RunEnd(signal, others);
    if (!traitsOf(plan.summary.environment).hasVirtualTime && plan.summary.isAttached !== true)
      this.#stopListening = addAbortListener(signal, () => {
        this.#interruption = { atMs: performance.now(), lastOpTime: this.lastOpTime };
      });
    const madeAt = new Date();
    this.directory = makeKeeper(madeAt, (error) => this.abort(error));
    this.file = new RunFile(plan, this.directory, madeAt, (error) => this.abort(error));
  }

  async open(): Promise<void> {
    if (this.directory.path !== undefined) {
      this.observer.folder?.(this.directory.path);
      saveComposeRecord(this.directory.path, this.#plan.system.compose);
      // A new commit must not change a simulated run.
      if (this.#plan.environment.simulatesController !== true) this.file.addVersions(await provenance());
    }
    this.#save();
  }

  /** Records an op in memory for the checker and on disk in case of a crash, and notifies observers. */
  record(given: Op): void {
    const op = maskOp(given, this.#plan.summary.checker?.checker === actions);
    this.#history.append(op);
    const userError = op.error && this.#clientBugs.add(op.error);
    if (userError !== undefined) this.observer.note?.(userError);
    this.lastOpTime = op.time;
    this.directory.record?.(op);
    this.observer.op?.(op);
    this.failFast?.watch(op);
  }

  history(): History {
    return this.#history.build();
  }

  /** From now on, stages are timed by the environment's virtual time, if it has one. */
  adopt(environment: Environment, time: RunTime): void {
    this.#onEnvironment(environment);
    this.addVersions(environment.versions ?? {});
    if (simulatesInProcess(this.#plan.environment)) this.#now = () => time.now() / nanosPerMs;
  }

  addBrokenCheck(broken: BrokenCheck): void {
    this.seen.brokenChecks = [...(this.seen.brokenChecks ?? []), broken];
  }

  /** Saves what has been recorded, for a run that a violation keeps from ending. */
  saveUnfinished(broken: BrokenCheck): void {
    this.addBrokenCheck(broken);
    this.directory.closeHistory();
    this.#save();
  }

  addVersions(more: Readonly<Record<string, string>>): void {
    this.file.addVersions(more);
    this.#save();
  }

  async stage<T>(name: string, work: () => Promise<T>): Promise<T> {
    this.currentStage = name;
    this.observer.stage?.(name);
    const begun = this.#now();
    using _ = awaiting(`the stage "${name}"`);
    try {
      return await work();
    } catch (error) {
      this.failedStage ??= name;
      throw error;
    } finally {
      this.stages.push({ stage: name, ms: Math.round(this.#now() - begun) });
    }
  }

  problem(stage: string, error: unknown): void {
    const { node, log = [] } = error instanceof EnvironmentError ? error : {};
    const message = maskSecrets(errorMessage(error));
    this.problems.push({
      stage,
      message,
      ...(node === undefined ? {} : { node }),
      ...(log.length === 0 ? {} : { log: maskTexts(log) }),
      ...(error instanceof ImpossibleFaultError && { impossibleFault: error.fault }),
      ...(error instanceof FailedStartError && { isFailedStart: true }),
      ...(error instanceof UsageError && { isUsageError: true }),
    });
    // A failed start ends the run, and its verdict quotes the message.
    if (stage !== 'system up' && stage !== 'environment up') this.observer.note?.(`${stage}: ${message}`);
  }

  /** Records the error that has ended the run. Throws it instead if it is the user's. */
  fail(error: unknown): void {
    // Some errors in a plan surface only when the interpreter asks it for operations, which reports them as a cause.
    for (const each of [error, error instanceof Error ? error.cause : undefined])
      if (each instanceof UsageError) throw each;
    const stage = error instanceof ImpossibleFaultError ? 'faults' : (this.failedStage ?? this.currentStage);
    // Being interrupted during startup does not count as a failure to start.
    const isStarting = this.failedStage === 'environment up' || this.failedStage === 'system up';
    if (!(this.end.isCutOff || this.end.isForCrash) || !isStarting) this.problem(stage, error);
  }

  /** Ends operations because of a failure of the environment; the recorded part is checked. */
  endFor(error: EnvironmentError): void {
    if (this.end.isForEnvironment) return;
    this.problem('environment', error);
    this.end.forEnvironment();
  }

  /** Ends the run because its whole environment is gone, which may be why processes exited. */
  abort(error: EnvironmentError): void {
    if (this.end.isForEnvironment) return;
    const { crashes } = this;
    this.#lost = { atMs: performance.now(), problems: this.problems.length };
    this.endFor(error);
    for (const { node, lastWords } of crashes) {
      if (node === error.node) continue;
      const message = `${node} crashed: ${errorLine(lastWords)}`;
      this.problems.push({ stage: 'environment', node, message });
    }
  }

  /** It has no exits if the environment was lost. Those are listed as problems. */
  get facts(): RecordedFacts & Observations {
    const exits = this.#lost === undefined ? this.exits.filter((exit) => !this.#isStoppedWithJob(exit)) : [];
    return { ...maskTexts(this.seen), exits };
  }

  #isStoppedWithJob(exit: RecordedExit): boolean {
    return this.#interruption !== undefined && isStoppedWithJob(exit, this.#interruption);
  }

  /** What the interrupting signal did to the nodes and the environment is a note, and no failure. */
  #noteEffectsOfSignal(): void {
    this.#stopListening?.[Symbol.dispose]();
    const stopped = this.exits
      .filter((exit) => this.#isStoppedWithJob(exit))
      .map(({ node }) => `${node} exited`);
    const [lost, interruption] = [this.#lost, this.#interruption];
    const effects =
      lost && interruption && isLostWithJob(lost.atMs, interruption)
        ? this.problems.splice(lost.problems)
        : [];
    for (const text of new Set([...stopped, ...effects.map(({ message }) => message)]))
      this.#warnings.push(`when the run was interrupted, ${text}`);
  }

  judgedSoFar(): JudgedRun {
    return judgedRun(this.#plan.summary, this.history(), this.facts, !this.#isComplete);
  }

  /** The exits that nothing excuses. */
  get crashes(): readonly RecordedExit[] {
    return this.facts.exits.length === 0 ? [] : crashesOf(this.judgedSoFar());
  }

  /** Shows a warning now, and saves it for the report. */
  warn(text: string): void {
    this.#warnings.push(text);
    this.observer.note?.(text);
  }

  /** With --fail-fast, ends operations because of a violation that the history does not show. */
  endForViolation(sentence: string): void {
    if (!this.end.signal.aborted) this.failFast?.stop(sentence);
  }

  /** Call it once, when nothing more is recorded. Returns the notes that the run has gathered. */
  close(isComplete: boolean): readonly string[] {
    this.#noteEffectsOfSignal();
    this.#isComplete = isComplete;
    return [...this.#warnings, ...this.#clientBugs.notes(), ...(this.#uncaught?.notes() ?? [])];
  }

  #save(): void {
    this.file.write({ ...this.facts, completed: false });
  }
}
