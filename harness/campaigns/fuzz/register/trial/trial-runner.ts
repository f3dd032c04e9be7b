// Runs trials of the built-in register in warm worker processes. Unlike a test, a trial writes no run directory and no
// reports, which would take longer than the trial itself.

import type { Extent } from '../../../../../checkers/coverage/extent.ts';
import { liveness } from '../../../../../checkers/faults/liveness.ts';
import { registerNodeCalls, stoppedSimulation } from '../../../../core/crash-logs/register-node-place.ts';
import { scriptPath } from '../../../../core/process/script-path.ts';
import { WorkerPool } from '../../../../core/workers/worker-pool.ts';
import type { RunOutcome } from '../../../runner/attempt.ts';
import type { TrialLine } from '../../trial-line.ts';
import type { ExplicitTrial } from './explicit-trial.ts';
import type { FindingKind, TrialResult } from './run-trial.ts';
import type { SavedFaults } from './saved-faults.ts';
import type { Trial } from './trial.ts';

export interface TrialTask {
  readonly trial: Trial;
  readonly scenario?: ExplicitTrial | undefined;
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

const withoutRun = { digest: '', simulatedMs: 0, events: 0 } as const;

function stoppedByNode(place: string): TrialSummary {
  const sentence = `${stoppedSimulation} at ${place}, by an endless loop or an uncaught error`;
  const violations = [{ shape: liveness, signature: stoppedSimulation, sentence }];
  return {
    ...withoutRun,
    findings: [{ kind: 'liveness', summary: sentence }],
    outcome: { conclusion: 'violation', sentence, reason: sentence, violations },
  };
}

export class TrialRunner implements AsyncDisposable {
  readonly #pool = new WorkerPool<TrialTask, TrialSummary>(scriptPath('bundle/trial-worker.js'));

  /** A trial whose worker crashes, or is stopped by `signal`, is a harness failure, unless its last words name a line of the node. */
  async run(task: TrialTask, signal?: AbortSignal): Promise<TrialSummary> {
    let output = '';
    const onOutput = (text: string): void => {
      output += text;
    };
    const outcome = await this.#pool.run(task, { onOutput, ...(signal && { signal }) });
    if ('result' in outcome) return outcome.result;
    const { isOutOfMemory, exit } = outcome.crash;
    const place = registerNodeCalls(output);
    if (place !== undefined) return stoppedByNode(place);
    const summary = `the trial's process ${isOutOfMemory ? 'ran out of memory' : `crashed with ${exit}`}`;
    return { ...withoutRun, findings: [{ kind: 'harness', summary }] };
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#pool[Symbol.asyncDispose]();
  }
}
