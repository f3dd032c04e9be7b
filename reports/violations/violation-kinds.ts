// The parts of a violation that depend on its kind. Every violation has the rest: the sentence, the observations, the reasons and
// the operations.

import type { Counterexample } from '../../checkers/counterexample.ts';
import type { History } from '../../checkers/history/history.ts';
import type { Operation } from '../../checkers/history/operation.ts';
import type { Html } from '../html/escape.ts';
import type { Band } from '../html/pictures/fault-bands.ts';
import { cycle } from './cycle.ts';
import { noOrder } from './no-order.ts';
import { watch } from './watch.ts';
import { elements, range, staleRead } from './wrong-results.ts';

export interface ShownViolation {
  readonly reasonsTitle: string;
  /** The evidence in words, one clause per line. `isWhole` includes details that short texts omit. */
  readonly details: (isWhole: boolean) => { readonly title: string; readonly lines: readonly string[] };
  readonly picture: (input: PictureInput) => Html;
  /** How to read the picture. */
  readonly hint: string;
}

export interface PictureInput {
  /** The operations to draw, by invocation. */
  readonly operations: readonly Operation[];
  readonly history: History;
  readonly bands: readonly Band[];
}

export function shownViolation(found: Counterexample): ShownViolation {
  const { evidence } = found;
  switch (evidence?.kind) {
    case undefined:
      return noOrder(found);
    case 'cycle':
      return cycle(evidence);
    case 'elements':
      return evidence.watch === undefined ? elements(found, evidence) : watch(evidence.watch);
    case 'stale-read':
      return staleRead(found, evidence);
    case 'range':
      return range(found, evidence);
  }
}
