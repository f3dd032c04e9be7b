// Creates the live checker for a checker specification.

import { liveActions } from '../actions/live-actions.ts';
import { modelNamed } from '../objects/registry.ts';
import type { CheckerSpec } from '../registry.ts';
import type { LiveChecker } from './live-checker.ts';
import { OnlineChecker } from './online-checker.ts';
import { OnlineTransactions } from './online-transactions.ts';

/** Undefined if the checker needs the whole history. `known` names the actions and properties that may fail. */
export function makeLiveChecker(spec: CheckerSpec, known: readonly string[] = []): LiveChecker | undefined {
  if (spec.checker === 'actions') return liveActions(spec, known);
  if (spec.checker === 'transactions') return new OnlineTransactions(spec.level);
  const model =
    spec.checker === 'custom' || spec.checker === 'consistency'
      ? undefined
      : modelNamed(spec.model ?? '')?.make();
  return model && new OnlineChecker(model);
}
