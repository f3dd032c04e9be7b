// Creates the live checker for a checker specification.

import { liveActions } from '../actions/live-actions.ts';
import { bankTotal } from '../objects/bank/bank-total.ts';
import { echoedValues } from '../objects/echo/echoed-values.ts';
import { fencedWrites } from '../objects/fencing/fenced-writes.ts';
import { uniqueIds } from '../objects/ids/unique-ids.ts';
import { modelNamed } from '../objects/registry.ts';
import type { CheckerSpec } from '../registry.ts';
import type { LiveChecker } from './live-checker.ts';
import { OnlineChecker } from './online-checker.ts';
import { RepeatedCheck } from './repeated-check.ts';
import { objectCheck, transactionCheck } from './whole-checks.ts';

/** No final read can turn one of their anomalies into a worse one, as it can for a queue or a log. */
const immediateAnalyses = [bankTotal, echoedValues, fencedWrites, uniqueIds];

/** Undefined if the checker needs the whole history. `known` names the actions and properties that may fail. */
export function makeLiveChecker(spec: CheckerSpec, known: readonly string[] = []): LiveChecker | undefined {
  if (spec.checker === 'actions') return liveActions(spec, known);
  if (spec.checker === 'transactions') return new RepeatedCheck(transactionCheck(spec.level));
  const model =
    spec.checker === 'custom' || spec.checker === 'consistency'
      ? undefined
      : modelNamed(spec.model ?? '')?.make();
  if (model !== undefined) return new OnlineChecker(model);
  const analysis = immediateAnalyses.find(({ name }) => name === spec.checker);
  return analysis && new RepeatedCheck(objectCheck(analysis, 'allow' in spec ? spec.allow : []));
}
