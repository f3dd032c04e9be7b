// Keeps a running campaign's directory and the corpus up to date, so that nothing is lost if the campaign is killed.

import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { UncheckedItem } from '../../../checkers/unchecked-item.ts';
import { defined } from '../../core/defined.ts';
import { type Campaign, campaignFormat, concludeCampaign } from './campaign.ts';
import { runNamer, trialsFile, writeCampaign } from './campaign-directory.ts';
import { type FunctionCoverage, mergeCoverage } from './coverage/function-coverage.ts';
import type { FuzzTarget, TrialResult } from './fuzz-target.ts';
import { Tally } from './tally.ts';
import {
  type CampaignPlan,
  newViolationsOf,
  type TrialLine,
  type TrialViolation,
  violationsOf,
} from './trial-line.ts';
import { trialName } from './trial-name.ts';

const writeIntervalMs = 5_000;
/** Beyond this many trials of one signature, the corpus gets only those with a new fault, workload or setting. */
const maxSavedTrials = 5;

export class CampaignRecorder implements Disposable {
  timing: Campaign['timing'];
  missedOpening: Campaign['missedOpening'];
  usageError: string | undefined;
  /** In addition to the target's omissions. */
  readonly omissions: UncheckedItem[] = [];
  readonly #directory: string;
  readonly #plan: CampaignPlan;
  readonly #target: Pick<FuzzTarget, 'notes' | 'omissions'>;
  readonly #startedAt = new Date().toISOString();
  readonly #begunMs = performance.now();
  readonly #tally = new Tally();
  readonly #nameRun = runNamer();
  readonly #notes: string[] = [];
  readonly #runs = new Set<string>();
  /** By signature: what the corpus has of it. */
  readonly #saved = new Map<string, { trials: number; readonly causes: Set<string> }>();
  #functions: FunctionCoverage = [];
  /** By signature: the trial that showed it first, until one that has it is recorded. */
  readonly #unrecorded = new Map<string, TrialLine>();
  #nextWrite: NodeJS.Timeout | undefined;
  #isFirst = true;

