// Lists the operations of a counterexample as steps of the sentence that `why` prints: "write 12 at n1", "read 11 at n2".

import type { Counterexample } from '../../../checkers/counterexample.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Operation } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import { answerText, valueText } from '../../text/operation-text.ts';
import { safeLine, shortened } from '../../text/safe-text.ts';
import type { TimedStep } from '../faults/fault-steps.ts';
import { writersOf } from '../violation/open-writers.ts';

const maxOperations = 6;
const maxValueLength = 16;

/** When the last result arrived that the violation consists of. A write that is still in flight may complete much later. */
export function wrongResultAt(history: History, { operations, culprit }: Counterexample): number {
  const observations = operations.filter(
    (each) => each.id === culprit || !['ok', 'unknown'].includes(answerText(each)),
  );
  const ends = [culprit, ...observations.map(({ id }) => id)].map((id) => Math.max(id, history.partner(id)));
  return history.time(Math.max(...ends));
}

/** `heals` are the times at which faults were healed, in order. */
export function operationSteps(
  history: History,
  counterexample: Counterexample,
  heals: readonly number[],
): readonly TimedStep[] {
  const { operations, culprit, shape } = counterexample;
  // Reads alone explain nothing, so the writes that they observed are added.
  const needsWriters = shape === 'failed-took-effect' || operations.every(({ call }) => call.f === 'read');
  const writers = needsWriters ? [...writersOf(counterexample, history).keys()] : [];
  const steps = [
    ...writers
      .filter((id) => !operations.some((each) => each.id === id))
      .flatMap((id) => history.operation(id) ?? (shape === 'failed-took-effect' ? id : [])),
    ...operations,
  ]
    .map((each) =>
      typeof each === 'number' ? failedStep(history, each) : stepOf(history, each, culprit, heals),
    )
    .sort((a, b) => a.at - b.at);
  const shown = steps.slice(-maxOperations);
  const omitted = steps.length - shown.length;
  return omitted === 0 ? shown : [{ at: steps[0]?.at ?? 0, text: `${omitted} other operations` }, ...shown];
}

function stepOf(
  history: History,
  operation: Operation,
  culprit: number,
  heals: readonly number[],
): TimedStep {
  const { id, call, result, node, process, invokedAt, completedAt } = operation;
  const text = `${callWords(call, result)} at ${safeLine(node ?? `client ${process}`)}`;
  const begun = history.time(invokedAt);
  if (completedAt === Infinity) return { at: begun, text: `${text} (outcome unknown)` };
  if (id !== culprit && completedAt > Math.max(culprit, history.partner(culprit)))
    return { at: begun, text: `${text} (still in flight)` };
  const found = result?.mismatch === true ? ` (finds ${scalarText(result.value) ?? 'another value'})` : '';
  // An operation that overlaps the start or the end of a fault is listed within the fault.
  const ended = history.time(completedAt);
  const heal = id === culprit ? undefined : heals.find((time) => begun < time && time <= ended);
  return { at: heal === undefined ? ended : heal - 1, text: text + found };
}

/** The history keeps no operation for a call that failed. */
function failedStep(history: History, id: number): TimedStep {
  const { node, process, ...call } = history.op(id);
  return {
    at: history.time(id),
    text: `${callWords(call, undefined)} at ${safeLine(node ?? `client ${process}`)} (reported as failed)`,
  };
}

/** The function, with the value that it wrote or read if that is short. */
function callWords({ f, value }: Operation['call'], result: Operation['result']): string {
  const name = shortened(safeLine(f), 40);
  if (f === 'cas' && Array.isArray(value)) {
    const [from, to] = (value as readonly Json[]).map(scalarText);
    return from === undefined || to === undefined ? name : `cas from ${from} to ${to}`;
  }
  const shown = value ?? result?.value;
  if (shown === undefined && (f !== 'read' || result === undefined)) return name;
  return `${name} ${scalarText(shown) ?? ''}`.trim();
}

function scalarText(value: Json | undefined): string | undefined {
  if (value === undefined || value === null) return 'nothing';
  const text = typeof value === 'object' ? undefined : valueText(value);
  return text !== undefined && text.length <= maxValueLength ? text : undefined;
}
