// The linearization of each key, for the key view of the timeline.

import { isJsonObject } from '../../checkers/json.ts';
import { withoutRepetitions } from '../../checkers/linearizability/partition.ts';
import type { Model } from '../../checkers/model.ts';
import { kv } from '../../checkers/objects/kv/kv-model.ts';
import { modelNamed } from '../../checkers/objects/registry.ts';
import { pushTo } from '../../checkers/push-to.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import { keyVerdicts } from '../model/operations/key-verdicts.ts';
import { shortened } from '../text/safe-text.ts';
import type { KeyLinearization } from './operations.ts';
import { partialLinearization } from './partial-linearization.ts';

/** These limits keep a report fast and small. Keys with a violation are linearized first. */
const maxOperations = 30_000;
const maxStepsPerKey = 150_000;
const maxSteps = 600_000;
const maxStateLength = 120;

/** `invocations`: the operations in the page, by their index in the history. Empty unless a built-in model checked the run. */
export function keyLinearizations(run: TestRun, invocations: Int32Array): KeyLinearization[] {
  const model = modelOf(run);
  if (model === undefined) return [];
  const history = run.history.readingFailures(model);
  const positionsByKey = new Map<string | undefined, number[]>();
  invocations.forEach((id, position) => pushTo(positionsByKey, history.key(id), position));
  if (!model.keyed && positionsByKey.size > 1) return [];
  const explained = (run.result.counterexamples ?? []).map(({ key }) => key);
  const verdicts = keyVerdicts(run.result);
  const linearizations: KeyLinearization[] = [];
  let [operationsLeft, stepsLeft] = [maxOperations, maxSteps];
  for (const key of new Set([...explained, ...positionsByKey.keys()])) {
    const positions = positionsByKey.get(key) ?? [];
    if (positions.length === 0 || positions.length > operationsLeft || stepsLeft <= 0) continue;
    const positionOf = new Map(positions.map((position) => [invocations[position]!, position]));
    const operations = [...positionOf.keys()].flatMap((id) => history.operation(id) ?? []);
    if (operations.some(({ call }) => model.refuses?.(call) !== undefined)) continue;
    const budget = { remaining: maxStepsPerKey };
    const { steps, isComplete } = partialLinearization(model, withoutRepetitions(model, operations), budget);
    operationsLeft -= positions.length;
    stepsLeft -= maxStepsPerKey - budget.remaining;
    // The checker may have had other assumptions, such as another initial value. Never contradict its verdict.
    const isInvalid = explained.includes(key) || (key !== undefined && verdicts.get(key) === 'invalid');
    if (steps.some(({ isIllegal }) => isIllegal) ? !isInvalid : isInvalid && isComplete) continue;
    linearizations.push({
      operations: steps.map(({ id }) => positionOf.get(id) ?? 0),
      states: [model.init(), ...steps.map(({ state }) => state)].map((state) =>
        shortened(model.describe(state), maxStateLength),
      ),
      illegal: steps.flatMap(({ isIllegal }, step) => (isIllegal ? step : [])),
      isComplete,
    });
  }
  return linearizations;
}

/** The model with which the linearizability checker ran. Only the command of an imported history records its assumptions. */
function modelOf({ result, plan }: TestRun): Model<unknown> | undefined {
  const name = [result, ...Object.values(result.parts ?? {})]
    .map(({ details }) => (isJsonObject(details) && 'perKey' in details ? details['model'] : undefined))
    .find((each) => typeof each === 'string');
  if (name === undefined || plan.command.includes('--nil-reads')) return undefined;
  if (name === 'kv') return kv();
  const entry = modelNamed(name);
  return plan.command.includes('--initial') ? entry?.makeFromUnknown?.() : entry?.make();
}
