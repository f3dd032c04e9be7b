// Listens for the simulator's alarm on rare steps (native/network/steps.h). Polling each millisecond would cost more than the nodes do.

import type { Link, NodeName } from '../../core/environment.ts';
import type { StepWatch } from '../../core/step-watch.ts';
import { sendCommand } from './commands.ts';

/** A process without a handler ignores it. */
const alarmSignal = 'SIGWINCH';

export class SimulatedSteps implements StepWatch {
  #listener: ((link: Link) => void) | undefined;

  watch(nodes: readonly NodeName[], quietMs: number): void {
    process.off(alarmSignal, this.#ring).on(alarmSignal, this.#ring);
    sendCommand('steps-watch', process.pid, quietMs, ...nodes);
  }

  setAlarm(delayMs: number): void {
    sendCommand('steps-alarm', delayMs);
  }

  onAlarm(listener: (link: Link) => void): void {
    this.#listener = listener;
  }

  stop(): void {
    process.off(alarmSignal, this.#ring);
  }

  readonly #ring = (): void => {
    const [from = '', to] = sendCommand('steps-caught').split(' ');
    if (to !== undefined) this.#listener?.({ from, to });
  };
}