  constructor(directory: string, plan: CampaignPlan, target: Pick<FuzzTarget, 'notes' | 'omissions'>) {
    this.#directory = directory;
    this.#plan = plan;
    this.#target = target;
    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, trialsFile), '');
    this.writeSoFar();
  }

  /**
   * Counts a new finding at once. Its trial is recorded only after the trials before it, and after its run has been saved.
   * The line's accepted violations must be marked.
   */
  notice(line: TrialLine): void {
    const unseen = newViolationsOf(line).filter(
      ({ signature }) => !this.#tally.hasNewFinding(signature) && !this.#unrecorded.has(signature),
    );
    for (const { signature } of unseen) this.#unrecorded.set(signature, line);
    if (unseen.length > 0) this.writeSoFar();
  }

  /** Resolves to the trial's final line, and the violations that no earlier trial had. */
  async record(
    trial: TrialResult,
    ran: TrialLine,
    isFromCorpus: boolean,
  ): Promise<{ readonly line: TrialLine; readonly fresh: readonly TrialViolation[] }> {
    const atMs = this.#elapsedMs;
    const kept = this.#belongsInCorpus(ran) && !isFromCorpus ? await trial.addToCorpus?.() : undefined;
    const run = trial.saveRun && this.#tally.isExample(ran) ? this.#nameRun(ran.seed) : undefined;
    if (run !== undefined) {
      await trial.saveRun?.(join(this.#directory, run));
      this.#runs.add(run);
    }
    const line = {
      ...ran,
      atMs,
      ...defined({ kept, run, campaign: this.#isFirst ? this.#plan : undefined }),
    };
    this.#isFirst = false;
    this.#functions = mergeCoverage([...this.#functions, ...(trial.functions ?? [])]);
    const fresh = this.#tally.add(line);
    for (const { signature } of newViolationsOf(line)) this.#unrecorded.delete(signature);
    appendFileSync(join(this.#directory, trialsFile), `${JSON.stringify(line)}\n`);
    if (run !== undefined || fresh.length > 0) {
      this.writeSoFar();
      await this.#removeReplacedRuns();
    } else this.#nextWrite ??= setTimeout(() => this.#writeLate(), writeIntervalMs).unref();
    return { line, fresh };
  }

  /** Saves and names the run of a trial that does not count. */
  async keepInterrupted({ line, saveRun, stalledMs }: TrialResult): Promise<void> {
    if (saveRun === undefined) return;
    const directory = join(this.#directory, this.#nameRun(line.seed));
    await saveRun(directory);
    const stall =
      stalledMs === undefined
        ? ''
        : ` when the store had acknowledged no write for ${Math.floor(stalledMs / 1_000)} s, which a lower --recovery-timeout may make a violation`;
    this.#notes.push(`${trialName(line)} was interrupted${stall}; its run is in ${directory}`);
  }

  /** The result of the recorded trials. */
  result(ended?: Campaign['ended']): Campaign {
    return this.#resultOf(this.#tally, ended);
  }

  /** For a campaign that is still running, or that ends without recording its last trials. */
  writeSoFar(ended?: 'interrupted'): void {
    this.#write(this.#resultOf(this.#tally.with(new Set(this.#unrecorded.values())), ended));
  }

  writeEnded(ended: Campaign['ended']): Campaign {
    const campaign = this.result(ended);
    this.#write(campaign);
    return campaign;
  }

  [Symbol.dispose](): void {
    clearTimeout(this.#nextWrite);
  }

  #resultOf(tally: Tally, ended: Campaign['ended']): Campaign {
    return concludeCampaign({
      format: campaignFormat,
      startedAt: this.#startedAt,
      plan: this.#plan,
      ...defined({
        ended,
        timing: this.timing,
        missedOpening: this.missedOpening,
        usageError: this.usageError,
      }),
      missing: [],
      notes: [...this.#target.notes, ...this.#notes],
      omissions: [...(this.#target.omissions ?? []), ...this.omissions],
      elapsedMs: this.#elapsedMs,
      ...tally.totals(this.#plan.space),
      ...(this.#functions.length > 0 && { functions: this.#functions }),
    });
  }

  #write(campaign: Campaign): void {
    clearTimeout(this.#nextWrite);
    this.#nextWrite = undefined;
    writeCampaign(this.#directory, campaign);
  }

  #writeLate(): void {
    try {
      this.writeSoFar();
    } catch {
      // A timer has no caller. If the cause lasts, as a full disk does, the campaign's last write reports it.
    }
  }

  get #elapsedMs(): number {
    return Math.round(performance.now() - this.#begunMs);
  }

  /** Trials from the corpus count too, so that an unfixed bug does not make it grow with every campaign. */
  #belongsInCorpus(line: TrialLine): boolean {
    const causes = [line.workload ?? '', ...(line.faults ?? []), ...(line.settings ?? [])];
    const wanted = violationsOf(line).filter(({ signature, accepted }) => {
      const saved = this.#saved.get(signature) ?? { trials: 0, causes: new Set<string>() };
      this.#saved.set(signature, saved);
      const isWanted =
        accepted === undefined
          ? saved.trials < maxSavedTrials || causes.some((cause) => !saved.causes.has(cause))
          : saved.trials === 0;
      saved.trials++;
      for (const cause of causes) saved.causes.add(cause);
      return isWanted;
    });
    return wanted.length > 0;
  }

  async #removeReplacedRuns(): Promise<void> {
    const used = this.#tally.keptRuns();
    for (const run of [...this.#runs].filter((each) => !used.has(each))) {
      this.#runs.delete(run);
      await rm(join(this.#directory, run), { recursive: true, force: true });
    }
  }
}
