// Counts the findings of a campaign, and measures how fast its trials run.

import { shellWords } from '../../core/process/shell-words.ts';
import { exitCodes } from '../../run/exit-codes.ts';
import { trialFaults } from './trial/draw-faults.ts';
import type { FindingKind } from './trial/run-trial.ts';

/** Report of one trial: a line of `faultline fuzz --json`. */
export interface TrialLine {
  readonly seed: number;
  readonly digest: string;
  readonly simulatedMs: number;
  readonly events: number;
  /** The trial found nothing, and did not meet its coverage checks. */
  readonly isUnknown: boolean;
  readonly finding?: { readonly kind: FindingKind; readonly summary: string };
  /** Where the trial was kept. */
  readonly kept?: string;
  /** Names of the faults that the trial had. */
  readonly faults?: readonly string[];
  /** Only for trials of a store. */
  readonly workload?: string;
  /** By message, whether the trial covered a `sometimes` or `reachable` assertion of the store. */
  readonly coverage?: Readonly<Record<string, boolean>>;
  /** Why the trial was stopped early. */
  readonly note?: string;
}

/** Longest list of missing faults by name. */
const maxNamed = 10;

export class Tally {
  trials = 0;
  unknown = 0;
  events = 0;
  simulatedMs = 0;
  readonly found = new Map<FindingKind, number>();
  /** Names of the faults that some trial had. */
  readonly faults = new Set<string>();
  /** The file of the first trial that was kept. */
  firstKept: string | undefined;

  add({ simulatedMs, events, isUnknown, finding, kept, faults = [] }: TrialLine): void {
    this.trials += 1;
    this.events += events;
    this.simulatedMs += simulatedMs;
    if (isUnknown) this.unknown += 1;
    for (const fault of faults) this.faults.add(fault);
    this.firstKept ??= kept;
    if (finding !== undefined) this.found.set(finding.kind, (this.found.get(finding.kind) ?? 0) + 1);
  }

  get findings(): number {
    return [...this.found.values()].reduce((sum, n) => sum + n, 0);
  }

  /** Progress in one line; `wallMs` counts from the start of the first trial. */
  line(wallMs: number): string {
    const seconds = Math.max(wallMs, 1) / 1000;
    return [
      `${this.trials} ${this.trials === 1 ? 'trial' : 'trials'} in ${seconds.toFixed(1)} s`,
      this.trials < seconds
        ? `${((60 * this.trials) / seconds).toFixed(1)} seeds/min`
        : `${(this.trials / seconds).toFixed(1)} seeds/s`,
      `${(this.simulatedMs / Math.max(wallMs, 1)).toFixed(1)} simulated hours per hour`,
      ...this.results,
    ].join('; ');
  }

  get results(): readonly string[] {
    const found = [...this.found].map(([kind, n]) => `${n} ${kind}`).join(', ');
    return [
      found === ''
        ? this.trials > 0 && this.unknown === this.trials
          ? 'inconclusive'
          : 'nothing found'
        : `found: ${found}`,
      ...(this.unknown === 0 ? [] : [`${this.unknown} reached no verdict`]),
    ];
  }

  /** Printed at the end of a campaign: faults that no trial had, and the command that shrinks the first finding. */
  get advice(): readonly string[] {
    const missing = this.trials === 0 ? [] : trialFaults.filter((fault) => !this.faults.has(fault));
    const which =
      missing.length > maxNamed ? `${missing.length} of ${trialFaults.length}` : missing.join(', ');
    return [
      ...(missing.length === 0
        ? []
        : [`faults not exercised by any trial: ${which}; run more trials to cover them`]),
      ...(this.firstKept === undefined
        ? []
        : [`to reduce the finding to a few steps: ${shellWords(['faultline', 'shrink', this.firstKept])}`]),
    ];
  }
}

/** `description` says what the trial found. */
export function findingLine({ seed, kept }: TrialLine, description: string): string {
  return `seed ${seed}: ${description}${kept === undefined ? '' : `; saved as ${kept}`}`;
}

/** A violation outranks a harness failure. If no trial reached a verdict, the result is unknown. */
export function fuzzExitCode({ found, trials, unknown, findings }: Tally, isInterrupted: boolean): number {
  const harnessFailures = found.get('harness') ?? 0;
  if (findings > harnessFailures) return exitCodes.violation;
  if (harnessFailures > 0) return exitCodes.harnessFailure;
  if (isInterrupted) return exitCodes.interrupted;
  return unknown === trials ? exitCodes.unknown : exitCodes.valid;
}
