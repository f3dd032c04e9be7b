// The operations on a string as the search needs them.

import type { Operation } from '../../../history/operation.ts';
import { textRead } from '../pieces.ts';

export interface StringStep {
  readonly row: number;
  readonly f: string;
  /** What it wrote or read. */
  readonly text: string;
  readonly invokedAt: number;
  readonly completedAt: number;
}

/** Crashed writes with the same call. The earliest can replace any other, so they are used in order of invocation. */
export interface CrashedGroup {
  readonly index: number;
  readonly steps: StringStep[];
}

export class StringSteps {
  /** These two are in order of invocation. */
  readonly completed: StringStep[] = [];
  readonly gets: StringStep[] = [];
  readonly crashedGroups: CrashedGroup[] = [];
  /** By function, then by the length of the text, then by the text. */
  readonly #groups = new Map<string, Map<number, Map<string, CrashedGroup>>>();

  constructor(operations: readonly Operation[]) {
    for (const [row, operation] of operations.entries()) {
      const { call, result, invokedAt, completedAt } = operation;
      const text = call.f === 'get' ? textRead(operation) : (call.value as string);
      if (text === undefined) continue;
      const step = { row, f: call.f, text, invokedAt, completedAt };
      if (result === undefined) this.#groupOf(step).steps.push(step);
      else this.completed.push(step);
      if (call.f === 'get') this.gets.push(step);
    }
  }

  /** The groups of this function whose text is at this position of a result. */
  crashedAt(f: string, result: string, position: number): CrashedGroup[] {
    const groups: CrashedGroup[] = [];
    for (const [length, byText] of this.#groups.get(f) ?? []) {
      const group = byText.get(result.slice(position, position + length));
      if (group !== undefined) groups.push(group);
    }
    return groups;
  }

  #groupOf({ f, text }: StringStep): CrashedGroup {
    const byLength = this.#groups.getOrInsertComputed(f, () => new Map());
    const byText = byLength.getOrInsertComputed(text.length, () => new Map());
    return byText.getOrInsertComputed(text, () => {
      const group = { index: this.crashedGroups.length, steps: [] };
      this.crashedGroups.push(group);
      return group;
    });
  }
}
