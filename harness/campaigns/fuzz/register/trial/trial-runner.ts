// Runs trials of the built-in register in warm worker processes. Unlike a test, a trial writes no run directory and no
// reports, which would take longer than the trial itself.

import type { Extent } from '../../../../../checkers/coverage/extent.ts';
import { scriptPath } from '../../../../core/process/script-path.ts';
import { WorkerPool } from '../../../../core/workers/worker-pool.ts';
import type { RunOutcome } from '../../../runner/attempt.ts';
import type { TrialLine } from '../../trial-line.ts';
import type { FindingKind, TrialResult } from './run-trial.ts';
import type { SavedFaults } from './saved-faults.ts';
import type { Scenario } from './scenario.ts';
import type { Trial } from './trial.ts';

export interface TrialTask {
  readonly trial: Trial;
  readonly scenario?: Scenario | undefined;
  readonly faults?: SavedFaults | undefined;
  /** The run may end at its first finding of this kind. */
  readonly endsAt?: FindingKind;
  /** Also writes the run, with its reports, to this new directory. */
  readonly saveAs?: string;
}

export interface TrialSummary extends Pick<TrialResult, 'digest' | 'simulatedMs' | 'events' | 'findings'> {
  /** Absent if its worker crashed. */
  readonly outcome?: RunOutcome;
  /** What the nemesis did, if the trial has a finding. */
  readonly faults?: SavedFaults;
  readonly unusedFaults?: readonly string[];
  readonly extent?: Extent;
  /** Applies if the trial found nothing and is not valid. */
  readonly missingVerdict?: Pick<TrialLine, 'note' | 'cause'>;
  readonly operations?: number;
}

export class TrialRunner implements AsyncDisposable {
  readonly #pool = new WorkerPool<TrialTask, TrialSummary>(scriptPath('bundle/trial-worker.js'));

  /** A trial whose worker crashes, or is stopped by `signal`, is a harness failure. */
  async run(task: TrialTask, signal?: AbortSignal): Promise<TrialSummary> {
    const outcome = await this.#pool.run(task, signal && { signal });
    if ('result' in outcome) return outcome.result;
    const { isOutOfMemory, exit } = outcome.crash;
    const summary = `the trial's process ${isOutOfMemory ? 'ran out of memory' : `crashed with ${exit}`}`;
    return {
      digest: '',
      simulatedMs: 0,
      events: 0,
      findings: [{ kind: 'harness', summary }],
    };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#pool[Symbol.asyncDispose]();
  }
}
