// Listens for the simulator's alarm on rare steps (native/network/steps.h). Polling each millisecond would cost more than the nodes do.

import type { NodeName } from '../core/environment.ts';
import type { Step, StepWatch } from '../core/step-watch.ts';
import { alarmSignal, sendCommand } from './commands.ts';

export class SimulatedSteps implements StepWatch {
  #listener: ((step: Step) => void) | undefined;

  watch(nodes: readonly NodeName[], quietMs: number): void {
    process.off(alarmSignal, this.#ring).on(alarmSignal, this.#ring);
    sendCommand('steps-watch', process.pid, quietMs, ...nodes);
  }

  setAlarm(delayMs: number): void {
    sendCommand('steps-alarm', delayMs);
  }

  setDiskAlarm(node: NodeName): void {
    sendCommand('steps-disk-alarm', node);
  }

  onAlarm(listener: (step: Step) => void): void {
    this.#listener = listener;
  }

  stop(): void {
    process.off(alarmSignal, this.#ring);
  }

  readonly #ring = (): void => {
    const [from = '', to, disk] = sendCommand('steps-caught').split(' ');
    if (to !== undefined) this.#listener?.({ from, to, isUnsynced: disk === 'unsynced' });
  };
}
