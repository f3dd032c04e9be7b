// Tells which restarts followed a power loss. That decides no rule, but explains why a node has forgotten something.

import type { RaftRecording } from './events.ts';
import type { Step } from './steps.ts';

export interface PowerLoss {
  readonly node: string;
  readonly time: number;
  /** Such as `the rename of a to b`. Absent if it dropped nothing, or if that is not known. */
  readonly dropped?: string;
}

export class PowerLosses {
  #pending: readonly PowerLoss[];
  /** Each with the number of the step that started its node again. */
  readonly #past: { readonly loss: PowerLoss; readonly restart: number }[] = [];

  /** `losses` are in order of time. In files, the times of starts are not reliable, so no loss is matched with one. */
  constructor(losses: readonly PowerLoss[], source: RaftRecording['source']) {
    this.#pending = source === 'network' ? losses : [];
  }

  learnStart({ node, time, number }: Step): void {
    const isOver = (loss: PowerLoss): boolean => loss.node === node && loss.time <= time;
    this.#past.push(...this.#pending.filter(isOver).map((loss) => ({ loss, restart: number })));
    this.#pending = this.#pending.filter((loss) => !isOver(loss));
  }

  /** Of the node's losses since the step `number`, the last that dropped something, or else the last. */
  findAfter(node: string, number: number): PowerLoss | undefined {
    const losses = this.#past.flatMap(({ loss, restart }) =>
      loss.node === node && restart > number ? loss : [],
    );
    return losses.findLast(({ dropped }) => dropped !== undefined) ?? losses.at(-1);
  }
}

/** Such as `the power loss at 2.1 s had dropped bytes 0–9 of data/log`. `time` is in nanoseconds. */
export function damageText(time: number, dropped: string): string {
  return `the power loss at ${(time / 1e9).toFixed(1)} s had dropped ${dropped}`;
}
