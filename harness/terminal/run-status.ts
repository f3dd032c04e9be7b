// The state of a run in one line: its phase, the active faults, and as many operation counts as fit. Pure.

import { healsFailover } from '../../checkers/faults/first-failover.ts';
import { awaitRecoveryCall } from '../../checkers/faults/liveness.ts';
import { groupedDigits } from '../../checkers/grouped-digits.ts';
import { addedField } from '../../checkers/history/added-calls.ts';
import type { Op } from '../../checkers/history/operation.ts';
import type { Phase } from '../controller/phases/fault-script.ts';
import type { PlanSummary } from '../facts/plan-summary.ts';
import { type NemesisEvent, OperationCounts } from '../run-directory/operation-counts.ts';

export const controlRunLabel = 'repeating the run without faults';
export const checkLabel = 'checking the history';

const stageLabels: Readonly<Record<string, string>> = {
  start: 'starting',
  'environment up': 'starting the environment',
  faults: 'starting the environment',
  'system up': 'starting nodes',
  'clients up': 'starting clients',
  'system down': 'stopping nodes',
  'environment down': 'cleaning up',
  check: checkLabel,
  'control run': controlRunLabel,
};

const phaseLabels: Readonly<Record<Phase, string>> = {
  'warm-up': 'warm-up',
  main: 'main phase',
  recovery: 'recovery',
  final: 'final reads',
};

type Timing = Pick<PlanSummary, 'faults' | 'timeLimitMs' | 'addedWarmUpMs' | 'failoverTimeoutMs'>;

export class RunStatus {
  readonly counts: OperationCounts;
  stage = 'start';
  /** What the run waits for after its last operation. */
  awaited: string | undefined;
  #laps = 0;
  readonly #limitSeconds: number;
  readonly #failoverTimeoutSeconds: number;
  /** What the first failover adds to the time limit: the most that it may take, until it is over. */
  #failoverSeconds: number;
  #isFailingOver = false;
  readonly #unit: string;
  /** Replayed operations have no phase marks. */
  #phase: Phase = 'main';
  #phaseStartSeconds = 0;

  constructor(
    { faults, timeLimitMs, addedWarmUpMs = 0, failoverTimeoutMs = 0 }: Timing,
    isSimulated: boolean,
  ) {
    this.counts = new OperationCounts(faults);
    this.#limitSeconds = (timeLimitMs + addedWarmUpMs) / 1000;
    this.#failoverTimeoutSeconds = failoverTimeoutMs / 1000;
    this.#failoverSeconds = this.#failoverTimeoutSeconds;
    this.#unit = isSimulated ? 's (simulated)' : 's';
  }

  /** Returns what the nemesis did, if the operation completes one of its calls. */
  add(op: Op): NemesisEvent | undefined {
    if (op.process !== 'nemesis') return this.counts.add(op);
    const event = this.counts.add(op);
    if (op.f === 'phase' && op.type === 'invoke' && isPhase(op.value)) {
      this.#phase = op.value;
      this.#phaseStartSeconds = this.counts.seconds;
    }
    if (op.f === awaitRecoveryCall && op.type === 'invoke' && this.#phase === 'recovery') this.#laps++;
    this.#followFailover(op);
    return event;
  }

  #followFailover({ type, f, ext }: Op): void {
    if (type === 'invoke') this.#isFailingOver = ext?.[addedField] === 'failover';
    if (!this.#isFailingOver) return;
    const remainingSeconds = healsFailover(f) ? 0 : this.#failoverTimeoutSeconds;
    this.#failoverSeconds = Math.round(this.counts.seconds - this.#phaseStartSeconds + remainingSeconds);
  }

  /** The most detailed line that fits. Counts are dropped first, then the targets of faults, then faults. */
  line(width: number): string {
    if (this.stage !== 'operations' || this.awaited !== undefined) return `${this.activity} …`;
    const { faults, ended } = this.counts;
    const names = [...faults.keys()];
    const ok = `${groupedDigits(ended.ok)} ok`;
    const [detailed, brief] = [[...faults.values()].join(', '), names.join(', ')];
    const candidates = [
      [detailed, this.totals],
      [detailed, this.#outcomes],
      [detailed, ok],
      [detailed],
      [brief, ok],
      [brief],
      ...names.map((_, i) => [`${names.slice(0, -i - 1).join(', ')} +${i + 1} more`.trim()]),
    ].map((parts) => [this.#phaseText, ...parts].filter((part) => part !== '').join(' · '));
    return candidates.find((line) => line.length <= width) ?? (candidates.at(-1) as string);
  }

  /** What the run does or waits for, in a few words. */
  get activity(): string {
    if (this.stage !== 'operations') return stageLabels[this.stage] ?? this.stage;
    if (this.awaited !== undefined) return `waiting for ${this.awaited}`;
    if (this.#phase !== 'recovery' || this.#laps < 2) return phaseLabels[this.#phase];
    return `${phaseLabels.recovery} (closing lap ${this.#laps})`;
  }

  /** The time limit does not cover what follows the main phase. */
  get isClosing(): boolean {
    return this.stage === 'operations' && (this.#phase === 'recovery' || this.#phase === 'final');
  }

  get totals(): string {
    const { operations, ended, rates } = this.counts;
    const open = operations - ended.ok - ended.fail - ended.info;
    return `${this.#outcomes}, ${rates.at(-2) ?? 0}/s, ${open} in flight`;
  }

  get #outcomes(): string {
    const { ok, fail, info } = this.counts.ended;
    return `${groupedDigits(ok)} ok, ${groupedDigits(fail)} failed, ${groupedDigits(info)} unknown`;
  }

  /** The total covers the warm-up and the main phase, and grows if they wait for the store. Later phases count their own time. */
  get #phaseText(): string {
    const { seconds } = this.counts;
    const total = Math.max(this.#limitSeconds + this.#failoverSeconds, Math.floor(seconds));
    const time =
      this.#phase === 'warm-up' || this.#phase === 'main'
        ? `${Math.floor(seconds)}/${Number(total.toFixed(1))}`
        : Math.floor(seconds - this.#phaseStartSeconds);
    return `${this.activity} ${time} ${this.#unit}`;
  }
}

function isPhase(value: unknown): value is Phase {
  return typeof value === 'string' && Object.hasOwn(phaseLabels, value);
}
